/**
 * Entries about the log itself: signed Merkle tree heads (C2SP tlog-checkpoint), and state roots, at which nodes
 * compare their state.
 */
@NullMarked
package io.spike.store.checkpoint;

import org.jspecify.annotations.NullMarked;
