package io.spike.nexus.policy;

import io.spike.nexus.call.Failure;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicyPeriod;
import io.spike.store.policy.PolicySet;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a write without an end from making limited access permanent, unless its author says so. */
public final class LimitRemoval {

  private LimitRemoval() {}

  /** Throws if the valid draft would remove a limit among its tenant's {@code active} policies. */
  static void requireIntended(PolicyDraft draft, PolicySet active) throws Failure {
    if (draft.permanent()) {
      return;
    }
    ActivePolicy policy = draft.toActivePolicy(active.tenant());
    Optional<String> error = find(policy, active.policy(draft.name()), active.all().stream()
        .filter(other -> other.text().period().isLimited()
            && other.text().spiffeIdPattern().equals(draft.spiffeIdPattern()) && haveSameTarget(policy, other))
        .toList());
    if (error.isPresent()) {
      throw Failure.badRequest(error.get());
    }
  }

  private static boolean haveSameTarget(ActivePolicy one, ActivePolicy other) {
    Optional<GrantTarget> target = GrantPolicy.of(one).map(GrantPolicy::target);
    return target.isPresent() && target.equals(GrantPolicy.of(other).map(GrantPolicy::target));
  }

  /**
   * The error message for a policy that would remove a limit.
   *
   * @param replaced the stored policy of its name
   * @param others the grants to the same subject on the same path
   */
  public static Optional<String> find(ActivePolicy policy, Optional<ActivePolicy> replaced,
      Collection<ActivePolicy> others) {
    PolicyPeriod after = policy.text().period();
    if (after.until() != 0 || replaced.filter(before -> before.covers(policy.text())).isPresent()) {
      return Optional.empty();
    }
    return Stream.concat(replaced.stream(), others.stream().filter(other -> !other.text().period().isStarted()))
        .map(other -> other.text().period())
        .filter(before -> before.until() != 0 || (before.isOnDemand() && !after.isOnDemand())).findFirst()
        .map(before -> "this access was given only" + before.describe() + ", and the request would remove that limit;"
            + " give it one, or confirm with '--until never' ('until: never' in a file, 'permanent' in the API)");
  }
}
