package io.spike.cli.export;

import io.spike.api.LogEntry;
import io.spike.api.Position;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the log entries that were output without their details (such as actor and path), because their tenant is
 * sealed or the details were removed, so that a command can report that its output is incomplete.
 */
final class MissingDetailsCounter {

  private final Map<String, Gap> gaps = new LinkedHashMap<>();
  private final Consumer<String> notices;
  private long removedEntries;
  private long firstRemoved = Long.MAX_VALUE;
  private long lastRemoved;

  /** The entries of one tenant that lack their details for one reason. */
  private record Gap(long count, Position first, Position last) {}

  MissingDetailsCounter(Consumer<String> notices) {
    this.notices = notices;
  }

  /** Whether the details of the entry are missing now, and can be read later. */
  static boolean isSealed(LogEntry entry) {
    return reason(entry).equals(LogEntry.SEALED);
  }

  /**
   * Nodes of earlier versions give no reason, so it is inferred from whether the part that could not be decrypted is
   * still stored.
   */
  private static String reason(LogEntry entry) {
    if (!entry.withheld().isEmpty())
      return entry.withheld();
    return entry.unopenedPart().map(part -> part.kept() ? LogEntry.SEALED : LogEntry.REMOVED).orElse("");
  }

  static String describeTenant(LogEntry entry) {
    if (entry.tenant() == 0)
      return "the cluster";
    return entry.tenantName() == null ? "tenant number " + entry.tenant() : "tenant " + entry.tenantName();
  }

  /** Counts an entry that was output, if it lacks its details. */
  void recordOutput(LogEntry entry) {
    if (entry.removedEntries() > 0) {
      recordRemovedRange(entry);
      return;
    }
    String reason = reason(entry);
    if (reason.isEmpty())
      return;
    String what = "of " + describeTenant(entry) + " (" + reason + ")";
    Gap gap = gaps.merge(what, new Gap(1, entry.position(), entry.position()),
        (earlier, one) -> new Gap(earlier.count + 1, earlier.first, one.last));
    if (gap.count == 1)
      notices.accept("entries " + what + " are output without their details, first at " + entry.position());
  }

  private void recordRemovedRange(LogEntry range) {
    notices.accept(range.facts());
    removedEntries += range.removedEntries();
    firstRemoved = Math.min(firstRemoved, range.position().sequence() - range.removedEntries() + 1);
    lastRemoved = Math.max(lastRemoved, range.position().sequence());
  }

  /** A one-clause summary; empty if none. */
  String summary() {
    Stream<String> removed = removedEntries == 0
        ? Stream.empty()
        : Stream.of("retention or the size limit removed " + removedEntries + " of the entries from " + firstRemoved
            + " to " + lastRemoved);
    return Stream.concat(removed, gaps.entrySet().stream().map(each -> describe(each.getKey(), each.getValue())))
        .collect(Collectors.joining("; "));
  }

  private static String describe(String what, Gap gap) {
    return gap.count == 1
        ? "entry " + gap.first + " " + what + " has no details"
        : gap.count + " entries " + what + " from " + gap.first + " to " + gap.last + " have no details";
  }
}
