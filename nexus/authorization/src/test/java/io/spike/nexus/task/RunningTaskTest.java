package io.spike.nexus.task;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.spike.store.crypto.SealedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Scheduling, failure handling, logging and stopping of periodic tasks. No test waits for real time to pass. */
@Timeout(30)
class RunningTaskTest {

  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final Duration AFTER_FAILURE = Duration.ofHours(2);

  /** Each pause of the task ends when the test takes it from this queue. */
  private final SynchronousQueue<Duration> pauses = new SynchronousQueue<>();

  /** Runs a task for {@code count} pauses and returns their lengths. */
  private List<Duration> pausesOf(PeriodicTask task, int count) throws InterruptedException {
    RunningTask running = RunningTask.start(task, (time, _) -> pauses.put(time));
    List<Duration> taken = new ArrayList<>();
    for (int pause = 0; pause < count; pause++) {
      taken.add(pauses.take());
    }
    assertThat(running.stop()).isTrue();
    return taken;
  }

  private static Duration fail(Exception failure) throws Exception {
    throw failure;
  }

  @Test
  void runReturnsDelayUntilNextRun() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    PeriodicTask task = PeriodicTask.of("test", INTERVAL, () -> Duration.ofDays(runs.incrementAndGet()));

    assertThat(pausesOf(task, 3)).containsExactly(Duration.ZERO, Duration.ofDays(1), Duration.ofDays(2));
  }

  @Test
  void regularPausesOfPollersEndOnSharedTicks() {
    PeriodicTask poller = PeriodicTask.every("test", Duration.ofMillis(200), () -> {});

    assertThat(RunningTask.alignToSharedTick(poller, poller.interval(), 30_000_000)).hasMillis(170);
    assertThat(RunningTask.alignToSharedTick(poller, poller.interval(), -30_000_000)).hasMillis(230);
    assertThat(RunningTask.alignToSharedTick(poller, Duration.ofMillis(150), 30_000_000)).hasMillis(150);
  }

  @Test
  void shortAndEndlessPausesAreNotAligned() {
    for (Duration interval : List.of(Duration.ofMillis(5), PeriodicTask.FOREVER)) {
      PeriodicTask task = PeriodicTask.every("test", interval, () -> {});
      assertThat(RunningTask.alignToSharedTick(task, interval, 30_000_000)).isEqualTo(interval);
    }
  }

  @Test
  void fixedIntervalTaskWaitsBeforeFirstRun() throws Exception {
    assertThat(pausesOf(PeriodicTask.every("test", INTERVAL, () -> {}), 3)).containsExactly(INTERVAL, INTERVAL,
        INTERVAL);
  }

  @Test
  void taskRunsOnlyWhileConditionHolds() throws Exception {
    AtomicInteger checks = new AtomicInteger();
    AtomicInteger runs = new AtomicInteger();
    PeriodicTask task = PeriodicTask.of("test", INTERVAL, () -> Duration.ofDays(runs.incrementAndGet()))
        .onlyWhen(() -> checks.incrementAndGet() > 2);

    assertThat(pausesOf(task, 4)).containsExactly(Duration.ZERO, INTERVAL, INTERVAL, Duration.ofDays(1));
  }

  @Test
  void failuresAreRetriedAndLoggedOnceUntilRecovery() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    PeriodicTask task = PeriodicTask.of("test", INTERVAL, () -> switch (runs.incrementAndGet()) {
      case 1, 2, 3 -> fail(new IOException("the disk is full"));
      case 4, 5 -> fail(new IllegalStateException("a bug"));
      case 6 -> fail(new SealedException("sealed meanwhile"));
      default -> INTERVAL;
    }).afterFailure(AFTER_FAILURE);
    Logger logger = (Logger) LoggerFactory.getLogger(RunningTask.class);
    ListAppender<ILoggingEvent> appender = new ListAppender<>();
    appender.start();
    logger.addAppender(appender);
    logger.setLevel(Level.INFO);
    try {
      assertThat(pausesOf(task, 9)).containsExactly(Duration.ZERO, AFTER_FAILURE, AFTER_FAILURE, AFTER_FAILURE,
          AFTER_FAILURE, AFTER_FAILURE, INTERVAL, INTERVAL, INTERVAL);
    } finally {
      logger.setLevel(null);
      logger.detachAppender(appender);
    }
    // The shared test cluster runs periodic tasks too.
    assertThat(appender.list).filteredOn(event -> event.getLevel().isGreaterOrEqual(Level.INFO))
        .extracting(ILoggingEvent::getFormattedMessage).filteredOn(text -> text.startsWith("test: "))
        .containsExactly("test: failed, will retry: the disk is full",
            "test: failed, will retry: a bug", "test: recovered");
  }

  @Test
  void errorDoesNotEndTheTask() throws Exception {
    PeriodicTask task = PeriodicTask.of("test", INTERVAL, () -> {
      throw new StackOverflowError();
    }).afterFailure(AFTER_FAILURE);

    assertThat(pausesOf(task, 3)).containsExactly(Duration.ZERO, AFTER_FAILURE, AFTER_FAILURE);
  }

  @Test
  void lastingFailureIsReportedUntilRecovery() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    TaskFailures failures = new TaskFailures(() -> Instant.ofEpochSecond(30L * runs.get()));
    List<List<String>> beforeEachRun = new ArrayList<>();
    PeriodicTask task = PeriodicTask.of("pruning", INTERVAL, () -> {
      beforeEachRun.add(failures.describe());
      return runs.incrementAndGet() <= 3 ? fail(new IOException("tenants/acme/db")) : INTERVAL;
    });

    failures.track(() -> pausesOf(task, 6));

    assertThat(beforeEachRun.subList(0, 5)).containsExactly(List.of(), List.of(), List.of(),
        List.of("the task 'pruning' has been failing since 1970-01-01T00:00:30Z"), List.of());
  }

  @Test
  void wakeUpDuringRunStartsNextRunImmediately() throws Exception {
    SynchronousQueue<Integer> runs = new SynchronousQueue<>();
    AtomicInteger count = new AtomicInteger();
    RunningTask running = PeriodicTask.of("test", INTERVAL, () -> {
      runs.put(count.incrementAndGet());
      runs.put(count.get());
      return PeriodicTask.FOREVER;
    }).start();

    assertThat(runs.take()).isEqualTo(1);
    running.wake();
    assertThat(runs.take()).isEqualTo(1);
    assertThat(runs.take()).isEqualTo(2);
    assertThat(runs.take()).isEqualTo(2);
    running.wake();
    assertThat(runs.take()).isEqualTo(3);
    assertThat(running.stop()).isTrue();
  }

  @Test
  void stopEndsRunThatSwallowsInterrupt() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    AtomicBoolean ended = new AtomicBoolean();
    RunningTask running = PeriodicTask.of("test", INTERVAL, () -> {
      started.countDown();
      try {
        new CountDownLatch(1).await(1, TimeUnit.HOURS);
      } catch (InterruptedException _) {
        ended.set(true);
      }
      return Duration.ZERO;
    }).onPlatformThread().start();

    started.await();
    assertThat(running.stop()).isTrue();
    assertThat(ended).isTrue();
    assertThat(running.stop()).as("a second stop").isTrue();
  }
}
