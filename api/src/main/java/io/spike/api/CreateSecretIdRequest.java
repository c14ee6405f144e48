package io.spike.api;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Creates a secret ID. Its limits can be stricter than the role's.
 *
 * @param tenant the tenant that owns the issuer; empty for a system issuer
 * @param issuer the name of an AppRole issuer
 * @param role the role's name
 * @param ttlSeconds its lifetime, 0 for no limit; empty for the role's
 * @param uses the number of logins, 0 for no limit; empty for the role's
 * @param boundCidrs the address ranges from which it can log in; empty for all that the role accepts
 * @param metadata labels that listings show; not for secrets
 * @param secretId a secret ID to register; empty to generate one
 */
@Json(strict = "the request", required = {"issuer", "role"})
public record CreateSecretIdRequest(@OmitEmpty String tenant, @OmitEmpty String issuer, @OmitEmpty String role,
    @OmitEmpty OptionalLong ttlSeconds, @OmitEmpty OptionalLong uses, @OmitEmpty List<String> boundCidrs,
    @OmitEmpty Map<String, String> metadata, @OmitEmpty String secretId) {

  /** Omits the secret ID. */
  @Override
  public String toString() {
    return "CreateSecretIdRequest[" + issuer + ", " + role + "]";
  }
}
