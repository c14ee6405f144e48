/** A node's handlers for peer RPCs, Ratis events and its self-check; {@link io.spike.raft.RaftNode} wires them up. */
@NullMarked
package io.spike.raft.node;

import org.jspecify.annotations.NullMarked;
