package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.log.LogStore;
import io.spike.store.metadata.RecordKind;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;

/**
 * An indexed audit record: an action or a denial.
 *
 * @param node the node that responded; empty for a record derived from an entry that names no node
 * @param access who, what, when and why; a secret's path is the full path
 * @param targetTenant for a system tenant record about another tenant, such as one that an operator sealed, that
 *     tenant's name; otherwise empty
 * @param policyOwner number of the tenant whose policy allowed it; {@code tenant} if no policy did
 * @param recordKind the label of a metadata record's kind, or {@link #TENANT_MOVE}; otherwise empty
 */
public record IndexedRecord(Position position, int tenant, String node, AccessRecord access, String targetTenant,
    int policyOwner, String recordKind) {

  /** A record about its own tenant. */
  public IndexedRecord(Position position, int tenant, String node, AccessRecord access) {
    this(position, tenant, node, access, "", tenant, "");
  }

  /** The record kind of a tenant import, and of the secret versions that it brought. */
  public static final String TENANT_MOVE = "tenant move";

  /** The operation of gap records, which mark audit records missing from the log. */
  public static final String GAP = "record answers";
  /** The operation of records that count denials without their operations, paths and request ids. */
  public static final String OVERFLOW = "denial overflow";
  /** The outcome of a {@link #GAP} record when the index found the gap. */
  public static final String MISSING = "missing";
  /** The outcome prefix when a node reported the gap. */
  public static final String LOST = "lost";

  /** The outcome of a batch in which only some items failed. */
  public static final String PARTLY_SERVED = "batch_partly_served";

  /** Precedes the accessor in the path of an AppRole login. */
  public static final String ACCESSOR_SEGMENT = "/secret-id-accessor/";

  /** The operations that give a caller a key, plaintext or a credential, and leave only an access record. */
  public static final Set<String> OTHER_USES = Set.of("login", "transit encrypt", "transit decrypt", "transit rewrap",
      "transit datakey", "transit key import", "cipher encrypt", "cipher decrypt", "backup save", "tenant shard",
      "operator restore");

  /** The outcome of a denial. */
  public static final String DENIED = "denied";

  /**
   * A record's position. Sequence and ordinal together are unique.
   *
   * @param time time of the newest response that the record represents, nanoseconds since 1970
   * @param sequence the entry that holds it
   * @param ordinal its index among that entry's records, from 0
   */
  public record Position(long time, long sequence, int ordinal) {

    static final Comparator<Position> NEWEST_FIRST = Comparator.comparingLong(Position::time)
        .thenComparingLong(Position::sequence).thenComparingInt(Position::ordinal).reversed();

    /** This position without the time, which is not needed for uniqueness. */
    Position withoutTime() {
      return new Position(0, sequence, ordinal);
    }
  }

  /** Whether the request read or wrote a secret's values, or exported a tenant. */
  public boolean isSecretUse() {
    return access.outcome().isEmpty() && (isExport() || access.version() > 0 && (isRead()
        || access.operation().equals("secret put") || access.operation().equals("secret import")));
  }

  /** Whether the request succeeded, or returned some results with an error status. */
  public boolean isServed() {
    return access.outcome().isEmpty() || access.outcome().equals(PARTLY_SERVED);
  }

  /**
   * Whether the summary keeps it although it is no use of a secret. Logins with a JWT are left out: each CI run may have
   * its own subject, and a block ends their tokens whenever they were issued.
   */
  boolean isOtherUse() {
    return isServed() && OTHER_USES.contains(access.operation())
        && (!access.operation().equals("login") || access.login().isEmpty()
            || access.path().contains(ACCESSOR_SEGMENT));
  }

  /** The subject of a login in lower case, without its issuer. */
  public static String subjectOf(String login) {
    return login.substring(login.indexOf(':') + 1).toLowerCase(Locale.ROOT);
  }

  /** Whether the request exported all values of its target tenant. */
  public boolean isExport() {
    return access.operation().equals("tenant export");
  }

  /** Whether the request read a secret's values. */
  public boolean isRead() {
    return access.operation().equals(AccessRecord.READ);
  }

  /** This record with the request ID that it was found by; an ordinary entry stores only the blinded ID. */
  IndexedRecord withRequestId(String id) {
    return new IndexedRecord(position, tenant, node,
        new AccessRecord(access.actor(), access.operation(), access.path(), access.policy(),
            access.address(), id, access.time(), access.outcome(), access.version(), access.count(), access.lastTime(),
            access.presenter(),
            access.login(), access.keptUntil()),
        targetTenant, policyOwner, recordKind);
  }

  IndexedRecord withPolicyOwner(int owner) {
    return new IndexedRecord(position, tenant, node, access, targetTenant, owner, recordKind);
  }

  /** Whether a segment has this record in place of the index, once the log is packed up to this sequence. */
  boolean isPacked(LogStore log, long packedUpTo) {
    return position.sequence <= packedUpTo
        && (!node.isEmpty() || isTokenChange()
            || log.entry(position.sequence).filter(entry -> !entry.header().isTemporary()).isEmpty());
  }

  private boolean isTokenChange() {
    return tenant == 0 && RecordKind.TOKEN.keyOf(access.path()).isPresent()
        && access.operation().equals(RecordKind.TOKEN.auditName());
  }

  /**
   * Whether the record shows how its actor authenticated. An overflow record has no login, and the login of a rejected
   * attempt may belong to someone else.
   */
  public boolean showsCredential() {
    return !access.operation().equals(OVERFLOW)
        && !(access.operation().equals("login") && access.outcome().equals(DENIED));
  }

  /** Equal for an actor's records that show the same issuer, or none. Subjects are left out, as each CI run may have its own. */
  String credentialKind() {
    return showsCredential() ? access.login().substring(0, access.login().indexOf(':') + 1) : "?";
  }

  /** Whether a policy allowed it, rather than a role. */
  public boolean isAllowedByPolicy() {
    return access.policy().startsWith("policy ");
  }

  /** Omits the path. */
  @Override
  public String toString() {
    return "IndexedRecord[" + position + ", " + access + "]";
  }
}
