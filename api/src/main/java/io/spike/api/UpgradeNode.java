package io.spike.api;

/**
 * A member during an upgrade.
 *
 * @param name the node ID
 * @param reachable whether it responded; if not, the remaining fields are empty
 * @param version its release
 * @param maxFeatureLevel the highest level that it supports
 * @param hold whether it has {@code SPIKE_UPGRADE_HOLD} set
 */
@Json
public record UpgradeNode(String name, boolean reachable, String version, int maxFeatureLevel, boolean hold) {}
