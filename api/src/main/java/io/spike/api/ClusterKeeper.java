package io.spike.api;

/**
 * One Keeper in a {@link ClusterAnswer}.
 *
 * @param name such as {@code keeper-1}
 * @param address its HTTPS URL
 * @param state the state of its shard
 */
@Json
public record ClusterKeeper(String name, String address, KeeperState state) {}
