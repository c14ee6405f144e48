package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import java.util.Comparator;

/**
 * Something that somebody did or was denied, as the index has it.
 *
 * @param place where it stands
 * @param tenant number
 * @param node that answered; empty for what is an entry of its own and does not say it
 * @param what who, what, when and why; the path of a secret is the whole SPIKE path
 * @param target name of the tenant that a record of the system tenant is about, such as the one that an operator sealed; else empty
 * @param policyOwner number of the tenant whose policy allowed it; {@code tenant} if no policy did
 */
public record Indexed(Place place, int tenant, String node, AccessRecord what, String target, int policyOwner) {

  /** A record about its own tenant. */
  public Indexed(Place place, int tenant, String node, AccessRecord what) {
    this(place, tenant, node, what, "", tenant);
  }

  /** The operation of records that stand for audit records which the log lacks. */
  public static final String GAP = "record answers";
  /** The operation of records that count denials without their operations, paths and request ids. */
  public static final String OVERFLOW = "denial overflow";
  /** The outcome of a {@link #GAP} record when the index found the gap. */
  public static final String MISSING = "missing";
  /** How the outcome begins when a node reported the gap. */
  public static final String LOST = "lost";

  /** The outcome of what was denied. */
  public static final String DENIED = "denied";

  /**
   * Where it stands. Both together are unique.
   *
   * @param time of the newest answer that the record stands for, nanoseconds since 1970
   * @param sequence of the entry that holds it
   * @param ordinal its place among the records of that entry, from 0
   */
  public record Place(long time, long sequence, int ordinal) {

    /** Newest first. */
    static final Comparator<Place> NEWEST_FIRST = Comparator.comparingLong(Place::time)
        .thenComparingLong(Place::sequence).thenComparingInt(Place::ordinal).reversed();

    /** The same without the time, which the other two do not need to be unique. */
    Place timeless() {
      return new Place(0, sequence, ordinal);
    }
  }

  /** Whether it read the values of a secret, or wrote them, or got those of a whole tenant. */
  public boolean isUse() {
    return what.outcome().isEmpty() && (isExport() || what.version() > 0 && (isRead()
        || what.operation().equals("secret put") || what.operation().equals("secret import")));
  }

  /** Whether it was given all values of the tenant that it is about. */
  public boolean isExport() {
    return what.operation().equals("tenant export");
  }

  /** Whether it was given the values of a secret. */
  public boolean isRead() {
    return what.operation().equals("secret get");
  }

  /** The same, with the request id that it was found by: an entry of its own has it blinded alone. */
  Indexed ofRequest(String id) {
    return new Indexed(place, tenant, node, new AccessRecord(what.actor(), what.operation(), what.path(), what.policy(),
        what.address(), id, what.time(), what.outcome(), what.version(), what.count(), what.last(), what.presenter()),
        target,
        policyOwner);
  }

  Indexed withPolicyOwner(int owner) {
    return new Indexed(place, tenant, node, what, target, owner);
  }

  /** Whether a policy allowed it, rather than a role. */
  public boolean isByPolicy() {
    return what.policy().startsWith("policy ");
  }

  /** Without what it was about. */
  @Override
  public String toString() {
    return "Indexed[" + place + ", " + what + "]";
  }
}
