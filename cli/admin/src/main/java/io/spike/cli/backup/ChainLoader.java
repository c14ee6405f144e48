package io.spike.cli.backup;

import io.spike.api.RestoreRequest;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.ChainReplay;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.EventStore;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rebuilds a history's log from a target in a temporary store. Falls back to an older backup if a newer one is damaged. */
record ChainLoader(TargetHistory history, List<RestoreRequest> shards, Console console) {

  /**
   * Loads the log up to the batch with this entry, or as far as the target allows. Every obstacle is printed.
   *
   * @param directory must not exist; the caller closes the store and deletes it
   * @return empty if no full backup is usable
   */
  Optional<EventStore> load(long upTo, Path directory) throws IOException, InterruptedException {
    Optional<BackupName> best = Optional.empty();
    List<BackupName> remaining = new ArrayList<>(history.basesFor(upTo));
    while (!remaining.isEmpty()) {
      BackupName base = remaining.removeFirst();
      Optional<EventStore> loaded = loadFrom(base, upTo, directory);
      if (loaded.isPresent()) {
        long end = loaded.get().state().sequence();
        // An older backup would stop at the same increment.
        remaining.removeIf(other -> other.position().sequence() <= end);
        if (end >= upTo || remaining.isEmpty())
          return loaded;
        best = Optional.of(base);
        loaded.get().close();
      }
      FileTrees.delete(directory);
    }
    return best.isEmpty() ? Optional.empty() : loadFrom(best.get(), upTo, directory);
  }

  private Optional<EventStore> loadFrom(BackupName base, long upTo, Path directory)
      throws IOException, InterruptedException {
    EventStore store = EventStore.open(directory);
    ChainReplay replay = new ChainReplay(history.increments(), store.log(),
        (_, epoch) -> BackupUnsealer.findRootKey(shards, store.state().requireCluster(), epoch));
    try {
      console
          .notice("reading " + base.file() + (history.verified().contains(base) ? "" : ", which no node has verified"));
      try (Progress progress = Progress.start(console, "downloading the backup")) {
        replay.load(base, progress::counting);
      }
      try (Progress progress = Progress.start(console, "replaying increments", "entries", upTo - replay.sequence())) {
        replay.replayWithPrefetch(history.chain(), upTo, progress::advance);
      }
      console.notice("increments replayed: " + replay.replayedCount() + (history.chain().isEmpty()
          ? "; the target has none of this history. If continuous backup was on, check that increments/ is not missing"
          : ""));
      replay.problems().forEach(problem -> console.notice("warning: " + problem));
      replay.missingKey()
          .ifPresent(key -> console.notice("warning: the root key was rotated after " + store.state().position()
              + "; to go on, pass " + key.threshold() + " of the " + key.shares() + " recovery shards of root epoch "
              + key.number() + " with --shard, or enough holders' shards of that epoch"));
      return Optional.of(store);
    } catch (IOException e) {
      store.close();
      history.increments().requireReachable();
      console.notice("warning: " + BackupTarget.describe(e));
      FileTrees.delete(directory);
      // The store may hold part of a bad batch.
      return replay.sequence() == 0 || replay.sequence() >= upTo
          ? Optional.empty()
          : loadFrom(base, replay.sequence(), directory);
    } catch (InterruptedException | RuntimeException e) {
      store.close();
      throw e;
    }
  }
}
