package io.spike.nexus.backup;

import io.spike.raft.EmptyNodeException;
import io.spike.raft.SurvivingNodeLog;
import io.spike.store.backup.BackupFile;
import io.spike.store.backup.SurvivingLog;
import io.spike.store.files.FileTrees;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogStore;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes a backup offline from the data directory of a node that survived the loss of quorum. It has no keys, so the
 * backup is unsigned. Stateless.
 */
public final class SurvivorBackup {

  private SurvivorBackup() {}

  /** Whether {@link #write} failed only because the node has no data. */
  public static boolean isDueToEmptyNode(IOException failure) {
    return failure instanceof EmptyNodeException;
  }

  /**
   * Writes the backup without closing {@code file}. The node is not modified: its store is copied first, with tables
   * hard-linked.
   *
   * @param dataDirectory the node's data directory
   * @return what its Raft log contained
   * @throws IOException naming what is wrong
   */
  public static SurvivingLog write(Path dataDirectory, OutputStream file) throws IOException {
    Path scratch = dataDirectory.resolve("survivor-" + UUID.randomUUID());
    try (SurvivingNodeLog survivor = SurvivingNodeLog.open(dataDirectory.resolve("raft"))) {
      if (!Files.isDirectory(dataDirectory.resolve("store"))) {
        throw new IOException("data directory " + dataDirectory + " has no store; export a node that kept its disk");
      }
      FileTrees.copy(dataDirectory.resolve("store"), scratch, path -> path.toString().endsWith(".sst"));
      try (LogStore log = LogStore.open(scratch)) {
        long found = survivor.replayInto(log);
        if (log.state().cluster() == null) {
          throw new EmptyNodeException("data directory " + dataDirectory + " does not contain an initialized cluster");
        }
        OutputStream out = new BufferedOutputStream(file);
        try (LogCopy copy = log.copy().orElseThrow()) {
          BackupFile.write(copy, Optional.empty(), out);
        }
        out.flush();
        return new SurvivingLog(found, log.appliedPosition().term(), log.appliedPosition().index());
      }
    } finally {
      if (Files.exists(scratch)) {
        FileTrees.delete(scratch);
      }
    }
  }
}
