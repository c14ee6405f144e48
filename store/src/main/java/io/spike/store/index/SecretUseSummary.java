package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import java.util.List;

/**
 * How often an identity read, or wrote, one version of a secret. A request with another identity's token is a use by
 * both identities.
 *
 * @param newestRecord the newest such record, which names who, what and why
 * @param count number of uses
 * @param firstTime time of the first use, nanoseconds since 1970; the last is that of {@code newestRecord}
 * @param byPresenter whether these are the uses of the record's presenter, with the token of its actor
 * @param keptUntil when the last offline copy of the version ends, nanoseconds since 1970; 0 if none was declared
 */
public record SecretUseSummary(IndexedRecord newestRecord, long count, long firstTime, boolean byPresenter,
    long keptUntil) {

  public SecretUseSummary(IndexedRecord newestRecord, long count, long firstTime) {
    this(newestRecord, count, firstTime, false, newestRecord.access().keptUntil());
  }

  /** SPIFFE ID of the identity that knows the values through these uses. */
  public String identity() {
    return byPresenter ? newestRecord.access().presenter() : newestRecord.access().actor();
  }

  /** SPIFFE ID of the owner of the token that {@link #identity} presented; empty if it acted as itself. */
  public String tokenOwner() {
    return byPresenter ? newestRecord.access().actor() : "";
  }

  /** What the uses that add up have in common. */
  record Key(String path, String identity, String tokenOwner, boolean read, long version) {}

  Key key() {
    return new Key(newestRecord.access().path(), identity(), tokenOwner(), newestRecord.isRead(),
        newestRecord.access().version());
  }

  /** The uses that one record stands for: its actor's, and its presenter's. */
  public static List<SecretUseSummary> of(IndexedRecord record) {
    AccessRecord access = record.access();
    SecretUseSummary own = new SecretUseSummary(record, access.count(), access.time());
    return access.presenter().isEmpty()
        ? List.of(own)
        : List.of(own, new SecretUseSummary(record, access.count(), access.time(), true, access.keptUntil()));
  }

  /** Whether some of the uses may be in the filter's time range. */
  boolean overlaps(AuditFilter filter) {
    return newestRecord.position().time() >= filter.since() && (filter.until() == 0 || firstTime < filter.until());
  }

  /** Whether all of them are. */
  boolean isWithin(AuditFilter filter) {
    return firstTime >= filter.since() && (filter.until() == 0 || newestRecord.position().time() < filter.until());
  }

  /** The sum of two uses with the same reader and version. */
  public SecretUseSummary plus(SecretUseSummary other) {
    return new SecretUseSummary(
        other.newestRecord.position().time() > newestRecord.position().time() ? other.newestRecord : newestRecord,
        count + other.count,
        Math.min(firstTime, other.firstTime), byPresenter, Math.max(keptUntil, other.keptUntil));
  }

  /** Without this many older uses, which were removed up to a time. */
  public SecretUseSummary without(long removed, long removedUntil) {
    return new SecretUseSummary(newestRecord, Math.max(1, count - removed),
        Math.min(newestRecord.position().time(), Math.max(firstTime, removedUntil)), byPresenter, keptUntil);
  }
}
