package io.spike.cli.export;

import io.spike.api.Backoff;
import io.spike.api.LogEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Retries a sink (a destination of the audit export) with exponential backoff; a batch's failure is thrown after
 * {@code attempts} attempts.
 */
record RetryingSink(Sink sink, long attempts, Duration firstBackoff, Consumer<String> notices) implements Sink {

  private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  @Override
  public void send(List<LogEntry> entries) throws IOException, InterruptedException {
    Backoff backoff = Backoff.of(firstBackoff, MAX_BACKOFF);
    String reported = "";
    for (long attempt = 1;; attempt++) {
      try {
        sink.send(entries);
        if (attempt > 1)
          notices.accept("the sink is accepting entries again");
        return;
      } catch (IOException e) {
        String failure = "cannot send entries starting at " + entries.getFirst().position() + " to the sink: "
            + Objects.requireNonNullElse(e.getMessage(), "cannot connect");
        if (attempt >= attempts)
          throw new IOException(failure, e);
        if (!failure.equals(reported))
          notices.accept(failure);
        reported = failure;
      }
      Thread.sleep(backoff.delay(attempt - 1));
    }
  }

  @Override
  public void close() throws IOException {
    sink.close();
  }
}
