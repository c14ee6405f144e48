package io.spike.api;

/**
 * Names an issuer.
 *
 * @param tenant the tenant that owns it; empty for the caller's own tenant if the caller is a tenant's pilot or auditor, and otherwise
 *     for the system issuers
 * @param name its name; empty in a list request
 * @param mixUpDefense only for login options: whether the client obeys {@code untrusted} in the response
 * @param extendedSettings ignored. A node of 0.4.0 needs it to return all settings
 */
@Json
public record IssuerRequest(@OmitEmpty String tenant, @OmitEmpty String name, @OmitEmpty boolean mixUpDefense,
    @OmitEmpty boolean extendedSettings) {

  public IssuerRequest(String tenant, String name) {
    this(tenant, name, false);
  }

  public IssuerRequest(String tenant, String name, boolean mixUpDefense) {
    this(tenant, name, mixUpDefense, false);
  }

  /** Requests issuers with all their settings. */
  public static IssuerRequest extended(String tenant, String name) {
    return new IssuerRequest(tenant, name, false, true);
  }
}
