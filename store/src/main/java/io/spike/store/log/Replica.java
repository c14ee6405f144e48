package io.spike.store.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One node's copy of the event log and everything derived from it, as driven by the replication layer.
 *
 * <p>Call {@link #apply}, {@link #advanceTo}, {@link #copyTo} and {@link #replaceWith} from one thread at a time, and
 * {@link #appliedPosition()} from any thread. When {@link #apply} returns, its effects are visible to readers. Any {@link
 * RuntimeException} or {@link IOException} means that this replica can no longer be trusted and the process must exit;
 * an expected rejection is an outcome, never an exception.
 */
public interface Replica extends AutoCloseable {

  /** A position in the Raft log; the first entry has index 0 or greater. */
  record RaftPosition(long term, long index) {
    public static final RaftPosition NONE = new RaftPosition(0, -1);
  }

  /** The last Raft entry that was applied, or skipped because it had no proposals. Must not block: event loops call it. */
  RaftPosition appliedPosition();

  /** Whether no proposal was ever accepted here, so that a node that joins late has missed nothing. */
  default boolean isEmpty() {
    return false;
  }

  /**
   * Identifies, in hexadecimal, the initialization or restore that this log began with. Equal on all nodes of a cluster, and different
   * for any other cluster, even one restored from the same backup. Empty until that entry is applied.
   */
  default Optional<String> historyId() {
    return Optional.empty();
  }

  /** Whether every member runs a version that identifies its history in Raft messages. */
  default boolean allMembersSendHistory() {
    return false;
  }

  /**
   * Decides and applies the proposals of one Raft entry in one atomic store batch.
   *
   * @param at the entry's position, greater than {@link #appliedPosition()}; callers skip entries that are already applied
   * @param batch as encoded by {@link BatchFrame}; malformed bytes are tolerated and yield refusals
   * @param onDecided receives the return value as soon as it is final, before readers see the effects; not called for an
   *     entry that changes permissions. Must not block
   * @return the outcomes, one per proposal in order, as {@link BatchFrame#decodeOutcomes} reads them
   */
  byte[] apply(RaftPosition at, byte[] batch, Consumer<byte[]> onDecided) throws IOException;

  default byte[] apply(RaftPosition at, byte[] batch) throws IOException {
    return apply(at, batch, _ -> {});
  }

  /**
   * Records a Raft entry without proposals (a configuration or a leader's first entry); persisted with the next batch.
   */
  void advanceTo(RaftPosition at);

  /**
   * Does preparatory work so that a following {@link #copyTo} is quick; entries are applied meanwhile. Blocks; do not
   * call on the apply thread.
   */
  default void prepareCopy() throws IOException {}

  /**
   * Writes a consistent, fsynced copy of the state.
   *
   * @param directory does not exist yet, its parent does; hard links to live files are used where possible, so it must
   *     be on the same file system
   * @return the position that the copy covers
   */
  RaftPosition copyTo(Path directory) throws IOException;

  /** Closes the live state and opens a copy made by {@link #copyTo} on any node in its place. */
  void replaceWith(Path copy) throws IOException;

  /** Flushes everything to disk and closes; idempotent. */
  @Override
  void close();
}
