package io.spike.store.index;

/**
 * How often an identity read, or wrote, one version of a secret. A request with another identity's token is a use by
 * both identities.
 *
 * @param newest the newest such record, which names who, what and why
 * @param count number of uses
 * @param first time of the first use, nanoseconds since 1970; the last is that of {@code newest}
 * @param presented whether these are the uses of the record's presenter, with the token of its actor
 */
public record SummedUse(IndexedRecord newest, long count, long first, boolean presented) {

  public SummedUse(IndexedRecord newest, long count, long first) {
    this(newest, count, first, false);
  }

  /** SPIFFE ID of the identity that knows the values through these uses. */
  public String identity() {
    return presented ? newest.access().presenter() : newest.access().actor();
  }

  /** SPIFFE ID of the owner of the token that {@link #identity} presented; empty if it acted as itself. */
  public String tokenOf() {
    return presented ? newest.access().actor() : "";
  }

  /** The sum of two uses with the same reader and version. */
  public SummedUse plus(SummedUse other) {
    return new SummedUse(other.newest.position().time() > newest.position().time() ? other.newest : newest,
        count + other.count,
        Math.min(first, other.first), presented);
  }
}
