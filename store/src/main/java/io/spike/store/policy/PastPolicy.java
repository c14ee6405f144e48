package io.spike.store.policy;

import io.spike.store.entry.Entry;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Locates a policy's text as of an earlier sequence or version. Times are nanoseconds since 1970.
 *
 * @param textSequence sequence of the entry with the text
 * @param created when it was created, or recreated after its last deletion
 */
public record PastPolicy(long textSequence, long created) {

  /**
   * The policy as of {@code sequence}; empty if it was not active then. Walks the policy's log entries back from its
   * current state, {@code head}.
   *
   * @param log returns the entry at an existing sequence
   */
  public static Optional<PastPolicy> of(Policy head, long sequence, LongFunction<Entry> log) {
    if (head.firstSequence() > sequence) {
      return Optional.empty();
    }
    if (head.lastSequence() <= sequence) {
      return head.isActive() ? Optional.of(new PastPolicy(head.textSequence(), head.created())) : Optional.empty();
    }
    Entry newest = log.apply(head.lastSequence());
    while (newest.header().sequence() > sequence) {
      newest = log.apply(newest.header().previousSequence());
    }
    return newest.event() instanceof PolicyEvent.PolicyDeleted ? Optional.empty() : Optional.of(writtenBy(newest, log));
  }

  /**
   * One version, active or not; empty if it had not been written by {@code sequence}. Walks the policy's log entries
   * back from its current state, {@code head}.
   *
   * @param log as in {@link #of}
   */
  public static Optional<PastPolicy> version(Policy head, long version, long sequence, LongFunction<Entry> log) {
    if (version < 1 || version > head.highestVersion()) {
      return Optional.empty();
    }
    Entry entry = log.apply(head.lastSequence());
    while (!(entry.event() instanceof PolicyEvent.PolicyWritten) || entry.header().version() != version) {
      if (entry.header().previousSequence() == 0) {
        return Optional.empty();
      }
      entry = log.apply(entry.header().previousSequence());
    }
    return entry.header().sequence() > sequence ? Optional.empty() : Optional.of(writtenBy(entry, log));
  }

  private static PastPolicy writtenBy(Entry written, LongFunction<Entry> log) {
    Entry first = written;
    while (first.header().previousSequence() != 0) {
      Entry before = log.apply(first.header().previousSequence());
      if (before.event() instanceof PolicyEvent.PolicyDeleted) {
        break;
      }
      first = before;
    }
    return new PastPolicy(written.header().sequence(), first.header().logTime());
  }
}
