package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether an identity may perform an action, and why.
 *
 * @param allowed whether the action is allowed
 * @param reason a clause naming the role or policy that allows it, or what is missing
 * @param policy the policy that allows it; null if a role does or it is denied
 * @param near if denied, the policies that fail on only one condition
 * @param credentials the result for an SVID and for each issuer that gave or can give this ID; empty if there is no such
 *     issuer. {@code allowed} is true if it is for one that the identity has used
 * @param roles the login roles through which it is allowed
 * @param unavailable if the identity has the permission but cannot use it at present, the reason, such as a suspended
 *     tenant or an expired secret
 */
@Json
public record ExplainAnswer(boolean allowed, String reason, @Nullable PolicyVersion policy, List<Near> near,
    @Nullable ErrorCode err, @OmitEmpty List<ByCredential> credentials, @OmitEmpty List<RoleGrant> roles,
    @OmitEmpty String unavailable) {

  /** Whether any credential with this ID has the permission, used or not, and usable at present or not. */
  public boolean isGrantedToAnyCredential() {
    return allowed || !unavailable.isEmpty() || credentials.stream().anyMatch(ByCredential::granted);
  }

  /**
   * The result for one way to authenticate.
   *
   * @param issuer the issuer of a login, or {@code tenants/TENANT/*} for any issuer of another tenant; empty for an SVID
   * @param seen whether the identity is known to have used it
   * @param granted whether it has the permission, even if {@code reason} says that the request fails at present
   * @param reason as in the overall result
   * @param spiffeId the ID that it presents, if the subject has several; otherwise empty
   */
  @Json
  public record ByCredential(@OmitEmpty String issuer, boolean seen, boolean granted, String reason,
      @OmitEmpty String spiffeId) {}

  /**
   * A version of a policy.
   *
   * @param position the position of the entry that wrote it
   */
  @Json
  public record PolicyVersion(String name, long version, Position position) {}

  /**
   * A policy that fails on only one condition.
   *
   * @param missing that condition, as a clause whose subject is the policy
   */
  public record Near(PolicyVersion policy, String missing) {}
}
