package io.spike.cli.audit;

import io.spike.api.ReadMetadataResponse;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What {@code rotation-debt --rotate} does with one exposed secret. A rotation revokes a credential that applications use,
 * so it is planned only if it replaces an exposed value. The console's {@code rotation-plan.ts} has the same rules.
 *
 * @param detail the effect of the rotation, or why there is none
 * @param rotation the rule to run; null unless the action is to rotate
 * @param derivedKeys the keys that the rules of other secrets write, for a secret without a rule
 */
record PlannedRotation(String path, Action action, String detail, @Nullable Rotation rotation,
    List<String> derivedKeys) {

  private PlannedRotation(String path, Action action, String detail) {
    this(path, action, detail, null, List.of());
  }

  enum Action {
    ROTATE, SKIP, NO_RULE
  }

  /** @param uses the secret's rows in the debt */
  static PlannedRotation of(SpikeClient client, String path, List<SecretUse> uses) {
    try {
      ReadMetadataResponse metadata = client.readMetadata(path);
      Rotation rotation = metadata.rotation();
      if (rotation != null)
        return of(rotation, uses);
      return metadata.managedKeys().isEmpty()
          ? new PlannedRotation(path, Action.NO_RULE, "the secret has no rotation rule")
          : new PlannedRotation(path, Action.SKIP, "it has no rule of its own", null, metadata.managedKeys());
    } catch (SpikeException e) {
      return new PlannedRotation(path, Action.SKIP, "cannot read its rule: " + e.getMessage());
    }
  }

  static PlannedRotation of(Rotation rotation, List<SecretUse> uses) {
    if (uses.stream().noneMatch(use -> exposesManagedKey(use, rotation)))
      return new PlannedRotation(rotation.path(), Action.SKIP,
          skipReason(uses.stream().map(use -> Objects.requireNonNull(use.carried())).toList()));
    // A request would end the wait, and a scheduled job on a restored copy would then change production's passwords.
    if (rotation.waiting())
      return new PlannedRotation(rotation.path(), Action.SKIP,
          "its rule has been waiting since a restore; once the original cluster has stopped, run 'spike secret rotation resume'");
    if (rotation.state() == Rotation.State.PAUSED)
      return new PlannedRotation(rotation.path(), Action.SKIP, "its rule is paused; see 'spike secret rotation get'");
    RotationRule rule = rotation.rule();
    String managed = String.join(", ", rule.keys());
    return new PlannedRotation(rotation.path(), Action.ROTATE, rule.target().isEmpty()
        ? "store random text in " + managed + "; the rule has no target, so nothing is revoked"
        : "change " + managed + " at target " + rule.target() + ", and revoke the old credentials", rotation,
        List.of());
  }

  private static boolean exposesManagedKey(SecretUse use, Rotation rotation) {
    SecretUse.Carried known = use.carried();
    if (known == null)
      return true;
    if (!known.assumed())
      return !Collections.disjoint(known.keys(), rotation.rule().keys())
          || rotation.rule().derivedKeysIn("").stream()
              .anyMatch(derived -> derived.isSecret(rotation.rule()) && known.keys().contains(derived.key()));
    // The known version is gone, but one that a rotation published has new managed values. After a move, the credential
    // that it replaced may be the known one; within one secret, the report lists that case as not assumed.
    return known.version() != rotation.version() || (use.source() != null && rotation.oldestValidVersion() != 0);
  }

  private static String skipReason(List<SecretUse.Carried> known) {
    if (known.stream().anyMatch(each -> each.keyCount() > each.keys().size()))
      return "you may not read which of its keys are exposed; run this as an administrator";
    String keys = known.stream().flatMap(each -> each.keys().stream()).distinct().sorted()
        .collect(Collectors.joining(", "));
    return (keys.isEmpty()
        ? "only keys that its rule does not change can still be exposed"
        : "its rule does not change the exposed keys: " + keys)
        + "; replace them, or mark them with 'spike secret metadata put --non-secret-key'";
  }

  boolean isRotation() {
    return action == Action.ROTATE;
  }
}
