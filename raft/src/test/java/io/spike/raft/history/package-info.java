/** Tests of history IDs. */
@NullMarked
package io.spike.raft.history;

import org.jspecify.annotations.NullMarked;
