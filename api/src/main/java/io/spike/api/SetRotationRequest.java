package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets or removes a secret's rotation rule.
 *
 * @param path the secret's path
 * @param rule null to remove it
 * @param force lets a superuser or the tenant's pilot abandon a rotation in progress, or a previous credential that
 *     still works
 * @param removedDerivedKeys those to no longer update, by path and key
 */
@Json(required = "path")
public record SetRotationRequest(String path, @OmitEmpty @Nullable RotationRule rule, @OmitEmpty boolean force,
    @OmitEmpty List<DerivedKey> removedDerivedKeys) {
  /** Removes no derived key. */
  public SetRotationRequest(String path, @Nullable RotationRule rule, boolean force) {
    this(path, rule, force, List.of());
  }
}
