package io.spike.nexus.backup;

import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.backup.Increment;
import io.spike.store.entry.EntryKind;
import io.spike.store.log.BatchContent;
import io.spike.store.proto.AppliedBatch;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a frozen cluster has not accepted writes again since its log was copied. It keeps shipping audit records,
 * and a forced cancellation may have left no marker.
 */
public record FreezeCheck(Increments increments, Backup copy) {

  /** A clause about the first later object that ends the freeze, or may hide its end. */
  public Optional<String> findEnd() throws IOException, InterruptedException {
    long checked = copy.position().sequence();
    // After an outage of the target, a full backup can take the place of increments.
    BackupName newest = increments.target().list(increments.cluster()).stream()
        .flatMap(file -> BackupName.parse(file).stream())
        .filter(name -> name.isBackup() && name.history().equals(increments.history())).min(BackupName.NEWEST_FIRST)
        .orElse(null);
    if (newest != null && newest.position().sequence() > checked) {
      try (InputStream in = new BufferedInputStream(increments.target().get(newest.file()))) {
        if (BackupFile.read(in, (_, _) -> {}).cluster().frozenSequence() != copy.cluster().frozenSequence()) {
          return Optional.of(newest.file() + " shows that the move was canceled or restarted");
        }
      }
      checked = newest.position().sequence();
    }
    return findEndAfter(checked);
  }

  private Optional<String> findEndAfter(long sequence) throws IOException, InterruptedException {
    List<IncrementName> later = List.copyOf(increments.listAfter(sequence).keySet());
    long reach = IncrementName.reach(sequence, later);
    if (later.stream().anyMatch(name -> name.last() > reach)) {
      return Optional.of("the target lacks entry " + (reach + 1) + ", so the move may have been canceled");
    }
    List<String> found = new ArrayList<>();
    increments.download(later, (name, object) -> {
      // Only a root key rotation encrypts an increment, and a frozen cluster starts none.
      Optional<List<AppliedBatch>> batches = Increment.read(name.file(), object, copy.cluster())
          .batches((_, _) -> Optional.empty());
      if (batches.isEmpty() || batches.get().stream()
          .anyMatch(batch -> batch.getLast() > sequence && BatchContent.contains(batch, EntryKind.UNFROZEN))) {
        found.add(name.file() + " shows that the move was canceled");
      }
      return found.isEmpty();
    });
    return found.stream().findFirst();
  }
}
