package io.spike.store.log;

import io.spike.store.entry.ScrubRange;
import java.util.Optional;

/**
 * A point in the Raft log at which all nodes compare their state. It follows any entry that requests a comparison,
 * accepted or not, so that a node that decides wrongly still stops at the same points.
 *
 * @param state the in-memory state after that Raft entry
 * @param scrubRange the rows to compare byte by byte
 * @param snapshot a snapshot of the rows, which the receiver closes; empty if there is no range or an earlier snapshot is
 *     still open
 */
public record ComparisonPoint(LogState state, Optional<ScrubRange> scrubRange, Optional<StoreSnapshot> snapshot) {}
