package io.spike.api;

/**
 * Names an issuer.
 *
 * @param tenant the tenant that owns it; empty for the caller's own tenant if the caller is a tenant's pilot or auditor, and otherwise
 *     for the system issuers
 * @param name its name; empty in a list request
 * @param mixUpDefense only for login options: whether the client obeys {@code untrusted} in the response
 */
@Json
public record IssuerRequest(@OmitEmpty String tenant, @OmitEmpty String name, @OmitEmpty boolean mixUpDefense) {

  public IssuerRequest(String tenant, String name) {
    this(tenant, name, false);
  }
}
