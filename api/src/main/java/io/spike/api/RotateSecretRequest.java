package io.spike.api;

/**
 * Requests a rotation.
 *
 * @param path the secret's path
 * @param revoke whether every earlier credential must stop working, as after a leak
 */
@Json(required = "path")
public record RotateSecretRequest(String path, @OmitEmpty boolean revoke) {}
