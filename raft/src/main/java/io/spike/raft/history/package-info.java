/** Tells this node's Raft log from other logs of a group with the same settings (ADR-0047). */
@NullMarked
package io.spike.raft.history;

import org.jspecify.annotations.NullMarked;
