package io.spike.nexus.holder;

import io.spike.api.UncoveredBackup;
import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.HolderShardFile;
import io.spike.nexus.backup.OpenPgpMessages;
import io.spike.store.EventStore;
import io.spike.store.IssuedShards;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.metadata.HolderRegistration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which of this history's backups the current holders can unseal, according to the files at the target.
 *
 * @param lostEpochs the root epochs that backups or increments need, and whose stored shards are no longer sufficient
 * @param needsFormerHolders whether the current root key was given only to holders, of whom too few are left
 * @param coversCurrentKey whether the target has every confirmed holder's newest shard of the current root key
 */
record BackupCoverage(List<UncoveredBackup> uncovered, List<Integer> lostEpochs, boolean needsFormerHolders,
    boolean coversCurrentKey) {

  static final BackupCoverage UNKNOWN = new BackupCoverage(List.of(), List.of(), false, false);

  static BackupCoverage check(EventStore store, BackupCatalog catalog, HolderRegistration registration)
      throws IOException, InterruptedException {
    List<BackupName> backups = catalog.list().verified();
    List<RootEpoch> epochs = store.rootRotation().epochs();
    RootEpoch oldest = backups.isEmpty() ? epochs.getFirst() : keyOf(backups.getLast(), epochs);
    IssuedShards issued = IssuedShards.since(store.log(), oldest);
    Map<Integer, List<HolderShardFile>> files = readIntact(catalog, oldest);
    List<UncoveredBackup> uncovered = new ArrayList<>();
    for (BackupName backup : backups) {
      int epoch = keyOf(backup, epochs).number();
      findOtherNeed(files.getOrDefault(epoch, List.of()), registration, issued.exported().contains(epoch))
          .ifPresent(needs -> uncovered.add(new UncoveredBackup(backup.file(), epoch, needs)));
    }
    int current = epochs.getFirst().number();
    return new BackupCoverage(uncovered,
        issued.stored().stream()
            .filter(epoch -> HolderShardFile.newestUsableSet(files.getOrDefault(epoch, List.of())).isEmpty()).sorted()
            .toList(),
        issued.stored().contains(current) && !issued.exported().contains(current)
            && findOtherNeed(files.getOrDefault(current, List.of()), registration, false).isPresent(),
        files.getOrDefault(current, List.of()).containsAll(registration.confirmed().stream()
            .map(holder -> HolderShardFile.of(catalog, current, registration, holder)).toList()));
  }

  /** @param epochs newest first */
  private static RootEpoch keyOf(BackupName backup, List<RootEpoch> epochs) {
    return epochs.stream().filter(epoch -> epoch.startSequence() <= backup.position().sequence()).findFirst()
        .orElse(epochs.getLast());
  }

  private static Map<Integer, List<HolderShardFile>> readIntact(BackupCatalog catalog, RootEpoch oldest)
      throws IOException, InterruptedException {
    Map<Integer, List<HolderShardFile>> byEpoch = new HashMap<>();
    for (HolderShardFile file : HolderShardFile.list(catalog)) {
      if (file.rootEpoch() >= oldest.number() && OpenPgpMessages.isIntact(file.read(catalog.target()))) {
        byEpoch.computeIfAbsent(file.rootEpoch(), _ -> new ArrayList<>()).add(file);
      }
    }
    return byEpoch;
  }

  /** Empty if the current holders suffice. */
  private static Optional<String> findOtherNeed(List<HolderShardFile> files, HolderRegistration registration,
      boolean isExported) {
    Predicate<HolderShardFile> isCurrent = file -> registration.confirmed().stream().anyMatch(file::isEncryptedTo);
    if (!HolderShardFile.newestUsableSet(files.stream().filter(isCurrent).toList()).isEmpty()) {
      return Optional.empty();
    }
    List<HolderShardFile> set = HolderShardFile.newestUsableSet(files);
    if (set.isEmpty()) {
      return Optional.of(isExported ? "plain shards" : "shards that this history has neither exported nor stored");
    }
    return Optional.of(set.getFirst().threshold() + " of "
        + set.stream().map(file -> file.holder() + (isCurrent.test(file) ? "" : " (former)")).sorted()
            .collect(Collectors.joining(", "))
        + (isExported ? ", or plain shards" : ""));
  }
}
