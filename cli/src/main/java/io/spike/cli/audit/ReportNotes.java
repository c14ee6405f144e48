package io.spike.cli.audit;

import io.spike.api.SecretUsesAnswer;
import io.spike.cli.command.Console;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Collects what the pages of an exposure report say besides their rows and gaps. */
final class ReportNotes implements Consumer<SecretUsesAnswer> {

  private final Set<String> openIncidents = new LinkedHashSet<>();
  private final Set<String> notes = new LinkedHashSet<>();

  @Override
  public void accept(SecretUsesAnswer page) {
    openIncidents.addAll(page.openIncidents());
    notes.addAll(page.notes());
  }

  boolean hasOpenIncidents() {
    return !openIncidents.isEmpty();
  }

  void print(Console console) {
    notes.forEach(console::notice);
    if (hasOpenIncidents())
      console.notice("open incidents: " + String.join(", ", openIncidents) + "; see 'spike incident get'");
  }
}
