package io.spike.nexus.inspect.exposure;

import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether to run the rule of an exposed secret. A rotation revokes a credential that applications use, so it is planned
 * only if it replaces an exposed value.
 *
 * @param detail the effect of the rotation, or why there is none
 */
record RotationDecision(boolean rotates, String detail) {

  /**
   * What someone knows of a secret.
   *
   * @param carried null for the whole version
   * @param isFromOtherSecret whether they got it from another path
   */
  record Known(SecretUse.@Nullable Carried carried, boolean isFromOtherSecret) {}

  static RotationDecision of(Rotation rotation, List<Known> uses) {
    if (uses.stream().noneMatch(use -> exposesManagedKey(use, rotation))) {
      return new RotationDecision(false,
          skipReason(uses.stream().map(use -> Objects.requireNonNull(use.carried())).toList()));
    }
    // A request would end the wait, and a scheduled job on a restored copy would then change production's passwords.
    if (rotation.waiting()) {
      return new RotationDecision(false,
          "its rule has been waiting since a restore; once the original cluster has stopped, run 'spike secret rotation resume'");
    }
    if (rotation.state() == Rotation.State.PAUSED) {
      return new RotationDecision(false, "its rule is paused; see 'spike secret rotation get'");
    }
    RotationRule rule = rotation.rule();
    String managed = String.join(", ", rule.keys());
    return new RotationDecision(true, rule.target().isEmpty()
        ? "store random text in " + managed + "; the rule has no target, so nothing is revoked"
        : "change " + managed + " at target " + rule.target() + ", and revoke the old credentials");
  }

  private static boolean exposesManagedKey(Known use, Rotation rotation) {
    SecretUse.Carried known = use.carried();
    if (known == null) {
      return true;
    }
    if (!known.assumed()) {
      return !Collections.disjoint(known.keys(), rotation.rule().keys())
          || rotation.rule().derivedKeysIn("").stream()
              .anyMatch(derived -> derived.isSecret(rotation.rule()) && known.keys().contains(derived.key()));
    }
    // The known version is gone, but one that a rotation published has new managed values. After a move, the credential
    // that it replaced may be the known one; within one secret, the report lists that case as not assumed.
    return known.version() != rotation.version() || (use.isFromOtherSecret() && rotation.oldestValidVersion() != 0);
  }

  private static String skipReason(List<SecretUse.Carried> known) {
    if (known.stream().anyMatch(each -> each.keyCount() > each.keys().size())) {
      return "you may not read which of its keys are exposed; run this as an administrator";
    }
    String keys = known.stream().flatMap(each -> each.keys().stream()).distinct().sorted()
        .collect(Collectors.joining(", "));
    return (keys.isEmpty()
        ? "only keys that its rule does not change can still be exposed"
        : "its rule does not change the exposed keys: " + keys) + "; replace them, or mark them as not secret";
  }
}
