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
import java.util.stream.Stream;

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
    TokenPolicies names = policiesOf(role);
    // Without the source's identities, any token may have any policy.
    if (TokenAccess.isGranted(
        new VaultAcl(rules(names.certain), rules(identities.isComplete() ? names.optional : policies.all().keySet()))))
      return true;
    if (policies.all().isEmpty() || mayGrant(names, TokenAccess.CREATE))
      report.warn("token creation of role " + role.fullName(),
          "Vault may allow it to some logins or under conditions, so a"
              + " new role denies it; to allow it to all, run 'spike auth role update' with --token-creation allow");
    return false;
  }

  /** Warns about the roles whose clients may depend on orphans. */
  void reportOrphanCreators(List<ConvertedMethod> methods) {
    List<String> names = methods.stream().flatMap(method -> method.roles().stream())
        .filter(role -> mayGrant(policiesOf(role), TokenAccess.CREATE_ORPHAN)).map(VaultRole::fullName).sorted()
        .toList();
    if (!names.isEmpty())
      report.warn("orphan tokens", "a token gets 400 from " + TokenAccess.CREATE_ORPHAN + " here, so create a child or"
          + " log in instead. Vault may allow it to these roles: " + String.join(", ", names));
  }

  /** The names of the policies that all tokens of a role have, and of those that only some have. */
  private record TokenPolicies(Set<String> certain, Set<String> optional) {}

  private TokenPolicies policiesOf(VaultRole role) {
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
    return new TokenPolicies(certain, optional);
  }

  private boolean mayGrant(TokenPolicies names, String path) {
    return Stream.concat(Stream.of(names.certain), names.optional.stream().map(Set::of))
        .anyMatch(each -> TokenAccess.isPossible(new VaultAcl(rules(each), List.of()), path));
  }

  private List<AclRule> rules(Set<String> policyNames) {
    return policyNames.stream().flatMap(name -> policies.all().getOrDefault(name, List.of()).stream())
        .filter(TokenAccess::isReachedBy).flatMap(rule -> rule.resolve(_ -> Optional.of(VaultRule.UNKNOWN)).stream())
        .toList();
  }
}
