/** Clock skew between nodes, and the leader's timestamps for entries. */
@NullMarked
package io.spike.raft.clock;

import org.jspecify.annotations.NullMarked;
