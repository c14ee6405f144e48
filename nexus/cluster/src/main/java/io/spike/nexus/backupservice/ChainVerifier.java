package io.spike.nexus.backupservice;

import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.ChainReplay;
import io.spike.nexus.backup.IncrementName;
import io.spike.store.backup.RootKeySource;
import io.spike.store.backup.RowHash;
import io.spike.store.files.DamagedException;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests a chain by restoring it: the previous full backup and the increments after it must give the rows of the next. */
record ChainVerifier(BackupCatalog catalog, BackupSpool spool, RootKeySource keys) {

  private static final Logger LOG = LoggerFactory.getLogger(ChainVerifier.class);

  /** Empty also for a chain that has a gap, which the leader has reported, or that needs a retired root key. */
  Optional<String> findProblem(BackupName previous, BackupName next, byte[] rowHash)
      throws IOException, InterruptedException {
    long end = next.position().sequence();
    Set<IncrementName> names = catalog.increments().listAfter(previous.position().sequence()).keySet();
    if (previous.position().sequence() >= end || IncrementName.reach(previous.position().sequence(), names) < end) {
      return Optional.empty();
    }
    try (BackupSpool.Scratch scratch = spool.newScratch();
        LogStore log = LogStore.open(scratch.directory().resolve("store"))) {
      ChainReplay replay = new ChainReplay(catalog.increments(), log, keys);
      replay.load(previous, download -> download);
      replay.replay(names, end, _ -> {});
      if (replay.sequence() < end) {
        return replay.problems().stream().findFirst();
      }
      try (LogCopy copy = log.copy().orElseThrow()) {
        if (!Arrays.equals(RowHash.of(copy), rowHash)) {
          return Optional.of("the increments after " + previous.file() + " do not reproduce " + next.file());
        }
      }
      LOG.info("the increments from {} to {} are verified", previous.position(), next.position());
      return Optional.empty();
    } catch (DamagedException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
