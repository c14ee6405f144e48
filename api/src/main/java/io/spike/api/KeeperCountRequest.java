package io.spike.api;

/**
 * Rotates the root key to another number of shards.
 *
 * @param keepers how many of the configured Keepers get a shard, counted from the first
 * @param threshold how many of them unseal a node
 */
@Json
public record KeeperCountRequest(long keepers, long threshold) {}
