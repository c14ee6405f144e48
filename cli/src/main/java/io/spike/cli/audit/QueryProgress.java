package io.spike.cli.audit;

import io.spike.api.AuditPage;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of an audit query that has several pages. It steps aside whenever records are printed, because they
 * may go to the same terminal. At the end it prints the notes of the pages.
 */
final class QueryProgress implements Consumer<AuditPage>, AutoCloseable {

  private final Console console;
  private final Set<String> notes = new LinkedHashSet<>();
  private @Nullable Progress progress;
  private long pages;

  QueryProgress(Console console) {
    this.console = console;
  }

  @Override
  public void accept(AuditPage page) {
    pages++;
    notes.addAll(page.notes());
    if (page.next().isEmpty() || !page.records().isEmpty()) {
      hide();
    } else if (progress == null) {
      progress = Progress.start(console, "searching older records", "pages", 0);
      progress.advance(pages);
    } else {
      progress.advance(1);
    }
  }

  @Override
  public void close() {
    hide();
    notes.forEach(console::notice);
  }

  private void hide() {
    if (progress != null)
      progress.close();
    progress = null;
  }
}
