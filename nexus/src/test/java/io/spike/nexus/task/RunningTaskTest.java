package io.spike.nexus.task;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.spike.store.SealedException;
import java.io.IOException;
import java.time.Duration;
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

/** The loop of all duties: when it looks, what it survives, what it tells, how it ends. No test waits for time to pass. */
@Timeout(30)
class RunningTaskTest {

  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final Duration AFTER_FAILURE = Duration.ofHours(2);

  /** Time that passes when the test takes a pause. */
  private final SynchronousQueue<Duration> pauses = new SynchronousQueue<>();

  /** Runs a duty for so many pauses, which are returned. */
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
  void a_look_says_when_the_next_is_due() throws Exception {
    AtomicInteger looks = new AtomicInteger();
    PeriodicTask task = PeriodicTask.of("test", INTERVAL, () -> Duration.ofDays(looks.incrementAndGet()));

    assertThat(pausesOf(task, 3)).containsExactly(Duration.ZERO, Duration.ofDays(1), Duration.ofDays(2));
  }

  @Test
  void work_at_intervals_begins_after_the_first() throws Exception {
    assertThat(pausesOf(PeriodicTask.every("test", INTERVAL, () -> {}), 3)).containsExactly(INTERVAL, INTERVAL,
        INTERVAL);
  }

  @Test
  void it_looks_only_in_its_turn() throws Exception {
    AtomicInteger turns = new AtomicInteger();
    AtomicInteger looks = new AtomicInteger();
    PeriodicTask task = PeriodicTask.of("test", INTERVAL, () -> Duration.ofDays(looks.incrementAndGet()))
        .when(() -> turns.incrementAndGet() > 2);

    assertThat(pausesOf(task, 4)).containsExactly(Duration.ZERO, INTERVAL, INTERVAL, Duration.ofDays(1));
  }

  @Test
  void it_survives_failures_and_tells_of_each_once_and_of_their_end() throws Exception {
    AtomicInteger looks = new AtomicInteger();
    PeriodicTask task = PeriodicTask.of("test", INTERVAL, () -> switch (looks.incrementAndGet()) {
      case 1, 2, 3 -> fail(new IOException("the disk is full"));
      case 4, 5 -> fail(new IllegalStateException("a bug"));
      case 6 -> fail(new SealedException("sealed meanwhile"));
      default -> INTERVAL;
    }).afterFailure(AFTER_FAILURE);
    Logger logger = (Logger) LoggerFactory.getLogger(RunningTask.class);
    ListAppender<ILoggingEvent> said = new ListAppender<>();
    said.start();
    logger.addAppender(said);
    logger.setLevel(Level.INFO);
    try {
      assertThat(pausesOf(task, 9)).containsExactly(Duration.ZERO, AFTER_FAILURE, AFTER_FAILURE, AFTER_FAILURE,
          AFTER_FAILURE, AFTER_FAILURE, INTERVAL, INTERVAL, INTERVAL);
    } finally {
      logger.setLevel(null);
      logger.detachAppender(said);
    }
    // The cluster that tests share has duties, too.
    assertThat(said.list).filteredOn(event -> event.getLevel().isGreaterOrEqual(Level.INFO))
        .extracting(ILoggingEvent::getFormattedMessage).filteredOn(text -> text.startsWith("test: "))
        .containsExactly("test: failed, will retry: the disk is full",
            "test: failed, will retry: a bug", "test: recovered");
  }

  @Test
  void waking_ends_the_pause_also_when_it_comes_during_a_look() throws Exception {
    SynchronousQueue<Integer> looks = new SynchronousQueue<>();
    AtomicInteger count = new AtomicInteger();
    RunningTask running = PeriodicTask.of("test", INTERVAL, () -> {
      looks.put(count.incrementAndGet());
      looks.put(count.get());
      return PeriodicTask.FOR_EVER;
    }).start();

    assertThat(looks.take()).isEqualTo(1);
    running.wake();
    assertThat(looks.take()).isEqualTo(1);
    assertThat(looks.take()).isEqualTo(2);
    assertThat(looks.take()).isEqualTo(2);
    running.wake();
    assertThat(looks.take()).isEqualTo(3);
    assertThat(running.stop()).isTrue();
  }

  @Test
  void stopping_ends_the_look_under_way_also_one_that_swallows_its_interruption() throws Exception {
    CountDownLatch looking = new CountDownLatch(1);
    AtomicBoolean ended = new AtomicBoolean();
    RunningTask running = PeriodicTask.of("test", INTERVAL, () -> {
      looking.countDown();
      try {
        new CountDownLatch(1).await(1, TimeUnit.HOURS);
      } catch (InterruptedException _) {
        ended.set(true);
      }
      return Duration.ZERO;
    }).asHeavy().start();

    looking.await();
    assertThat(running.stop()).isTrue();
    assertThat(ended).isTrue();
    assertThat(running.stop()).as("again").isTrue();
  }
}
