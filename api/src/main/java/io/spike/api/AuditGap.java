package io.spike.api;

import java.util.List;

/**
 * Audit records that could change a result but were unavailable. A result without gaps is complete.
 *
 * @param reason {@link #TENANT_SEALED}, {@link #TENANT_ERASED}, {@link #TENANT_UNAVAILABLE}, {@link #RECORDS_EXPIRED},
 *     {@link #RECORDS_TRIMMED}, {@link #ARCHIVE_UNAVAILABLE}, {@link #RECORDS_MISSING}, {@link #GROUPS_UNCONFIRMED}, {@link #SHARED_IDENTITY},
 *     {@link #NODE_UNREACHABLE}, {@link #RECORDS_PENDING}, {@link #BACKUP_RESTORED}, {@link #TENANT_MOVED}, {@link #KEYS_EXPOSED},
 *     {@link #VALUES_NOT_COMPARED}, {@link #TEXT_NOT_SEARCHED}, {@link #VALUES_REMOVED}, {@link #COPIES_TRUNCATED}, {@link #IDENTITY_UNKNOWN}, {@link #SUBJECT_UNRESOLVED}, {@link #PATH_UNKNOWN} or {@link #DENIALS_AGGREGATED}; later versions may add others
 * @param tenant the tenant's name; empty for the system tenant
 * @param message one sentence that names the tenant, the cause and the next step
 * @param ids in the rotation debt, what an administrator can acknowledge; empty if the gap has a remedy
 */
@Json
public record AuditGap(String reason, String tenant, String message, @OmitEmpty List<String> ids) {

  public AuditGap {
    ids = List.copyOf(ids);
  }

  /** A gap that cannot be acknowledged. */
  public AuditGap(String reason, String tenant, String message) {
    this(reason, tenant, message, List.of());
  }

  /** The tenant is sealed. */
  public static final String TENANT_SEALED = "tenant_sealed";
  /** The tenant was erased. */
  public static final String TENANT_ERASED = "tenant_erased";
  /** The responding node does not have the tenant's keys, or has not indexed its records since it got them. */
  public static final String TENANT_UNAVAILABLE = "tenant_unavailable";
  /** Retention removed records. */
  public static final String RECORDS_EXPIRED = "records_expired";
  /** The size limit removed records. */
  public static final String RECORDS_TRIMMED = "records_trimmed";
  /** Records are in the archive, which the responding node cannot read. */
  public static final String ARCHIVE_UNAVAILABLE = "archive_unavailable";
  /** Records never reached the log, may have been lost with a node, or cannot be decrypted. */
  public static final String RECORDS_MISSING = "records_missing";
  /** Another node is down or sealed, and may hold records that are not in the log. */
  public static final String NODE_UNREACHABLE = "node_unreachable";
  /** The responding node could not commit its own records. */
  public static final String RECORDS_PENDING = "records_pending";
  /** A restore or a quorum recovery discarded the records of a period. */
  public static final String BACKUP_RESTORED = "backup_restored";
  /** The tenant's records from before an import are in another cluster. */
  public static final String TENANT_MOVED = "tenant_moved";
  /** Some secrets were not searched for copies, because a match could confirm a guess or the node is too old. */
  public static final String VALUES_NOT_COMPARED = "values_not_compared";
  /** Only whole values were compared, because the caller may not read both secrets. */
  public static final String TEXT_NOT_SEARCHED = "text_not_searched";
  /** An exposed value was destroyed or pruned, so it cannot be searched for. */
  public static final String VALUES_REMOVED = "values_removed";
  /** Only some copies of a value are listed. */
  public static final String COPIES_TRUNCATED = "copies_truncated";
  /** The identity held a key with which it can decrypt secrets without a request. */
  public static final String KEYS_EXPOSED = "keys_exposed";
  /** No record names the identity. */
  public static final String IDENTITY_UNKNOWN = "identity_unknown";
  /** The subject may have logins or certificates that are not known to be its own. */
  public static final String SUBJECT_UNRESOLVED = "subject_unresolved";
  /** The path names no secret or key. */
  public static final String PATH_UNKNOWN = "path_unknown";

  /** Denials above the rate limit were only counted, and the query needs their details. */
  public static final String DENIALS_AGGREGATED = "denials_aggregated";

  /** The result depends on the groups of someone who has not logged in recently. */
  public static final String GROUPS_UNCONFIRMED = "groups_unconfirmed";

  /** A SPIFFE ID that a blocked login may have shared has too many records to search. */
  public static final String SHARED_IDENTITY = "shared_identity";
}
