/**
 * Detects that a node's storage hangs, and moves leadership and clients to the other nodes.
 *
 * <p>A stalled node does not exit, because it may hold the last copy of the keys. It asks a peer to start an election,
 * because Ratis' own transfer takes a lock that can be held while the disk hangs. It compares itself with its peers,
 * because with a timeout alone, nodes that are all slow would keep replacing each other.
 */
@NullMarked
package io.spike.raft.stall;

import org.jspecify.annotations.NullMarked;
