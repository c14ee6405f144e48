package io.spike.nexus.inspect.access;

import io.spike.api.PolicyMatches;
import io.spike.api.RoleGrant;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.index.IndexReader;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the secrets, known identities and login roles that proposed policies match. For one request; not thread-safe. */
final class PolicyPreview {

  private static final int MAX_LISTED = 20;
  /** Pattern matches per request, so that it stays short with many policies. */
  private static final int MAX_MATCHES = 2_000_000;

  private final EventStore store;
  private final AccessEvaluator evaluator;
  private final RoleGrantFinder roles;
  private final List<KnownIdentities.Identity> identities;
  private final String tenant;
  private int matches;

  /** @param tenant that of the policies; empty for the system tenant */
  PolicyPreview(AccessRules rules, Call call, ReadView view, IndexReader indexReader, String tenant) {
    this.store = rules.store();
    this.evaluator = rules.evaluator(call, view);
    this.roles = rules.roles(call, view);
    this.identities = rules.identities(call, view, indexReader).all();
    this.tenant = tenant;
  }

  List<PolicyMatches> of(List<ActivePolicy> policies) {
    return policies.stream().map(policy -> new Search(policy).run()).toList();
  }

  private final class Search {

    private final ActivePolicy policy;
    private final String pathPrefix;
    private final List<String> secrets = new ArrayList<>();
    /** Whether a caller is confined or locked out depends only on the tenant, so one path stands for each. */
    private final Map<String, String> exampleByTenant = new LinkedHashMap<>();
    private long secretCount;

    Search(ActivePolicy policy) {
      this.policy = policy;
      String root = tenant.isEmpty() ? "" : "tenants/" + tenant + "/";
      String prefix = (policy.text().form() == PatternForm.FULL ? "" : root) + policy.pathPrefix();
      this.pathPrefix = prefix.startsWith(root) ? prefix : root;
    }

    PolicyMatches run() {
      store.secrets().hasMatchingPath(pathPrefix, path -> {
        addIfMatching(path);
        return ++matches > MAX_MATCHES;
      });
      List<String> granted = identities.stream().takeWhile(_ -> ++matches <= MAX_MATCHES)
          .filter(identity -> identity.principals().stream().anyMatch(this::isGranted))
          .map(KnownIdentities.Identity::id).toList();
      List<RoleGrant> grants = roles.rolesOf(Stream.concat(Stream.of("", tenant), exampleByTenant.keySet().stream()))
          .stream().flatMap(role -> roles
              .findByPolicy(role, policy, evaluator, exampleRequest(role.role().issuer().tenant()), false).stream())
          .distinct().limit(MAX_LISTED).toList();
      return new PolicyMatches(policy.name(), secretCount, secrets,
          operations(), granted.size(),
          granted.stream().limit(MAX_LISTED).toList(), grants, matches > MAX_MATCHES);
    }

    /** The matched paths that stand for operations. Transit keys are those of the tenant that the pattern starts in. */
    private List<String> operations() {
      String keyOwner = TenantPath.tenantOfPrefix(pathPrefix);
      Stream<String> transit = store.tenants().number(keyOwner)
          .filter(number -> policy.text().grantsTransit() && store.keys().isTenantLoaded(number)).stream()
          .flatMap(number -> store.transitKeys().actionPaths(number, keyOwner))
          .takeWhile(_ -> ++matches <= MAX_MATCHES).filter(path -> policy.appliesTo(path, Permission.EXECUTE));
      return Stream.concat(tenant.isEmpty() ? policy.reservedPaths().stream().sorted() : Stream.empty(), transit)
          .toList();
    }

    private void addIfMatching(String path) {
      if (policy.appliesTo(path, Permission.READ)
          && evaluator.policySetsFor(path).stream().anyMatch(set -> set.tenant().equals(tenant))) {
        exampleByTenant.putIfAbsent(TenantPath.tenantOfPrefix(path), path);
        if (secretCount++ < MAX_LISTED) {
          secrets.add(path);
        }
      }
    }

    private boolean isGranted(Principal principal) {
      return principal.grantees().stream().anyMatch(policy::matchesCaller) && evaluator.assuming(Optional.of(policy))
          .decide(principal, exampleRequest(principal.restrictedTenant())).policy().isPresent();
    }

    /** In the tenant to which a caller is confined, if the policy matches anything there. */
    private AccessRequest exampleRequest(String confinedTo) {
      String path = exampleByTenant.getOrDefault(confinedTo, secrets.isEmpty() ? pathPrefix + "-" : secrets.getFirst());
      return AccessRequest.of(Operation.SECRET_PUT, path);
    }
  }
}
