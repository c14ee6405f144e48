package io.spike.store.policy;

import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Accepts or rejects policy writes and deletions when they are applied, and assigns version numbers. Pure. */
final class PolicyDecider {

  /** A recreated policy continues its version numbers, so it never starts a second generation. */
  private static final long GENERATION = 1;

  private PolicyDecider() {}

  static Decision decide(PolicyCommand command, LogView log) {
    byte[] head = log.head();
    Policy policy = head == null ? null : Policy.decode(head);
    return switch (command) {
      case PolicyCommand.WritePolicy c -> write(policy, c);
      case PolicyCommand.DeletePolicy c -> delete(policy, c);
    };
  }

  /** Creates or replaces; {@code policy} is null while nothing was ever written. */
  private static Decision write(@Nullable Policy policy, PolicyCommand.WritePolicy command) {
    long current = policy == null ? 0 : policy.currentVersion();
    if (isVersionConflict(command.expectedVersion(), current)) {
      return Decision.refuse(new Refusal.VersionConflict(current));
    }
    return Decision.acceptWrite(policy == null ? 1 : policy.highestVersion() + 1, GENERATION,
        new PolicyEvent.PolicyWritten());
  }

  /** Rejected if the policy is not active. */
  private static Decision delete(@Nullable Policy policy, PolicyCommand.DeletePolicy command) {
    if (policy == null || !policy.isActive()) {
      return Decision.refuse(new Refusal.PolicyUnknown());
    }
    return isVersionConflict(command.expectedVersion(), policy.currentVersion())
        ? Decision.refuse(new Refusal.VersionConflict(policy.currentVersion()))
        : Decision.acceptChange(GENERATION, new PolicyEvent.PolicyDeleted(policy.currentVersion()));
  }

  private static boolean isVersionConflict(OptionalLong expected, long current) {
    return expected.isPresent() && expected.getAsLong() != current;
  }
}
