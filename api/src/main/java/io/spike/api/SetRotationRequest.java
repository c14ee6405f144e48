package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * Sets or removes a secret's rotation rule.
 *
 * @param path the secret's path
 * @param rule null to remove it
 * @param force lets a superuser or the tenant's pilot abandon a rotation in progress, or a previous credential that
 *     still works
 */
@Json(required = "path")
public record SetRotationRequest(String path, @OmitEmpty @Nullable RotationRule rule, @OmitEmpty boolean force) {}
