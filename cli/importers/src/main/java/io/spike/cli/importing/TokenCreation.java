package io.spike.cli.importing;

import io.spike.api.IssuerRole;
import io.spike.cli.importing.acl.AclRule;
import io.spike.cli.importing.acl.TokenAccess;
import io.spike.cli.importing.acl.VaultAcl;
import io.spike.cli.importing.acl.VaultRule;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lets a converted role create tokens only if the source allows that to all of the role's logins. */
record TokenCreation(VaultPolicies policies, VaultIdentities identities, ImportReport report) {
  ConvertedMethod applyTo(ConvertedMethod method) {
    return method.withRoles(method.roles().stream().map(this::applyTo).toList());
  }

  private VaultRole applyTo(VaultRole role) {
    IssuerRole login = role.login();
    if (login == null)
      return role;
    // Vault's batch tokens create no tokens, whatever their policies say.
    boolean isAllowed = !login.tokenType().equals("batch") && isAllowedByPolicies(role);
    return role.withLogin(login.withTokenCreation(isAllowed ? IssuerRole.ALLOW : IssuerRole.DENY));
  }

  private boolean isAllowedByPolicies(VaultRole role) {
    String accessor = role.method().accessor();
    Set<String> certain = new HashSet<>(role.policies());
    Set<String> optional = new HashSet<>();
    identities.groupsAt(accessor).forEach(group -> optional.addAll(group.policies()));
    for (VaultIdentities.Entity entity : role.hasOneEntity()
        ? identities.identifiedBy(role)
        : identities.entitiesAt(accessor)) {
      (role.hasOneEntity() ? certain : optional).addAll(entity.policies());
      identities.possibleGroupsOf(entity).forEach(group -> optional.addAll(group.policies()));
    }
    // Without the source's identities, any token may have any policy.
    if (TokenAccess
        .isGranted(new VaultAcl(rules(certain), rules(identities.isComplete() ? optional : policies.all().keySet()))))
      return true;
    if (policies.all().isEmpty() || mayGrant(certain) || optional.stream().map(Set::of).anyMatch(this::mayGrant))
      report.warn("token creation of role " + role.fullName(),
          "Vault may allow it to some logins or under conditions, so a"
              + " new role denies it; to allow it to all, run 'spike auth role update' with --token-creation allow");
    return false;
  }

  private boolean mayGrant(Set<String> policyNames) {
    return TokenAccess.isPossible(new VaultAcl(rules(policyNames), List.of()));
  }

  private List<AclRule> rules(Set<String> policyNames) {
    return policyNames.stream().flatMap(name -> policies.all().getOrDefault(name, List.of()).stream())
        .filter(TokenAccess::isReachedBy).flatMap(rule -> rule.resolve(_ -> Optional.of(VaultRule.UNKNOWN)).stream())
        .toList();
  }
}
