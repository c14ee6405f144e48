package io.spike.cli.audit;

import io.spike.api.AuditGap;
import io.spike.cli.command.Console;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Format;
import io.spike.client.Audit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Collects the gaps in an audit result (records that were unavailable, for example because their tenant is sealed) and
 * reports them: on standard error, in the output itself so that a saved file shows it too, and by the exit code.
 */
public final class AuditGapCollector implements Consumer<AuditGap> {

  private final Map<List<String>, AuditGap> gaps = new LinkedHashMap<>();
  /** The highest count of a page, because pages can count the same secrets. */
  private long settingMatches;

  /** Returns a copy that also reports how many matches on settings an exposure report leaves out. */
  Audit listenTo(Audit audit) {
    return audit.onGap(this).onSettingMatches(count -> settingMatches = Math.max(settingMatches, count));
  }

  private final Set<String> ids = new LinkedHashSet<>();

  @Override
  public void accept(AuditGap gap) {
    gaps.put(List.of(gap.reason(), gap.tenant()), gap);
    ids.addAll(gap.ids());
  }

  /** Of all pages, for an acknowledgment. */
  List<String> ids() {
    return List.copyOf(ids);
  }

  /** Whether the result is complete. */
  public boolean isEmpty() {
    return gaps.isEmpty();
  }

  Collection<AuditGap> all() {
    return gaps.values();
  }

  /** Ends text or JSON lines output; returns the exit code. */
  public int finishOutput(Console console, Format format) {
    return finishOutput(console, format, 1);
  }

  /** @param columns number of CSV columns */
  int finishOutput(Console console, Format format, int columns) {
    all().forEach(gap -> RowPrinter.printGap(console.out(), format, columns, gap));
    return printNotices(console);
  }

  /** Reports only on standard error, and returns the exit code. */
  int printNotices(Console console) {
    if (settingMatches > 0)
      console.notice("not listed: at least " + settingMatches
          + (settingMatches == 1 ? " secret that shares" : " secrets that share")
          + " only ordinary settings, such as a port or host name; see them with --all-keys");
    all().forEach(gap -> console.notice("incomplete: " + gap.message()));
    return isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
  }
}
