package io.spike.nexus.grant;

import io.spike.nexus.access.TimedPolicyLookup;
import io.spike.nexus.call.Failure;
import io.spike.store.StoredPolicies;
import io.spike.store.policy.PolicyPeriod;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;

/**
 * The time from which a grant's duration counts. It is the cluster's, because a clock that is ahead would lengthen the
 * grant. Thread-safe.
 */
public record GrantClock(InstantSource clusterClock, BooleanSupplier isKnown, StoredPolicies policies) {

  Instant now() {
    if (!isKnown.getAsBoolean()) {
      throw new TimedPolicyLookup.UnknownTimeException();
    }
    return clusterClock.instant();
  }

  boolean hasEnded(PolicyPeriod period) {
    return period.endNanos() <= policies.now();
  }

  void requireFuture(PolicyPeriod period) throws Failure {
    if (hasEnded(period)) {
      throw Failure.badRequest("the access would end at " + period.end() + ", which has passed; give a later end, or"
          + " check the nodes' clocks with 'spike status'");
    }
  }
}
