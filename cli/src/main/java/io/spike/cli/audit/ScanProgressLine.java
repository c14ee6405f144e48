package io.spike.cli.audit;

import io.spike.api.ScanProgress;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import org.jspecify.annotations.Nullable;

/** Shows the progress that a node reports for one scan. Not thread-safe. */
final class ScanProgressLine implements AutoCloseable {

  private final Console console;
  private @Nullable Progress line;

  ScanProgressLine(Console console) {
    this.console = console;
  }

  /** @param progress null if the response has none, which removes the counts */
  void show(@Nullable ScanProgress progress) {
    if (progress != null) {
      if (line == null)
        line = Progress.start(console, "scanning");
      line.update(progress.unit(), progress.scanned(), progress.total());
    } else if (line != null) {
      line.update("", 0, 0);
    }
  }

  @Override
  public void close() {
    if (line != null)
      line.close();
  }
}
