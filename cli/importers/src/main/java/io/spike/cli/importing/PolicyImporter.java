package io.spike.cli.importing;

import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import io.spike.api.RespellPoliciesRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.config.kind.PolicyKind;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Writes the access policies of an import to this cluster, without overwriting existing ones. Not thread-safe. */
final class PolicyImporter {

  private final SpikeClient target;
  private final boolean dryRun;
  private final ImportReport report;
  private final Map<String, PolicyDetails> existingByName = new HashMap<>();

  /** Loads the existing policies; throws {@link SpikeException} on failure. */
  PolicyImporter(SpikeClient target, boolean dryRun, ImportReport report) {
    this.target = target;
    this.dryRun = dryRun;
    this.report = report;
    target.policies("", "").forEach(policy -> existingByName.put(policy.name(), policy));
  }

  /** Imports one policy; throws {@link SpikeException} for errors that affect all policies. */
  void importPolicy(PolicyDetails original) {
    PutPolicyRequest policy = respell(original).withCas(0);
    PolicyDetails existing = existingByName.get(policy.name());
    if (existing != null && (isSame(existing, policy) || isSame(existing, original.toRequest()))) {
      report.countPolicy(false);
    } else if (existing != null) {
      report.skipPolicy(policy.name(), "a different policy with this name already exists in this cluster");
    } else if (put(policy) && !isSame(original, policy)) {
      report.warn("policy " + policy.name(), PolicyKind.describeRespelling(policy));
    }
  }

  /** If there is no other spelling, the write is rejected with the reason. */
  private PutPolicyRequest respell(PolicyDetails policy) {
    // Only Go SPIKE has no policy versions.
    return target
        .call(PolicyEndpoints.RESPELL_POLICIES,
            new RespellPoliciesRequest("", List.of(policy.toRequest()), policy.version() == 0))
        .policies().stream().findFirst().orElse(policy.toRequest());
  }

  private static boolean isSame(PolicyDetails a, PutPolicyRequest b) {
    return a.spiffeIdPattern().equals(b.spiffeIdPattern()) && a.pathPattern().equals(b.pathPattern())
        && Set.copyOf(a.permissions()).equals(Set.copyOf(b.permissions()))
        && Set.copyOf(a.excludePatterns()).equals(Set.copyOf(b.excludePatterns()))
        && Objects.equals(a.timeLimit(), b.timeLimit());
  }

  private boolean put(PutPolicyRequest policy) {
    try {
      if (dryRun) {
        target.lint("", List.of(policy));
      } else {
        target.putPolicy(policy);
      }
      report.countPolicy(true);
      return true;
    } catch (SpikeException e) {
      report.skipPolicy(policy.name(), ImportTarget.describeRejection(e));
      return false;
    }
  }
}
