package io.spike.store.policy;

import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A page of a policy's history, newest first.
 *
 * @param changes at least one
 * @param next sequence of the first entry of the next page, 0 if there is none
 */
public record PolicyHistory(List<Change> changes, long next) {

  /**
   * One log entry about the policy.
   *
   * @param time its log time, nanoseconds since 1970
   * @param deleted whether it deleted that version instead of writing it
   */
  public record Change(long version, long sequence, long time, boolean deleted) {}

  public PolicyHistory {
    changes = List.copyOf(changes);
  }

  /**
   * Walks the entries of the policy whose current state is {@code head} back from {@code from}, {@code limit} entries
   * at most.
   *
   * @param from sequence of an entry of this policy; 0 for the newest
   * @param limit at least 1
   * @param log gives the entry of a sequence, one that exists
   * @return empty when {@code from} is not an entry of this policy
   */
  public static Optional<PolicyHistory> of(Policy head, long from, int limit, LongFunction<Entry> log) {
    if (from != 0 && (from < head.firstSequence() || from > head.lastSequence())) {
      return Optional.empty();
    }
    Entry newest = log.apply(head.lastSequence());
    Entry first = from == 0 ? newest : log.apply(from);
    // The caller chooses the entry, so it must not lead to another policy's history.
    if (!isOfOneStream(first.header(), newest.header())) {
      return Optional.empty();
    }
    List<Change> changes = new ArrayList<>();
    changes.add(change(first));
    long next = first.header().previousSequence();
    while (next != 0 && changes.size() < limit) {
      Entry entry = log.apply(next);
      changes.add(change(entry));
      next = entry.header().previousSequence();
    }
    return Optional.of(new PolicyHistory(changes, next));
  }

  private static boolean isOfOneStream(Header one, Header other) {
    return one.tenant() == other.tenant() && one.kind().subject() == other.kind().subject()
        && one.stream().equals(other.stream());
  }

  private static Change change(Entry entry) {
    Header header = entry.header();
    return entry.event() instanceof PolicyEvent.PolicyDeleted deleted
        ? new Change(deleted.version(), header.sequence(), header.logTime(), true)
        : new Change(header.version(), header.sequence(), header.logTime(), false);
  }
}
