package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses real processes with a fake clock and timer. */
final class RestartsTest {

  private static final int CRASH_STATUS = 75;

  @TempDir
  private Path directory;

  private final AtomicLong nanos = new AtomicLong();
  private final BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
  private final List<Duration> pauses = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private final RestartScheduler restarts = new RestartScheduler(ChildProcess::restart, (task, pause) -> {
    pauses.add(pause);
    due.add(task);
  }, nanos::get, messages::add);

  /** Crashes if the file named by SPIKE_TEST_BROKEN exists; otherwise runs until it is killed. */
  static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws InterruptedException {
      if (Files.exists(Path.of(System.getenv("SPIKE_TEST_BROKEN")))) {
        System.err.println("fatal error");
        Runtime.getRuntime().halt(CRASH_STATUS);
      }
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @BeforeEach
  void makeProgramCrash() throws Exception {
    Files.createFile(directory.resolve("broken"));
  }

  private ChildProcess child() {
    Path log = directory.resolve("log");
    ChildProcess.LaunchSpec plan = new ChildProcess.LaunchSpec("nexus-2", Program.class.getName(),
        Map.of("SPIKE_TEST_BROKEN", directory.resolve("broken").toString()), 64, "https://127.0.0.1:1", null, log,
        directory.resolve("audit"), () -> true);
    return new ChildProcess(plan, new ChildProcess.Listener() {
      @Override
      public void onStarted(ChildProcess child) {
        restarts.started(child);
      }

      @Override
      public void onExited(ChildProcess child, int status, boolean requested) {
        if (!requested) {
          restarts.onCrashed(child, status);
        }
      }
    });
  }

  private Runnable next() throws InterruptedException {
    Runnable task = due.poll(60, TimeUnit.SECONDS);
    assertThat(task).as("scheduled restart").isNotNull();
    return task;
  }

  @Test
  @Tag("slow")
  void crashedProcessRestartsWithBackoff() throws Exception {
    ChildProcess child = child();
    child.start();
    next().run();
    next().run();
    Runnable third = next();
    assertThat(pauses).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(4));
    assertThat(messages).hasSize(3).first().isEqualTo("nexus-2 exited unexpectedly with status 75; restarting in 1 s; "
        + directory.resolve("log") + " ends with: fatal error");

    third.run();
    next();
    nanos.addAndGet(Duration.ofMinutes(3).toNanos());
    restarts.onCrashed(child, CRASH_STATUS);
    assertThat(pauses).as("backoff resets after a long run").last().isEqualTo(Duration.ofSeconds(1));

    Files.delete(directory.resolve("broken"));
    next().run();
    assertThat(child.isRunning()).isTrue();
    child.kill();
  }

  @Test
  void stoppedOrKilledProcessIsNotRestarted() throws Exception {
    ChildProcess child = child();
    child.start();
    Runnable again = next();
    child.requestStop();
    again.run();
    assertThat(child.isRunning()).isFalse();

    Files.delete(directory.resolve("broken"));
    child.start();
    child.kill();
    assertThat(due).isEmpty();
    assertThat(messages).hasSize(1);
  }
}
