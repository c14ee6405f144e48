package io.spike.store.metadata;

import io.spike.store.entry.Header;
import java.time.Duration;
import java.util.Optional;

/**
 * How long the entry of a metadata record is needed. Its header states the result without encryption, so every node can
 * check that compaction removes only what its writer declared temporary.
 *
 * @param neededUntil nanoseconds since 1970; 0 for a permanent entry
 * @param neededFor nanoseconds from the entry's own time, which hold even if the writer's clock is behind the log's
 */
public record EntryLifetime(long neededUntil, long neededFor) {

  private static final long WHEN_REPLACED = Long.MAX_VALUE;
  /** Such a record must keep its newest entry, or a replay would take the permanent one for current. */
  private static final long WHEN_REPLACED_AFTER_PERMANENT = Long.MAX_VALUE - 1;

  public static final EntryLifetime PERMANENT = new EntryLifetime(0, 0);
  public static final EntryLifetime UNTIL_REPLACED = new EntryLifetime(WHEN_REPLACED, 0);

  /** How long a proposal for a temporary entry stays valid. The entry outlives it, so that it cannot be applied twice. */
  public static final long PROPOSAL_VALIDITY_NANOS = Duration.ofSeconds(20).toNanos();
  /** Added before any removal, for requests that are still running. */
  public static final long MARGIN_NANOS = Duration.ofSeconds(30).toNanos();

  public boolean isTemporary() {
    return neededUntil != 0;
  }

  /** The {@link Header#deletionTime} of an entry with this lifetime that follows {@code previous}. */
  long deletionTime(Optional<Header> previous, long logTime) {
    if (!isTemporary()) {
      return 0;
    }
    if (previous.filter(header -> !header.isTemporary() || header.deletionTime() == WHEN_REPLACED_AFTER_PERMANENT)
        .isPresent()) {
      return WHEN_REPLACED_AFTER_PERMANENT;
    }
    boolean isUnbounded = neededUntil < 0 || neededFor < 0 || logTime + neededFor < 0;
    return isUnbounded ? WHEN_REPLACED : Math.max(neededUntil, logTime + neededFor);
  }

  /** Whether a temporary entry becomes obsolete even if nothing replaces it. */
  public static boolean expires(Header header) {
    return header.deletionTime() < WHEN_REPLACED_AFTER_PERMANENT - MARGIN_NANOS;
  }

  /** The log time from which a temporary entry may be removed; {@link Long#MAX_VALUE} for never. */
  public static long removableFrom(Header header, boolean isReplaced) {
    if (isReplaced) {
      return header.validUntil() + MARGIN_NANOS;
    }
    return expires(header) ? Math.max(header.validUntil(), header.deletionTime()) + MARGIN_NANOS : Long.MAX_VALUE;
  }
}
