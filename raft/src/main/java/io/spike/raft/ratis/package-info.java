/** Ratis integration: its server, its settings and the state machine that it drives. */
@NullMarked
package io.spike.raft.ratis;

import org.jspecify.annotations.NullMarked;
