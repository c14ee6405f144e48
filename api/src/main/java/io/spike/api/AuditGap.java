package io.spike.api;

/**
 * Audit records that could change a result and were not available for it. A result without gaps is complete.
 *
 * @param reason one of the constants here; later versions may add others
 * @param tenant name; empty for the system tenant
 * @param message one sentence that names the tenant, the cause and the next step
 */
@Json
public record AuditGap(String reason, String tenant, String message) {

  /** The tenant is sealed. */
  public static final String TENANT_SEALED = "tenant_sealed";
  /** The tenant was erased. */
  public static final String TENANT_ERASED = "tenant_erased";
  /** The node that answered does not have the tenant's keys, or has not indexed its records since it got them. */
  public static final String TENANT_UNAVAILABLE = "tenant_unavailable";
  /** Retention removed records. */
  public static final String RECORDS_EXPIRED = "records_expired";
  /** Records never reached the log, or cannot be decrypted. */
  public static final String RECORDS_MISSING = "records_missing";

  /** Denials above the rate limit were only counted, and the question needs their details. */
  public static final String DENIALS_AGGREGATED = "denials_aggregated";
}
