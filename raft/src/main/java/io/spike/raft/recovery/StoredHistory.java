package io.spike.raft.recovery;

import io.spike.raft.history.History;
import io.spike.raft.history.HistoryFile;
import io.spike.raft.history.HistoryFile.Content;
import io.spike.raft.history.LogEntries;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Determines the {@link History} (the ID of the Raft log) of a node that is not running. Its data overrules its
 * {@link HistoryFile}, which an older version neither wrote nor updated. Changes nothing.
 */
public final class StoredHistory {

  private StoredHistory() {}

  /** For a node whose replica has been opened, and whose Raft log is intact. */
  public static Content of(NodeDirectory directory, Replica replica) throws IOException {
    Optional<Content> saved = new HistoryFile(directory.group()).read();
    boolean required = replica.allMembersSendHistory() || saved.map(Content::required).orElse(false);
    Optional<History> history = saved.map(Content::history);
    Optional<String> historyId = replica.historyId();
    if (historyId.isPresent()) {
      return new Content(history.orElse(History.UNIDENTIFIED).withHistoryId(historyId.get()), required);
    }
    if (history.filter(History::hasData).isPresent()) {
      return new Content(history.get(), required);
    }
    // After a crash the replica can be empty although the Raft log or a snapshot holds acknowledged writes.
    boolean hasData = !replica.isEmpty() || logHasData(directory)
        || new SnapshotDirectory(directory.snapshots(), directory.temporary()).newest().index() > replica
            .appliedPosition()
            .index();
    return new Content(hasData
        ? history.map(History::withData).orElse(History.UNIDENTIFIED)
        : history.orElseGet(History::empty), required);
  }

  /** For a node whose files are damaged. Without its history file, it may have any data. */
  public static History ofDamaged(NodeDirectory directory) throws IOException {
    return new HistoryFile(directory.group()).read().map(Content::history).orElse(History.ANY_DATA);
  }

  private static boolean logHasData(NodeDirectory directory) throws IOException {
    boolean[] found = new boolean[1];
    LogCheck.forEachEntry(directory.log(),
        entry -> found[0] = found[0] || LogEntries.hasData(LogEntryProto.parseFrom(entry)));
    return found[0];
  }
}
