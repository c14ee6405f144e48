package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The response to {@code GET /health}. The status is 200 for the leader, 429 for a serving follower, 501 if not
 * initialized, and 503 if sealed or leaderless.
 *
 * @param initialized whether the cluster was bootstrapped
 * @param sealed whether this node has no root key
 * @param sealedByOperator whether an operator sealed the cluster; written only if true
 * @param role the Raft role
 * @param leader the leader's name; null if unknown
 * @param position the last applied position; null before initialization
 * @param version the software version
 */
@Json
public record HealthAnswer(boolean initialized, boolean sealed, @OmitEmpty boolean sealedByOperator, NodeRole role,
    @Nullable String leader, @Nullable Position position, String version) {}
