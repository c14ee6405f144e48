/** The leader's side of log compaction (ADR-0050): decides what is due, and builds the proposals. */
@NullMarked
package io.spike.store.compaction;

import org.jspecify.annotations.NullMarked;
