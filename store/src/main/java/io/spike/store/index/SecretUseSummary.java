package io.spike.store.index;

/**
 * How often an identity read, or wrote, one version of a secret. A request with another identity's token is a use by
 * both identities.
 *
 * @param newestRecord the newest such record, which names who, what and why
 * @param count number of uses
 * @param firstTime time of the first use, nanoseconds since 1970; the last is that of {@code newestRecord}
 * @param byPresenter whether these are the uses of the record's presenter, with the token of its actor
 */
public record SecretUseSummary(IndexedRecord newestRecord, long count, long firstTime, boolean byPresenter) {

  public SecretUseSummary(IndexedRecord newestRecord, long count, long firstTime) {
    this(newestRecord, count, firstTime, false);
  }

  /** SPIFFE ID of the identity that knows the values through these uses. */
  public String identity() {
    return byPresenter ? newestRecord.access().presenter() : newestRecord.access().actor();
  }

  /** SPIFFE ID of the owner of the token that {@link #identity} presented; empty if it acted as itself. */
  public String tokenOwner() {
    return byPresenter ? newestRecord.access().actor() : "";
  }

  /** The sum of two uses with the same reader and version. */
  public SecretUseSummary plus(SecretUseSummary other) {
    return new SecretUseSummary(
        other.newestRecord.position().time() > newestRecord.position().time() ? other.newestRecord : newestRecord,
        count + other.count,
        Math.min(firstTime, other.firstTime), byPresenter);
  }
}
