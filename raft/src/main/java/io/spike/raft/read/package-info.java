/** Linearizable reads, and reads at a minimum Raft index. */
@NullMarked
package io.spike.raft.read;

import org.jspecify.annotations.NullMarked;
