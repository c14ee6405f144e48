package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link WhoCanRequest}.
 *
 * @param identities the identities seen so far that have access
 * @param patterns the policies that also admit any other matching ID
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 * @param roles the login roles that can yield an identity with access, whether or not anyone has used them
 * @param unavailable why even these requests fail at present, such as a suspended tenant or an expired secret; empty if
 *     they do not
 */
@Json
public record WhoCanAnswer(List<Able> identities, List<Admitting> patterns, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps, @OmitEmpty List<RoleGrant> roles, @OmitEmpty String unavailable) {

  public WhoCanAnswer {
    identities = List.copyOf(identities);
    patterns = List.copyOf(patterns);
    gaps = List.copyOf(gaps);
    roles = List.copyOf(roles);
  }

  /**
   * An identity that has access.
   *
   * @param actor its SPIFFE ID
   * @param policy the role, or the policy and its version, that allows it
   * @param grant the position of the entry that wrote that policy; 0.0 for a role
   * @param seen when the identity last appeared in the log, which gets repeated reads up to ten minutes late
   * @param login the last one with this ID and access, as {@code ISSUER:SUBJECT}; empty for an SVID
   */
  @Json
  public record Able(String actor, String policy, Position grant, Instant seen, @OmitEmpty String login) {
    public Able(String actor, String policy, Position grant, Instant seen) {
      this(actor, policy, grant, seen, "");
    }
  }

  /**
   * A policy that allows the access.
   *
   * @param tenant the policy's tenant; empty for the system tenant
   * @param policy its name and version
   * @param pattern its SPIFFE ID pattern, or {@code group:ISSUER:NAME}
   * @param grant the position of the entry that wrote it
   * @param condition what the pattern's named groups must capture for this path, such as {@code ns=web}; empty if nothing
   */
  @Json
  public record Admitting(String tenant, String policy, String pattern, Position grant, @OmitEmpty String condition) {

    public Admitting(String tenant, String policy, String pattern, Position grant) {
      this(tenant, policy, pattern, grant, "");
    }
  }
}
