package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The caller, as the server authenticated it.
 *
 * @param spiffeId its identity
 * @param method the kind of credential
 * @param roles its built-in roles and its scope, such as {@code superuser} or {@code scope tenants/acme}
 * @param tenant the tenant to which the credential is restricted; empty for none
 * @param login the issuer and subject of the login, as audit records show them; empty if no issuer was involved
 * @param expires when the token expires; absent for other credentials
 * @param groups its groups, each as {@code ISSUER:NAME}
 */
@Json
public record WhoAmIAnswer(String spiffeId, @JsonField(oneOf = {
    "certificate", "token", "jwt-svid"}) String method, List<String> roles, @OmitEmpty String tenant,
    @OmitEmpty String login, @OmitEmpty @Nullable Instant expires, @Nullable ErrorCode err,
    @OmitEmpty List<String> groups) {

  /** Whether it is a superuser or the pilot of a whole tenant. */
  public boolean isAdministrator() {
    return roles.stream().anyMatch(role -> role.matches("superuser|scope tenants/[^/]+"));
  }
}
