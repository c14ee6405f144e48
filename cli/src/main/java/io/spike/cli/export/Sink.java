package io.spike.cli.export;

import io.spike.api.LogEntry;
import java.io.IOException;
import java.util.List;

/** Where entries go. For one thread. */
interface Sink extends AutoCloseable {

  /**
   * Returns once the destination has all of the entries.
   *
   * @throws IOException with a clause that says why not; some may have been taken, and all come again
   */
  void take(List<LogEntry> entries) throws IOException, InterruptedException;

  @Override
  void close() throws IOException;
}
