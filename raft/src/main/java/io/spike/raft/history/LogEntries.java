package io.spike.raft.history;

import io.spike.store.log.BatchFrame;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/**
 * Distinguishes Raft entries that contain writes from those that any group writes: configurations and empty batches.
 */
public final class LogEntries {

  private LogEntries() {}

  public static boolean hasData(LogEntryProto entry) {
    return entry.hasStateMachineLogEntry()
        && BatchFrame.hasProposals(entry.getStateMachineLogEntry().getLogData().toByteArray());
  }

  public static boolean hasData(RaftLog log) {
    try {
      for (long index = Math.max(0, log.getStartIndex()); index < log.getNextIndex(); index++) {
        LogEntryProto entry = log.get(index);
        if (entry != null && hasData(entry)) {
          return true;
        }
      }
      return false;
    } catch (RaftLogIOException _) {
      // Presuming data can cause a reported conflict, but never the loss of a log.
      return true;
    }
  }
}
