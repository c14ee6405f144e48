/**
 * Replication on Apache Ratis, with batching, linearizable reads, snapshot transfer and membership changes.
 * Entry point: {@link io.spike.raft.RaftNode}.
 *
 * <p>No Ratis or Ratis-shaded type appears in a public signature here.
 */
@NullMarked
package io.spike.raft;

import org.jspecify.annotations.NullMarked;
