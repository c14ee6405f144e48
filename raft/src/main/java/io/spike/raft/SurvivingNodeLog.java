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
 * Read-only access to the Raft entries that a node holds but has not applied to its store (the state machine), for
 * recovery after quorum loss, when it is no longer known what was committed. The node must be stopped; the directory is
 * locked while this is open.
 */
public final class SurvivingNodeLog implements AutoCloseable {

  private final Path groupDirectory;
  private final FileChannel lockFile;

  private SurvivingNodeLog(Path groupDirectory, FileChannel lockFile) {
    this.groupDirectory = groupDirectory;
    this.lockFile = lockFile;
  }

  /** Opens a node's Raft directory; throws with one sentence if there is none or the node is running. */
  public static SurvivingNodeLog open(Path directory) throws IOException {
    if (!Files.exists(directory.resolve("owner"))) {
      throw new IOException(directory + " is not a node's Raft directory");
    }
    FileChannel lockFile = FileChannel.open(directory.resolve("lock"), StandardOpenOption.WRITE);
    try {
      if (!tryLockDirectory(lockFile)) {
        throw new IOException("the node that uses " + directory + " is running; stop it first");
      }
      try (DirectoryStream<Path> groups = Files.newDirectoryStream(directory, Files::isDirectory)) {
        for (Path groupDirectory : groups) {
          return new SurvivingNodeLog(groupDirectory, lockFile);
        }
      }
      throw new EmptyNodeException(directory + " contains no Raft log");
    } catch (IOException | RuntimeException e) {
      lockFile.close();
      throw e;
    }
  }

  /** Locks the directory, until the file is closed. */
  private static boolean tryLockDirectory(FileChannel lockFile) throws IOException {
    try {
      return lockFile.tryLock() != null;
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
  public long replayInto(Replica copy) throws IOException {
    SnapshotDirectory snapshots = new SnapshotDirectory(groupDirectory.resolve("sm"), groupDirectory.resolve("tmp"));
    if (snapshots.newest().index() > copy.appliedPosition().index()) {
      copy.replaceWith(snapshots.path(snapshots.newest()));
    }
    long[] appliedCount = new long[1];
    LogCheck.forEachEntry(groupDirectory.resolve("current"), bytes -> {
      LogEntryProto entry = LogEntryProto.parseFrom(bytes);
      long nextIndex = copy.appliedPosition().index() + 1;
      if (entry.getIndex() < nextIndex) {
        return;
      }
      if (entry.getIndex() > nextIndex && nextIndex > 0) {
        throw new IOException("the Raft log in " + groupDirectory + " is missing entry " + nextIndex);
      }
      RaftPosition position = new RaftPosition(entry.getTerm(), entry.getIndex());
      if (entry.hasStateMachineLogEntry()) {
        copy.apply(position, entry.getStateMachineLogEntry().getLogData().toByteArray());
        appliedCount[0]++;
      } else {
        copy.advanceTo(position);
      }
    });
    return appliedCount[0];
  }

  /** Unlocks the directory, so that the node can start again. */
  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
