package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * One Keeper in a {@link ClusterAnswer}.
 *
 * @param name from its host name, such as {@code spike-keeper-0}; without distinct host names, {@code keeper-1} for the first
 * @param address its HTTPS URL
 * @param state the state of its shard
 * @param storage whether the shard would survive the Keeper's restart; absent if that is not known
 * @param reason why the Keeper cannot save or read its shard
 */
@Json
public record ClusterKeeper(String name, String address, KeeperState state, @OmitEmpty @Nullable ShardStorage storage,
    @OmitEmpty @Nullable String reason) {}
