package io.spike.nexus.comparison;

import java.util.Optional;

/**
 * The hashes that one node computed at one log position, for comparison with the other replicas.
 *
 * @param index the Raft index after which it was taken
 * @param rows the vote on stored rows; empty while reading, {@link Vote.Abstains} if no range was requested
 */
record Finding(long index, Vote state, Optional<Vote> rows) {}
