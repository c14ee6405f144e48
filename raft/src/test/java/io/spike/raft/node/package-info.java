/** Tests of a node's own checks. */
@NullMarked
package io.spike.raft.node;

import org.jspecify.annotations.NullMarked;
