/** The write path: routing proposals to the leader and batching them into Raft entries. */
@NullMarked
package io.spike.raft.write;

import org.jspecify.annotations.NullMarked;
