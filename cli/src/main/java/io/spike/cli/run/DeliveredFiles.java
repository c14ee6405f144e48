package io.spike.cli.run;

import io.spike.api.text.Utf8;
import io.spike.cli.command.Console;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.CommandException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the files of successive deliveries, and removes the private ones at the end. Thread-safe. */
final class DeliveredFiles implements AutoCloseable {

  private final @Nullable PrivateDirectory directory;
  private final Console console;
  private final Map<String, String> written = new HashMap<>();
  private boolean closed;

  /** Creates the directory, if there is one. */
  DeliveredFiles(@Nullable PrivateDirectory directory, Console console) throws CommandException {
    this.directory = directory;
    this.console = console;
    if (directory != null)
      directory.create();
  }

  /** Writes the files that have changed or disappeared since the last call. */
  synchronized void write(Delivery delivery) throws CommandException {
    if (closed)
      return;
    Map<String, byte[]> changed = new LinkedHashMap<>();
    delivery.files().forEach((name, content) -> {
      if (!content.equals(written.get(name)) || Files.notExists(console.directory().resolve(name)))
        changed.put(name, Utf8.encode(content));
    });
    // After a failure, their contents are unknown.
    written.keySet().removeAll(changed.keySet());
    OutputTarget.writeTogether(changed, console);
    written.putAll(delivery.files());
  }

  @Override
  public synchronized void close() {
    if (!closed && directory != null)
      directory.close();
    closed = true;
  }
}
