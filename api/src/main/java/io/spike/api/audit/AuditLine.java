package io.spike.api.audit;

import java.time.Duration;
import java.time.Instant;

/**
 * One completed request, as a server reports it in its JSON audit stream for log collectors. Contains no value, key or
 * shard, but may contain a secret's name.
 *
 * @param component the responding process: {@code nexus-1}, {@code keeper}
 * @param trail the request ID
 * @param begun when the request arrived
 * @param took the time until the response
 * @param user the caller's SPIFFE ID; empty if the certificate was rejected
 * @param address the caller's address as the process saw it
 * @param action the operation as the log names it; {@code fallback} for an unknown route, {@code blocked} if the
 *     process is not serving yet
 * @param path the route's path
 * @param resource a SPIKE path or name as sent; empty if the request names none or is malformed
 * @param tenant the name of the tenant concerned; empty for the system tenant
 * @param status the HTTP status
 * @param rule the role or policy that allowed the request; empty if it was not allowed
 * @param error the stable error code and any message; empty on success
 * @param position the log position that the response reflects; empty if none
 * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
 * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
 */
public record AuditLine(String component, String trail, Instant begun, Duration took, String user, String address,
    String action, String path, String resource, String tenant, int status, String rule, String error,
    String position, String presenter, String login) {

  /** Without a login. */
  public AuditLine(String component, String trail, Instant begun, Duration took, String user, String address,
      String action, String path, String resource, String tenant, int status, String rule, String error,
      String position, String presenter) {
    this(component, trail, begun, took, user, address, action, path, resource, tenant, status, rule, error, position,
        presenter, "");
  }

  /** Without a presenter. */
  public AuditLine(String component, String trail, Instant begun, Duration took, String user, String address,
      String action, String path, String resource, String tenant, int status, String rule, String error,
      String position) {
    this(component, trail, begun, took, user, address, action, path, resource, tenant, status, rule, error, position,
        "");
  }

  /** Returns a copy without the resource. */
  public AuditLine withoutResource() {
    return new AuditLine(component, trail, begun, took, user, address, action, path, "", tenant, status, rule, error,
        position, presenter, login);
  }

  /** Omits the resource. */
  @Override
  public String toString() {
    return "AuditLine[" + trail + ", " + action + ", " + status + "]";
  }
}
