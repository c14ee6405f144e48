package io.spike.nexus.journal;

import io.spike.store.EventStore;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a node whose locally buffered audit records, of any tenant, may have been lost. Its text form is stored in
 * the audit log to mark the gap.
 *
 * @param lastEntry the sequence of the newest entry with access records of that node; 0 for none
 */
public record LostJournal(String node, long lastEntry) {

  private static final Pattern TEXT = Pattern.compile("pending records of node (\\S+) after entry (\\d{1,18})");

  static LostJournal of(EventStore store, String node) {
    return new LostJournal(node, store.state().tenants().keySet().stream()
        .mapToLong(tenant -> store.log().accessRecordProgress(tenant, node).lastSequence()).max().orElse(0));
  }

  /** Empty if {@code text} is not the result of {@link #text()}. */
  public static Optional<LostJournal> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new LostJournal(parts.group(1), Long.parseLong(parts.group(2))))
        : Optional.empty();
  }

  /** The form that is stored in the log. */
  public String text() {
    return "pending records of node " + node + " after entry " + lastEntry;
  }
}
