package io.spike.nexus.upgrade;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.UpgradeFinding;
import io.spike.identity.Roles;
import io.spike.nexus.access.Scope;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyText;
import io.spike.store.policy.ReservedPaths;
import java.util.function.Consumer;

/**
 * Finds the policies and issuers of one tenant that give more access than in the release that stored them. Unlike other
 * findings, a tenant's hold the level too, because serving it is what would give that access.
 */
record WidenedAccess(String tenant, Consumer<UpgradeFinding> findings) {

  /** What a log at this level stores has its current meaning. */
  static final int UNTIL_LEVEL = 5;

  void checkPolicy(ActivePolicy policy) {
    PolicyText text = policy.text();
    if (text.grantsTransit() || text.pathPattern().contains(ReservedPaths.SECRET_IDS)) {
      add("policy-gains-access", policy.name(),
          "its path pattern now grants access to transit keys or AppRole secret IDs");
    } else if (text.permits(Permission.EXECUTE) && !ReservedPaths.contains(policy.pathPrefix())) {
      add("policy-gains-access", policy.name(), "'execute' or 'super' on secrets now lets a writer report the progress"
          + " of a rotation, and a reader list who holds a version");
    }
  }

  void checkIssuer(Issuer issuer) {
    for (IssuerRole role : issuer.roles()) {
      if (role.spiffeId().contains(Roles.SCOPES) && Scope.isNamedPilot(role.spiffeId())) {
        add("issuer-gains-access", issuer.name(),
            "the identities of role '" + role.name() + "' had no permissions, and are now pilots of their scope");
      }
    }
  }

  private void add(String rule, String name, String cause) {
    findings.accept(new UpgradeFinding(rule, tenant, name, cause + "; confirm with"
        + " 'spike operator upgrade finalize --force', and change it right afterwards if that is not intended", true));
  }
}
