/** Marker files in the Raft directory, which carry a decision across restarts. */
@NullMarked
package io.spike.raft.marker;

import org.jspecify.annotations.NullMarked;
