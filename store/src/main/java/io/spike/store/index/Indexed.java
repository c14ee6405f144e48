package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import java.util.Comparator;

/**
 * An indexed audit record: an action or a denial.
 *
 * @param node the node that responded; empty for a record derived from an entry that names no node
 * @param what who, what, when and why; a secret's path is the full SPIKE path
 * @param target for a system tenant record about another tenant, such as one that an operator sealed, that tenant's
 *     name; otherwise empty
 * @param policyOwner number of the tenant whose policy allowed it; {@code tenant} if no policy did
 */
public record Indexed(Place place, int tenant, String node, AccessRecord what, String target, int policyOwner) {

  /** A record about its own tenant. */
  public Indexed(Place place, int tenant, String node, AccessRecord what) {
    this(place, tenant, node, what, "", tenant);
  }

  /** The operation of gap records, which mark audit records missing from the log. */
  public static final String GAP = "record answers";
  /** The operation of records that count denials without their operations, paths and request ids. */
  public static final String OVERFLOW = "denial overflow";
  /** The outcome of a {@link #GAP} record when the index found the gap. */
  public static final String MISSING = "missing";
  /** The outcome prefix when a node reported the gap. */
  public static final String LOST = "lost";

  /** The outcome of a denial. */
  public static final String DENIED = "denied";

  /**
   * A record's position. Sequence and ordinal together are unique.
   *
   * @param time time of the newest response that the record represents, nanoseconds since 1970
   * @param sequence the entry that holds it
   * @param ordinal its index among that entry's records, from 0
   */
  public record Place(long time, long sequence, int ordinal) {

    static final Comparator<Place> NEWEST_FIRST = Comparator.comparingLong(Place::time)
        .thenComparingLong(Place::sequence).thenComparingInt(Place::ordinal).reversed();

    /** This position without the time, which is not needed for uniqueness. */
    Place timeless() {
      return new Place(0, sequence, ordinal);
    }
  }

  /** Whether the request read or wrote a secret's values, or exported a tenant. */
  public boolean isUse() {
    return what.outcome().isEmpty() && (isExport() || what.version() > 0 && (isRead()
        || what.operation().equals("secret put") || what.operation().equals("secret import")));
  }

  /** Whether the request exported all values of its target tenant. */
  public boolean isExport() {
    return what.operation().equals("tenant export");
  }

  /** Whether the request read a secret's values. */
  public boolean isRead() {
    return what.operation().equals("secret get");
  }

  /** This record with the request ID that it was found by; an ordinary entry stores only the blinded ID. */
  Indexed ofRequest(String id) {
    return new Indexed(place, tenant, node, new AccessRecord(what.actor(), what.operation(), what.path(), what.policy(),
        what.address(), id, what.time(), what.outcome(), what.version(), what.count(), what.last(), what.presenter(),
        what.login()), target,
        policyOwner);
  }

  Indexed withPolicyOwner(int owner) {
    return new Indexed(place, tenant, node, what, target, owner);
  }

  /** Whether a policy allowed it, rather than a role. */
  public boolean isByPolicy() {
    return what.policy().startsWith("policy ");
  }

  /** Omits the path. */
  @Override
  public String toString() {
    return "Indexed[" + place + ", " + what + "]";
  }
}
