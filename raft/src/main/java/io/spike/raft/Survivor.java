package io.spike.raft;

import io.spike.raft.recovery.LogCheck;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.store.log.Replica;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Read-only access to the Raft entries that a node holds beyond its store, for recovery after quorum loss, when it is
 * no longer known what was committed. The node must be stopped; the directory is locked while this is open.
 */
public final class Survivor implements AutoCloseable {

  private final Path group;
  private final FileChannel file;

  private Survivor(Path group, FileChannel file) {
    this.group = group;
    this.file = file;
  }

  /** Opens a node's Raft directory; throws with one sentence if there is none or the node is running. */
  public static Survivor of(Path directory) throws IOException {
    if (!Files.exists(directory.resolve("owner"))) {
      throw new IOException(directory + " is not a node's Raft directory");
    }
    FileChannel file = FileChannel.open(directory.resolve("lock"), StandardOpenOption.WRITE);
    try {
      if (!isFree(file)) {
        throw new IOException("the node that uses " + directory + " is running; stop it first");
      }
      try (DirectoryStream<Path> groups = Files.newDirectoryStream(directory, Files::isDirectory)) {
        for (Path group : groups) {
          return new Survivor(group, file);
        }
      }
      throw new IOException(directory + " contains no Raft log");
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Locks the directory, until the file is closed. */
  private static boolean isFree(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      // A node in this same process.
      return false;
    }
  }

  /**
   * Applies the rest of the Raft log to a copy of the node's store. This includes entries that may be uncommitted,
   * since they may also have been committed.
   *
   * @return the number of log entries that the copy lacked
   */
  public long complete(Replica copy) throws IOException {
    SnapshotDirectory snapshots = new SnapshotDirectory(group.resolve("sm"), group.resolve("tmp"));
    if (snapshots.newest().index() > copy.applied().index()) {
      copy.replaceWith(snapshots.path(snapshots.newest()));
    }
    long[] applied = new long[1];
    LogCheck.entries(group.resolve("current"), bytes -> {
      LogEntryProto entry = LogEntryProto.parseFrom(bytes);
      long next = copy.applied().index() + 1;
      if (entry.getIndex() < next) {
        return;
      }
      if (entry.getIndex() > next && next > 0) {
        throw new IOException("the Raft log in " + group + " is missing entry " + next);
      }
      RaftPosition at = new RaftPosition(entry.getTerm(), entry.getIndex());
      if (entry.hasStateMachineLogEntry()) {
        copy.apply(at, entry.getStateMachineLogEntry().getLogData().toByteArray());
        applied[0]++;
      } else {
        copy.passed(at);
      }
    });
    return applied[0];
  }

  /** Unlocks the directory, so that the node can start again. */
  @Override
  public void close() throws IOException {
    file.close();
  }
}
