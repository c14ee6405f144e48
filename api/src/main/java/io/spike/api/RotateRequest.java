package io.spike.api;

/**
 * Rotates a key: {@code POST /v1/operator/rotate} (extension).
 *
 * @param key {@link #ROOT}, {@link #TENANT} or {@link #CIPHER}
 * @param tenant the tenant's name, for {@link #TENANT} and {@link #CIPHER}; empty for the system tenant
 * @param dropOldRecovery whether to discard the old root key even though no recovery shards of the new one have been
 *     retrieved; also completes a rotation that is waiting only for that
 */
@Json(required = "key")
public record RotateRequest(@JsonField(oneOf = {
    "root", "tenant", "cipher"}) String key, String tenant,
    boolean dropOldRecovery) {

  /** The root key. */
  public static final String ROOT = "root";
  /** The key that encrypts a tenant's data. */
  public static final String TENANT = "tenant";
  /** The key that a tenant's encrypt and decrypt requests use. */
  public static final String CIPHER = "cipher";

  /** Creates a request to rotate the root key. */
  public static RotateRequest root(boolean dropOldRecovery) {
    return new RotateRequest(ROOT, "", dropOldRecovery);
  }

  /** Creates a request to rotate a tenant's key; an empty name means the system tenant. */
  public static RotateRequest tenant(String name) {
    return new RotateRequest(TENANT, name, false);
  }

  /** Creates a request to rotate a tenant's cipher key; an empty name means the system tenant. */
  public static RotateRequest cipher(String name) {
    return new RotateRequest(CIPHER, name, false);
  }
}
