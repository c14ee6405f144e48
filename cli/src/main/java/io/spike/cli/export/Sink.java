package io.spike.cli.export;

import io.spike.api.LogEntry;
import java.io.IOException;
import java.util.List;

/** A destination of the audit export, such as a file or a syslog server. Not thread-safe. */
interface Sink extends AutoCloseable {

  /**
   * Returns once the destination has all of the entries.
   *
   * @throws IOException on failure; some entries may have been delivered, and all will be sent again
   */
  void send(List<LogEntry> entries) throws IOException, InterruptedException;

  @Override
  default void close() throws IOException {}
}
