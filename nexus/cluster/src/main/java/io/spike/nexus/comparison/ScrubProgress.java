package io.spike.nexus.comparison;

import io.spike.store.entry.ScrubRange;
import java.util.Arrays;
import java.util.Optional;

/**
 * This node's progress in hashing ("scrubbing") the latest range of stored rows for comparison with the other replicas.
 *
 * @param range the range given in the log
 * @param vote empty while reading
 * @param next the following range; empty at the end or if there is no hash
 */
record ScrubProgress(ScrubRange range, Optional<ComparisonVote> vote, Optional<ScrubRange> next) {

  /** Whether this is about a range that begins at the same row. */
  boolean hasSameStart(ScrubRange other) {
    return range.family() == other.family() && Arrays.equals(range.from(), other.from());
  }

  /** The next range, of {@code limit} bytes; empty if there is none yet. */
  Optional<ScrubRange> nextRangeToScrub(int limit) {
    if (vote.isEmpty()) {
      return Optional.empty();
    }
    return switch (vote.get()) {
      case ComparisonVote.Hashed _ -> next.map(range -> new ScrubRange(range.family(), range.from(), limit));
      case ComparisonVote.Abstains _ -> Optional.of(new ScrubRange(range.family(), range.from(), limit));
      // The next range is unknown; this node is about to be replaced, or needs an operator.
      case ComparisonVote.DataUnreadable _ -> Optional.empty();
    };
  }

  /** Whether there is nothing after it. */
  boolean isLastRange() {
    return vote.filter(ComparisonVote.Hashed.class::isInstance).isPresent() && next.isEmpty();
  }
}
