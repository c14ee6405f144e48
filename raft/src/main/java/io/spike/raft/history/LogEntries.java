package io.spike.raft.history;

import io.spike.store.log.BatchFrame;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Distinguishes Raft entries that contain writes from those that any group writes: configurations and empty batches.
 */
public final class LogEntries {

  private LogEntries() {}

  public static boolean hasData(LogEntryProto entry) {
    return entry.hasStateMachineLogEntry()
        && BatchFrame.hasProposals(entry.getStateMachineLogEntry().getLogData().toByteArray());
  }
}
