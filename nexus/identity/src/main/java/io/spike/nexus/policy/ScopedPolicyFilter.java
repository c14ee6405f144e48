package io.spike.nexus.policy;

import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.PatternReach;
import io.spike.store.policy.PolicyText;
import java.util.List;
import java.util.Optional;

/**
 * Determines which of a tenant's policies the administrator of a folder (scope) may manage: those that match no path
 * outside that folder. Such an administrator therefore never has more than the tenant's administrator.
 */
public final class ScopedPolicyFilter {

  private ScopedPolicyFilter() {}

  /** Whether the caller, who belongs to the policy's tenant, may read and change it. */
  public static boolean isOwnedByCaller(Call call, PolicyText text) {
    Optional<Scope> scope = call.principal().scope();
    return scope.isEmpty() || isInside(scope.get(), text);
  }

  /** Whether a policy of the scope's tenant provably grants nothing outside the scope. */
  public static boolean isInside(Scope scope, PolicyText text) {
    return !scope.isNested() || (!text.grantsTransit() && patternReach(scope, text) instanceof PatternReach.Inside);
  }

  /** Whether it provably grants something outside the scope. */
  public static boolean escapes(Scope scope, PolicyText text) {
    return scope.isNested() && (text.grantsTransit() || patternReach(scope, text) instanceof PatternReach.Outside);
  }

  static List<ActivePolicy> filterOwned(Call call, List<ActivePolicy> all) {
    return call.principal().scope().filter(Scope::isNested).isEmpty()
        ? all
        : all.stream().filter(policy -> isOwnedByCaller(call, policy.text())).toList();
  }

  /** Throws if a new policy could match a path outside the caller's scope. */
  static void requireInsideScope(Call call, PolicyText text) throws Failure {
    Optional<Scope> callerScope = call.principal().scope();
    if (callerScope.isEmpty()) {
      return;
    }
    Scope scope = callerScope.get();
    // Otherwise the pilot of a folder named spike could grant them.
    if (scope.isNested() && text.grantsTransit()) {
      throw Failure.badRequest("transit keys belong to the whole tenant: only its pilot can grant access to them");
    }
    switch (patternReach(scope, text)) {
      case PatternReach.Inside _ -> {
      }
      case PatternReach.Outside(String path) -> throw Failure.badRequest("pathPattern can match "
          + (text.form() == PatternForm.FULL ? "" : "tenants/" + scope.tenant() + "/") + printable(path)
          + ", which is outside " + scope.path());
      case PatternReach.Undecidable(String why) -> throw Failure.badRequest("pathPattern " + why
          + ", so it may match paths outside " + scope.path() + "; start it with ^" + scope.pathPrefix());
    }
  }

  private static PatternReach patternReach(Scope scope, PolicyText text) {
    return PatternReach.of(text.widestPathPattern(),
        text.form() == PatternForm.FULL ? scope.pathPrefix() : scope.prefixInTenant(),
        text.form());
  }

  private static String printable(String path) {
    return path.replaceAll("[^ -~]", "?");
  }
}
