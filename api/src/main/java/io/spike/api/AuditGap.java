package io.spike.api;

/**
 * Audit records that could change a result but were unavailable. A result without gaps is complete.
 *
 * @param reason {@link #TENANT_SEALED}, {@link #TENANT_ERASED}, {@link #TENANT_UNAVAILABLE}, {@link #RECORDS_EXPIRED},
 *     {@link #RECORDS_MISSING}, {@link #GROUPS_UNCONFIRMED}, {@link #SHARED_IDENTITY}
 *     or {@link #DENIALS_AGGREGATED}; later versions may add others
 * @param tenant the tenant's name; empty for the system tenant
 * @param message one sentence that names the tenant, the cause and the next step
 */
@Json
public record AuditGap(String reason, String tenant, String message) {

  /** The tenant is sealed. */
  public static final String TENANT_SEALED = "tenant_sealed";
  /** The tenant was erased. */
  public static final String TENANT_ERASED = "tenant_erased";
  /** The responding node does not have the tenant's keys, or has not indexed its records since it got them. */
  public static final String TENANT_UNAVAILABLE = "tenant_unavailable";
  /** Retention removed records. */
  public static final String RECORDS_EXPIRED = "records_expired";
  /** Records never reached the log, may have been lost with a node, or cannot be decrypted. */
  public static final String RECORDS_MISSING = "records_missing";

  /** Denials above the rate limit were only counted, and the query needs their details. */
  public static final String DENIALS_AGGREGATED = "denials_aggregated";

  /** The result depends on the groups of someone who has not logged in recently. */
  public static final String GROUPS_UNCONFIRMED = "groups_unconfirmed";

  /** A SPIFFE ID that a blocked login may have shared has too many records to search. */
  public static final String SHARED_IDENTITY = "shared_identity";
}
