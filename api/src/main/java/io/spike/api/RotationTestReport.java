package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * A controller's report that it starts or has finished a test. Only one tests at a time.
 *
 * @param path the secret's path
 * @param id chosen by the controller, and the same in both reports
 * @param leaseSeconds at the start, how long no other controller may test; at most an hour
 * @param observation null at the start
 */
@Json(required = {"path", "id"})
public record RotationTestReport(String path, String id, @OmitEmpty long leaseSeconds,
    @OmitEmpty @Nullable RotationObservation observation) {}
