package io.spike.nexus.comparison;

import java.util.Optional;

/**
 * The hashes that one node computed at one log position, for comparison with the other replicas.
 *
 * @param raftIndex the Raft index after which it was taken
 * @param stateVote the hash of its in-memory state
 * @param rowsVote the hash of a range of stored rows; empty while reading, {@link
 *     ComparisonVote.Abstains} if no range was requested
 */
record ComparisonFinding(long raftIndex, ComparisonVote stateVote, Optional<ComparisonVote> rowsVote) {}
