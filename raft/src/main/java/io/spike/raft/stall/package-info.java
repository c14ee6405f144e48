/** Detects that a node's storage hangs, and moves leadership and clients to the other nodes (ADR-0089). */
@NullMarked
package io.spike.raft.stall;

import org.jspecify.annotations.NullMarked;
