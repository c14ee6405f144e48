/** Leadership and membership: dead-leader detection, leadership transfer, and adding, removing and replacing nodes. */
@NullMarked
package io.spike.raft.membership;

import org.jspecify.annotations.NullMarked;
