package io.spike.cli.output;

import io.spike.api.RoleGrant;
import java.util.ArrayList;
import java.util.List;

/** Describes the login roles that lead to access. */
public final class RoleGrants {

  private RoleGrants() {}

  /** Such as {@code admin of issuer sso as /admins/{sub} if groups=sre}. */
  public static String describe(RoleGrant grant) {
    List<String> conditions = new ArrayList<>();
    grant.boundClaims().forEach((claim, values) -> conditions.add(claim + "=" + String.join("|", values)));
    if (!grant.group().isEmpty())
      conditions.add("in group " + grant.group());
    return (grant.role().isEmpty()
        ? "a role of issuer " + grant.issuer()
        : grant.role() + " of issuer " + grant.issuer() + " as " + grant.spiffeId())
        + (conditions.isEmpty() ? "" : " if " + String.join(", ", conditions));
  }
}
