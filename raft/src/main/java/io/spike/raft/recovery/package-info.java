/** Checks and repairs a node's files before it starts. */
@NullMarked
package io.spike.raft.recovery;

import org.jspecify.annotations.NullMarked;
