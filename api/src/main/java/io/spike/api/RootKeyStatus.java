package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The root key's status in a {@link ClusterAnswer}.
 *
 * @param epoch the current root epoch, from 1
 * @param recovery the root epoch whose recovery shards were last retrieved; 0 for none
 * @param rotation a rotation's progress and what it is waiting for, as a clause; null if none is in progress
 */
@Json
public record RootKeyStatus(long epoch, long recovery, @OmitEmpty @Nullable String rotation) {}
