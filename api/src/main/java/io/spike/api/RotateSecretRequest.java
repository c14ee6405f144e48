package io.spike.api;

/**
 * Requests a rotation.
 *
 * @param path the secret's path
 * @param revoke whether every earlier credential must stop working, as after a leak
 * @param ignoreWindow whether a routine rotation may start outside the rule's maintenance window
 */
@Json(required = "path")
public record RotateSecretRequest(String path, @OmitEmpty boolean revoke, @OmitEmpty boolean ignoreWindow) {
  /** Respects the window, unless it revokes. */
  public RotateSecretRequest(String path, boolean revoke) {
    this(path, revoke, false);
  }
}
