package io.spike.nexus.policy;

import io.spike.api.ErrorCause;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternMistake;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps {@link PatternMistake}s out of the policies that a caller writes. Those that are stored stay in force. */
public final class PatternRule {

  /** The message travels in a header, and each mistake can take several times the length of a pattern. */
  private static final int MAX_REPORTED = 2;

  private PatternRule() {}

  /** Throws if a policy that replaces none has a mistake. */
  public static void requireNoMistakes(String tenant, PolicyDraft draft) throws Failure {
    reject(draft.name(), PatternMistake.findAll(tenant, draft.toPolicyText(tenant)));
  }

  /** Throws unless the valid draft may be written among its tenant's {@code active} policies. */
  static void requireWritable(Call call, LogState view, PolicySet active, PolicyDraft draft) throws Failure {
    String tenant = active.tenant();
    // Another administrator's policy must not change the result, which would reveal its patterns.
    Optional<ActivePolicy> existing = active.policy(draft.name())
        .filter(policy -> ScopedPolicyFilter.isOwnedByCaller(call, policy.text()));
    if (existing.isEmpty()) {
      requireNoMistakes(tenant, draft);
      requireNoUnsafePolicy(call, view, active);
      return;
    }
    PolicyText text = draft.toPolicyText(tenant);
    List<PatternMistake> mistakes = PatternMistake.findAll(tenant, text);
    // Taking access away must not have to wait until somebody knows what the policy was meant to grant.
    boolean narrows = !mistakes.isEmpty() && existing.get().isNarrowedBy(text);
    reject(draft.name(),
        mistakes.stream().filter(mistake -> !narrows || !isInherited(mistake, existing.get(), tenant)).toList());
  }

  private static boolean isInherited(PatternMistake mistake, ActivePolicy existing, String tenant) {
    return mistake.isInExclusion()
        ? existing.text().excludePatterns().contains(mistake.pattern())
        : existing.mistakes(tenant).stream().anyMatch(stored -> stored.field().equals(mistake.field()));
  }

  private static void reject(String name, List<PatternMistake> mistakes) throws Failure {
    if (!mistakes.isEmpty()) {
      throw rejection("policy '" + name + "': "
          + mistakes.stream().limit(MAX_REPORTED).map(PatternMistake::describe)
              .collect(Collectors.joining(". Also, ")));
    }
  }

  /** The system tenant's unsafe policies hold the feature level instead. */
  private static void requireNoUnsafePolicy(Call call, LogState view, PolicySet active) throws Failure {
    String tenant = active.tenant();
    if (tenant.isEmpty() || view.requireCluster().featureLevel() < FeatureLevel.EXPLICIT_POLICIES) {
      return;
    }
    List<ActivePolicy> unsafe = active.all().stream().filter(policy -> !policy.mistakes(tenant).isEmpty()).toList();
    if (!unsafe.isEmpty()) {
      throw rejection("this tenant gets no new policy or grant until its unsafe policies are corrected or deleted; "
          + ScopedPolicyFilter.filterOwned(call, unsafe).stream().findFirst()
              .map(policy -> "'spike policy lint --tenant " + tenant + "' lists them. In policy '" + policy.name()
                  + "', "
                  + policy.mistakes(tenant).getFirst().describe())
              .orElse("they are outside your scope, so the tenant's pilot must run 'spike policy lint'"));
    }
  }

  private static Failure rejection(String message) {
    return Failure.badRequest(message).because(ErrorCause.UNSAFE_POLICY);
  }
}
