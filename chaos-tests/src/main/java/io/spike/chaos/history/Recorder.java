package io.spike.chaos.history;

import io.spike.chaos.history.Event.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Collects a history, and writes each event to a file at once, so that an aborted run keeps it. Thread-safe. */
public final class Recorder implements AutoCloseable {

  private final long startNanos = System.nanoTime();
  private final List<Event> events = new ArrayList<>();
  private final Writer file;
  private long latestAcknowledgedWriteStart;

  public Recorder(Path file) throws IOException {
    this.file = Files.newBufferedWriter(file);
    add(new Event.Started(Instant.now().toString()));
  }

  public long elapsedNanos() {
    return System.nanoTime() - startNanos;
  }

  public void add(Event event) {
    String line = JsonMapper.shared().writeValueAsString(Map.of(event.getClass().getSimpleName(), event));
    synchronized (this) {
      events.add(event);
      if (event instanceof Operation operation && operation.is(Outcome.OK)
          && operation.request().action().createsVersion()) {
        latestAcknowledgedWriteStart = Math.max(latestAcknowledgedWriteStart, operation.call());
      }
      try {
        file.append(line).append('\n').flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Whether a write that was sent after {@code time} has been acknowledged. */
  public synchronized boolean hasProgressSince(long time) {
    return latestAcknowledgedWriteStart > time;
  }

  public synchronized History history() {
    return new History(List.copyOf(events));
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
