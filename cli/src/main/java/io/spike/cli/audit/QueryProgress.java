package io.spike.cli.audit;

import io.spike.api.AuditPage;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of an audit query that has several pages. It steps aside whenever records are printed, because they
 * may go to the same terminal.
 */
final class QueryProgress implements Consumer<AuditPage>, AutoCloseable {

  private final Console console;
  private @Nullable Progress progress;
  private long pages;

  QueryProgress(Console console) {
    this.console = console;
  }

  @Override
  public void accept(AuditPage page) {
    pages++;
    if (page.next().isEmpty() || !page.records().isEmpty()) {
      close();
    } else if (progress == null) {
      progress = Progress.start(console, "searching older records", "pages", 0);
      progress.advance(pages);
    } else {
      progress.advance(1);
    }
  }

  @Override
  public void close() {
    if (progress != null)
      progress.close();
    progress = null;
  }
}
