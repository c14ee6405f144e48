/** Connections and RPCs between nodes. */
@NullMarked
package io.spike.raft.peer;

import org.jspecify.annotations.NullMarked;
