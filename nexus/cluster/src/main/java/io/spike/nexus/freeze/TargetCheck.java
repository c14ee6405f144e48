package io.spike.nexus.freeze;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits how long a request waits for the backup target, whose calls can hang for minutes. */
final class TargetCheck {

  private static final Logger LOG = LoggerFactory.getLogger(TargetCheck.class);

  private TargetCheck() {}

  /** Returns the problem that the check finds, or says that it could not look for {@code subject}. */
  static Optional<String> run(String subject, Duration timeout, Callable<Optional<String>> check)
      throws InterruptedException {
    FutureTask<Optional<String>> task = new FutureTask<>(check);
    Thread.ofPlatform().daemon().name("move-check").start(task);
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("cannot check the backup target for {}: {}", subject, e.toString());
      return Optional.of("the backup target cannot be checked for " + subject + " (this node's log has the cause)");
    } finally {
      task.cancel(true);
    }
  }
}
