package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One version of a secret, without its values.
 *
 * @param createdTime when it was written
 * @param version the version number, from 1
 * @param deletedTime when it was deleted; null while live
 */
@Json
public record SecretVersion(Instant createdTime, long version, @Nullable Instant deletedTime) {}
