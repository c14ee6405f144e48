package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link WriteTypedRequest}.
 *
 * @param secret the secret just after the write
 * @param err null on success
 * @param warning why the current version would not work as a Kubernetes Secret, or that a rotation rule manages
 *     keys that changed; empty if there is nothing to report
 */
@Json
public record WriteTypedResponse(SecretInfo secret, @Nullable ErrorCode err, @OmitEmpty String warning) {}
