package io.spike.nexus.grant;

import io.spike.api.secret.Validation;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.store.EventStore;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the path of a request against the caller's scope and against what is stored. For one read. */
record Targets(EventStore store, Call call, ReadView view) {

  /** Larger folders are not counted. */
  static final int MAX_SECRETS = 5_000;

  /** Throws unless the caller administers the target, and its tenant has keys or does not exist. */
  GrantTarget parse(String text) throws Exception {
    GrantTarget target = GrantTarget.parse(text);
    Optional<Scope> scope = call.principal().scope();
    if (scope.isPresent() && (!text.startsWith(scope.get().pathPrefix())
        || (scope.get().isNested() && target.kind() == GrantTarget.Kind.TRANSIT_KEY))) {
      throw call.permissions()
          .explainedDenial("you administer only the paths that start with " + scope.get().pathPrefix());
    }
    Optional<Integer> tenant = view.tenantNumber(target.tenant());
    if (tenant.isPresent()) {
      Policies.requirePoliciesReadable(store, tenant.get());
    }
    return target;
  }

  /** Like {@link #parse}, for a caller who must be allowed to list policies. Without a path, all that it administers. */
  GrantTarget parseForListing(String path) throws Exception {
    if (!call.principal().mayAudit(call.principal().tenant())
        && !call.permissions().allowsIgnoringTenantState(Operation.POLICY_LIST, ReservedPaths.ACL, view.state())) {
      throw call.permissions().explainedDenial("this also needs the permission to list policies");
    }
    Optional<Scope> scope = call.principal().scope();
    if (isEverything(path) && scope.isEmpty()) {
      return GrantTarget.root("");
    }
    GrantTarget target = parse(isEverything(path) ? scope.orElseThrow().pathPrefix() : path);
    requireTenant(target);
    if (!isEverything(path)) {
      requireUnambiguous(target);
    }
    return target;
  }

  static boolean isEverything(String path) {
    return Set.of("", "/", "tenants/").contains(path);
  }

  void requireTenant(GrantTarget target) throws Failure {
    if (view.tenantNumber(target.tenant()).isEmpty()) {
      throw Failure.notFound("there is no tenant '" + target.tenant()
          + "'; check its spelling, or run 'spike tenant create " + target.tenant() + "'");
    }
  }

  /** Throws if the target was probably meant as another, so that a result for it would mislead. */
  void requireUnambiguous(GrantTarget target) throws Failure {
    if (!mayKnowNames(target)) {
      return;
    }
    String path = target.toString();
    if (target.kind() == GrantTarget.Kind.TRANSIT_KEY && isSecret(path)) {
      throw Failure.badRequest(path + " is also the path of a secret; use a policy, or name the secret's folder");
    }
    if (target.kind() == GrantTarget.Kind.TRANSIT_KEY || !secretsAt(target, 1).isEmpty()) {
      return;
    }
    if (target.kind() == GrantTarget.Kind.SECRET && view.firstPath(path + "/", path + "/").isPresent()) {
      throw Failure.badRequest(path + " is a folder; write " + path + "/");
    }
    if (target.kind() == GrantTarget.Kind.FOLDER && isSecret(path.substring(0, path.length() - 1))) {
      throw Failure.badRequest("this path is a secret, and not a folder; remove the slash at its end");
    }
    if (path.contains("*") || path.startsWith("^") || path.endsWith("$") || path.contains("/+/")
        || path.contains("{{")) {
      throw Failure.badRequest("a path cannot be a pattern; a folder such as shop/ includes everything below it");
    }
    if (path.matches(".*\\{[^/]*}.*")) {
      throw Failure.badRequest("a grant's path cannot have a placeholder such as {email}; grant each person's folder, "
          + "or write a policy that captures a name from the SPIFFE ID");
    }
    String error = Validation.newGoSecretPath(path);
    if (error != null) {
      throw Failure.badRequest(error);
    }
  }

  /** Whoever can write the policies of a path can also list it. */
  private boolean mayKnowNames(GrantTarget target) {
    return !call.principal().isAuthorizedByPolicies()
        || (!isClosed(target) && call.permissions().allows(Operation.POLICY_PUT, ReservedPaths.ACL, view.state()));
  }

  private boolean isSecret(String path) {
    return view.firstPath(path, path).equals(Optional.of(path));
  }

  /** Deleted secrets count, because they can be undeleted. */
  List<String> secretsAt(GrantTarget target, int max) {
    String path = target.toString();
    return switch (target.kind()) {
      case SECRET -> isSecret(path) ? List.of(path) : List.of();
      case FOLDER -> view.firstPaths(path, path, max);
      case TRANSIT_KEY -> List.of();
    };
  }

  /** A hint for a misspelled path, for a caller who may know what is stored. */
  Optional<String> describeIfEmpty(GrantTarget target) {
    return Optional.of("nothing is stored at " + target + "; check its spelling")
        .filter(_ -> !target.name().isEmpty() && mayKnowNames(target) && !exists(target));
  }

  boolean exists(GrantTarget target) {
    return target.kind() == GrantTarget.Kind.TRANSIT_KEY
        ? view.tenantNumber(target.tenant())
            .filter(tenant -> store.transitKeys().names(tenant).contains(target.name()))
            .isPresent()
        : !secretsAt(target, 1).isEmpty();
  }

  boolean isClosed(GrantTarget target) {
    return view.tenantNumber(target.tenant())
        .filter(tenant -> OperatorLockout.isClosedToOperators(view.state(), tenant)).isPresent();
  }

  /** The grants on exactly this target among one tenant's policies. */
  List<GrantPolicy> grantsOn(GrantTarget target, String tenant) {
    return view.tenantNumber(tenant).stream().flatMap(number -> view.policies(number).stream())
        .filter(policy -> target.toString().startsWith(policy.pathPrefix())
            || target.kind() == GrantTarget.Kind.TRANSIT_KEY)
        .flatMap(policy -> GrantPolicy.of(policy).stream()).filter(grant -> grant.target().equals(target)).toList();
  }

  /** Whether an earlier attempt of this call stored the grant, among this tenant's policies. */
  boolean isWrittenByCall(String tenant, GrantPolicy grant) {
    return store.policies().isWrittenBy(view.tenantNumber(tenant).orElseThrow(), grant.policy(), call.requestId());
  }

  /** A request that shows whether roles, tenants and issuers let a caller use the target. No secret's own settings restrict it. */
  static AccessRequest probe(GrantTarget target) {
    return switch (target.kind()) {
      case SECRET -> AccessRequest.of(Operation.SECRET_PUT, target.toString());
      case FOLDER -> AccessRequest.of(Operation.SECRET_PUT, target + "-");
      case TRANSIT_KEY -> AccessRequest.of(Operation.TRANSIT_ENCRYPT, target.actionPath("encrypt"));
    };
  }
}
