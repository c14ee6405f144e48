package io.spike.store.policy;

import io.spike.api.secret.TransitPaths;
import io.spike.store.transit.TransitAction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Explains why policies allow or deny a request.
 *
 * @param allowing the allowing policy, the same one that the decision names
 * @param nearMisses if none allows it, the policies that miss by one condition, closest first; at most
 *     {@link #MAX_NEAR_MISSES}
 */
public record Explanation(Optional<ActivePolicy> allowing, List<NearMiss> nearMisses) {

  public static final int MAX_NEAR_MISSES = 20;

  /** The single condition that a policy fails. */
  public enum Mismatch {
    /** It gives the access only once the caller has started it. */
    ON_DEMAND("gives this access only on demand; the caller can start it with 'spike access start'"),
    /** Its end has passed. */
    EXPIRED("expired"),
    /** See {@link PolicyState#WITHDRAWN}. */
    WITHDRAWN("ended when its on-demand grant was changed or revoked"),
    /** It was started through a group that the caller is no longer known to be in. */
    MEMBERSHIP("was started through a group that this caller is no longer known to be in"),
    /** It does not grant the permission. */
    PERMISSION("does not grant this permission"),
    /** One of its exclusions matches the path. */
    EXCLUDED("excludes this path"),
    /** It does not match the path. */
    PATH("does not match this path"),
    /** It is for a group that the caller is not known to be in. */
    GROUP("is for a group that this caller is not known to be in"),
    /** It does not match the caller. */
    CALLER("does not match this caller"),
    /** Its patterns are not precise enough for a reserved path. */
    PRECISION("has patterns that are too broad for a reserved path"),
    /** Only a wildcard matches the path for writing policies. */
    POLICY_WRITES("does not allow writing policies, because its path pattern does not spell out " + ReservedPaths.ACL),
    /** The path stands for an operation that would also reach the excluded paths. */
    RESERVED("has exclusions, so it does not grant this reserved path"),
    /** The alternative that matches does not spell out the transit paths. */
    TRANSIT("does not grant transit access, because the matching alternative of its path pattern does not contain "
        + TransitAction.PREFIX),
    /** The alternative that matches does not spell out the paths of other transit mounts. */
    TRANSIT_MOUNT(
        "does not grant access at this transit mount, because the matching alternative of its path pattern does not contain "
            + TransitPaths.MOUNTED_PREFIX);

    private final String description;

    Mismatch(String description) {
      this.description = description;
    }

    static Optional<Mismatch> of(PolicyState state) {
      return switch (state) {
        case IN_FORCE -> Optional.empty();
        case ON_DEMAND -> Optional.of(ON_DEMAND);
        case EXPIRED -> Optional.of(EXPIRED);
        case WITHDRAWN -> Optional.of(WITHDRAWN);
      };
    }
  }

  /** A policy that would allow the request except for one condition. */
  public record NearMiss(ActivePolicy policy, Mismatch mismatch) {

    /** A clause whose subject is the policy. */
    public String description() {
      return mismatch.description + (mismatch == Mismatch.EXPIRED ? " at " + policy.text().period().end() : "");
    }

    /** Whether the policy is for this caller and request, but does not give access at this time. */
    public boolean isDueToPeriod() {
      return mismatch.compareTo(Mismatch.MEMBERSHIP) <= 0;
    }
  }

  /**
   * Explains a request against these sets; earlier sets take precedence.
   *
   * @param caller SPIFFE ID
   * @param path full path
   */
  public static Explanation of(Collection<PolicySet> sets, String caller, String path, Permission permission) {
    List<NearMiss> nearMisses = new ArrayList<>();
    for (PolicySet set : sets) {
      Optional<ActivePolicy> allowing = set.findAllowingPolicy(caller, path, permission);
      if (allowing.isPresent()) {
        return new Explanation(allowing, List.of());
      }
      nearMisses.addAll(set.nearMisses(caller, path, permission));
    }
    return new Explanation(Optional.empty(),
        nearMisses.stream().sorted(Comparator.comparing(NearMiss::mismatch)).limit(MAX_NEAR_MISSES).toList());
  }

  /** Combines the explanations for a caller's SPIFFE ID and for each of its groups, in that order. */
  public static Explanation combine(List<Explanation> explanations) {
    return explanations.stream().filter(each -> each.allowing.isPresent()).findFirst().orElseGet(() -> {
      Set<Long> listed = new HashSet<>();
      return new Explanation(Optional.empty(), explanations.stream().flatMap(each -> each.nearMisses.stream())
          .sorted(Comparator.comparing(NearMiss::mismatch)).filter(near -> listed.add(near.policy.sequence()))
          .limit(MAX_NEAR_MISSES).toList());
    });
  }
}
