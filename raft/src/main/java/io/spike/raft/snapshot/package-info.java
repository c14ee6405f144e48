/** Taking, serving, fetching and installing snapshots. */
@NullMarked
package io.spike.raft.snapshot;

import org.jspecify.annotations.NullMarked;
