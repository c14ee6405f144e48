package io.spike.cli.importing;

import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Imports policies without overwriting existing ones. Not thread-safe. */
final class PolicyImporter {

  private final SpikeClient here;
  private final boolean dryRun;
  private final ImportReport report;
  private final Map<String, PolicyDetails> known = new HashMap<>();

  /** Loads the existing policies; throws {@link SpikeException} on failure. */
  PolicyImporter(SpikeClient here, boolean dryRun, ImportReport report) {
    this.here = here;
    this.dryRun = dryRun;
    this.report = report;
    here.policies("", "").forEach(policy -> known.put(policy.name(), policy));
  }

  /** Whether an identical policy exists. */
  boolean has(PutPolicyRequest policy) {
    PolicyDetails ours = known.get(policy.name());
    return ours != null && isSame(ours, policy);
  }

  /** Imports one policy; throws {@link SpikeException} for errors that affect all policies. */
  void take(PutPolicyRequest policy) {
    PolicyDetails ours = known.get(policy.name());
    if (has(policy)) {
      report.policy(false);
    } else if (ours != null) {
      report.lostPolicy(policy.name(), "a different policy with this name already exists in this cluster");
    } else {
      put(policy);
    }
  }

  private static boolean isSame(PolicyDetails a, PutPolicyRequest b) {
    return a.spiffeIdPattern().equals(b.spiffeIdPattern()) && a.pathPattern().equals(b.pathPattern())
        && Set.copyOf(a.permissions()).equals(Set.copyOf(b.permissions()));
  }

  private void put(PutPolicyRequest policy) {
    try {
      if (dryRun) {
        here.lint("", List.of(policy));
      } else {
        here.putPolicy(policy);
      }
      report.policy(true);
    } catch (SpikeException e) {
      switch (e.kind()) {
        case INVALID, CONFLICT, NOT_FOUND, CLOSED ->
          report.lostPolicy(policy.name(), "rejected by this cluster: " + e.getMessage());
        case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> throw e;
      }
    }
  }
}
