package io.spike.nexus.comparison;

import java.util.Optional;

/**
 * One node's finding at one comparison point.
 *
 * @param index the Raft index after which it was taken
 * @param rows the vote on stored rows; empty while reading, {@link Vote.Abstains} if no range was requested
 */
record Finding(long index, Vote state, Optional<Vote> rows) {}
