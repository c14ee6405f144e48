package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to do with one exposed secret: set {@code takeover} if the rule is still {@code rule}, then rotate with {@code revoke}.
 *
 * @param path the secret
 * @param detail the whole effect of the rotation, or why there is none
 * @param rule the rule to run; null to skip the secret
 * @param unmanaged whether no rule writes any of its keys
 * @param takeover the rule that makes the caller the author of the derived keys in {@code takenOver}; null for none
 * @param takenOver those keys, as {@code PATH#KEY=TEMPLATE}
 * @param effects what the revocation breaks, as phrases without a subject
 */
@Json
public record RotationPlanStep(String path, String detail, @OmitEmpty @Nullable RotationRule rule,
    @OmitEmpty boolean unmanaged, @OmitEmpty @Nullable RotationRule takeover, @OmitEmpty List<String> takenOver,
    @OmitEmpty List<String> effects) {

  public RotationPlanStep {
    takenOver = List.copyOf(takenOver);
    effects = List.copyOf(effects);
  }
}
