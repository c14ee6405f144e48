/** A node's handlers for peer RPCs, Ratis events and its self-check; {@code NodeComponents} wires them up. */
@NullMarked
package io.spike.raft.node;

import org.jspecify.annotations.NullMarked;
