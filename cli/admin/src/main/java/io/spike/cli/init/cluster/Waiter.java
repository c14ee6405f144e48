package io.spike.cli.init.cluster;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Repeats a check until it passes, and shows what it is waiting for. */
public record Waiter(Console console, Duration timeout) {

  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(5);
  private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(15);

  @FunctionalInterface
  interface Check {
    /** What is still missing, as clauses. */
    List<String> findMissing() throws IOException, InterruptedException, CommandException;
  }

  /** @param failure the sentence that precedes what is missing */
  void require(String failure, Check check) throws IOException, InterruptedException, CommandException {
    List<String> missing = await(check);
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.NOT_READY, failure, missing);
  }

  /** Returns what is still missing at the timeout. */
  List<String> await(Check check) throws IOException, InterruptedException, CommandException {
    console.out().flush();
    long start = System.nanoTime();
    long nextNotice = QUIET_PERIOD.toNanos();
    String shown = "";
    while (true) {
      List<String> missing = attempt(check);
      long elapsed = System.nanoTime() - start;
      if (missing.isEmpty() || elapsed > timeout.toNanos())
        return missing;
      if (elapsed > nextNotice && !missing.getFirst().equals(shown)) {
        shown = missing.getFirst();
        nextNotice = elapsed + NOTICE_INTERVAL.toNanos();
        console.notice("waiting: " + shown);
      }
      Thread.sleep(INTERVAL);
    }
  }

  private static List<String> attempt(Check check) throws IOException, InterruptedException, CommandException {
    try {
      return check.findMissing();
    } catch (SpikeException e) {
      return switch (e.kind()) {
        case UNAVAILABLE, NOT_READY, CONFLICT -> List.of(String.valueOf(e.getMessage()));
        default -> throw e;
      };
    }
  }
}
