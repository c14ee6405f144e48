package io.spike.cli.importing;

import io.spike.cli.command.Console;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes an imported tenant's audit history from its source cluster to a file, one page per line, if a file name is
 * given. Write errors do not stop the import.
 */
final class HistoryFile implements AutoCloseable {

  private final String name;
  private final OutputTarget target;
  private boolean isEmpty = true;
  private @Nullable String error;

  private HistoryFile(String name, OutputTarget target) {
    this.name = name;
    this.target = target;
  }

  /** Fails before the import starts if the file cannot be written. */
  static HistoryFile open(String name, Console console) throws CommandException {
    HistoryFile file = new HistoryFile(name, OutputTarget.forExport(name, console));
    file.write(new byte[0]);
    if (file.error != null)
      throw CommandException.usage(file.error + ".");
    return file;
  }

  private void write(byte[] bytes) {
    if (name.isEmpty() || error != null)
      return;
    try {
      target.write(bytes);
    } catch (IOException e) {
      error = e.getMessage();
    }
  }

  void addPage(byte @Nullable [] page) {
    if (page == null)
      return;
    isEmpty = false;
    write(page);
    write(new byte[]{'\n'});
  }

  /** Completes the file, if requested; returns the reason on failure. */
  Optional<String> finish() {
    if (name.isEmpty())
      return Optional.empty();
    if (isEmpty)
      return Optional.of("the export file contains no history");
    try {
      if (error == null)
        target.finish();
    } catch (IOException e) {
      error = e.getMessage();
    }
    return Optional.ofNullable(error);
  }

  @Override
  public void close() throws IOException {
    target.close();
  }
}
