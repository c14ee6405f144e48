package io.spike.nexus.inspect.access;

import io.spike.api.RoleGrant;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.access.AccessEvaluator.Verdict;
import io.spike.nexus.issuer.CredentialFinder;
import io.spike.nexus.issuer.CredentialFinder.LoginRole;
import io.spike.nexus.issuer.CredentialFinder.RoleIds;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.IdShape;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the login roles that lead to access, whether or not anyone has used them. For one report; not thread-safe. */
final class RoleGrantFinder {

  private final CredentialFinder credentials;
  private final Principal caller;

  RoleGrantFinder(CredentialFinder credentials, Principal caller) {
    this.credentials = credentials;
    this.caller = caller;
  }

  /** The roles that can reach a path. Those of any other tenant's issuers are confined to that tenant. */
  List<RoleIds> rolesFor(String path) {
    return rolesOf(Stream.of("", TenantPath.tenantOfPrefix(path)));
  }

  List<RoleIds> rolesOf(Stream<String> tenants) {
    return tenants.distinct().flatMap(tenant -> credentials.rolesOf(tenant).stream()).toList();
  }

  /** The grant of a role whose IDs have a built-in role or a scope. */
  Optional<RoleGrant> findWithoutPolicy(RoleIds role, AccessEvaluator evaluator, List<AccessRequest> requests) {
    return Optional
        .of(evaluator.assuming(Optional.empty())
            .decide(credentials.principal(role.role(), role.example(), List.of()), requests))
        .filter(Verdict::isGranted).map(verdict -> describe(role.role(), "", verdict.rule()));
  }

  /**
   * The grant that a role's logins get from a policy that applies to the request.
   *
   * @param isForExactPath whether the secret's binding and the policy's references to its caller count
   */
  Optional<RoleGrant> findByPolicy(RoleIds role, ActivePolicy policy, AccessEvaluator evaluator, AccessRequest request,
      boolean isForExactPath) {
    String boundId = isForExactPath ? evaluator.boundId(request) : "";
    if (!boundId.isEmpty() && !role.ids().contains(boundId)) {
      return Optional.empty();
    }
    Optional<IssuerScopedName> group = IssuerScopedName.ofGrantee(policy.text().spiffeIdPattern());
    boolean matches = group.isPresent()
        ? group.get().qualifiedIssuer().equals(role.role().qualifiedIssuer())
            && !role.role().role().groupsClaim().isEmpty()
        : policy.matchesAnyCaller(boundId.isEmpty() ? role.ids() : new IdShape(boundId, List.of()),
            isForExactPath ? request.path() : null);
    SpiffeId id = boundId.isEmpty() ? role.example() : SpiffeId.parse(boundId);
    // All IDs of a role have the same restrictions, so one stands for those that the policy matches.
    return matches && evaluator.assuming(Optional.of(policy))
        .decide(credentials.principal(role.role(), id, List.of()), request).policy().isPresent()
            ? Optional.of(describe(role.role(), group.map(IssuerScopedName::name).orElse(""), policy.toString()))
            : Optional.empty();
  }

  /** A pilot's policy can match any role, so the details would let it list the system issuers' roles. */
  RoleGrant describe(LoginRole role, String group, String rule) {
    if (!caller.mayAudit(role.issuer().tenant())) {
      return new RoleGrant(role.qualifiedIssuer(), "", "", Map.of(), group, rule);
    }
    Map<String, List<String>> claims = new TreeMap<>(role.issuer().boundClaims());
    claims.putAll(role.role().boundClaims());
    return new RoleGrant(role.qualifiedIssuer(), role.role().name(), role.role().spiffeId(), claims, group, rule,
        role.issuer().isAppRole()
            ? IssuerNames.secretIdsResource(role.issuer().tenant(), role.issuer().name(), role.role().name())
            : "");
  }
}
