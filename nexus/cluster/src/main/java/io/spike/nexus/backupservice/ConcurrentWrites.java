package io.spike.nexus.backupservice;

import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.IncrementName;
import io.spike.nexus.backup.Increments;
import io.spike.nexus.backup.MoveMarkers;
import io.spike.nexus.backup.OtherHistory;
import io.spike.store.backup.Increment;
import io.spike.store.cluster.Cluster;
import io.spike.store.log.DataChanges;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices the increments that other histories ship beside this cluster, long before their next full backup. Lists each
 * increment once. Not thread-safe.
 */
final class ConcurrentWrites {

  private static final Logger LOG = LoggerFactory.getLogger(ConcurrentWrites.class);

  private final Map<String, Progress> progressByHistory = new HashMap<>();

  private record Progress(long checkedSequence, Optional<Instant> lastWrite) {}

  /** Returns the histories with what they have shipped since {@code start}, when this cluster's history began. */
  List<OtherHistory> addTo(List<OtherHistory> others, BackupCatalog catalog, Cluster cluster, Instant start)
      throws IOException, InterruptedException {
    progressByHistory.keySet().retainAll(others.stream().map(OtherHistory::id).toList());
    List<OtherHistory> checked = new ArrayList<>();
    for (OtherHistory other : others) {
      Progress known = progressByHistory.getOrDefault(other.id(),
          new Progress(other.files().getFirst().position().sequence(), Optional.empty()));
      checked.add(new OtherHistory(other.id(), other.files(), other.mayBeOwn(),
          findLastWrite(new Increments(catalog.target(), catalog.cluster(), other.id()), known, cluster, start)));
    }
    return checked;
  }

  private Optional<Instant> findLastWrite(Increments increments, Progress known, Cluster cluster, Instant start)
      throws IOException, InterruptedException {
    Collection<IncrementName> listed = increments.listAfter(known.checkedSequence).keySet();
    List<IncrementName> concurrent = listed.stream().filter(name -> name.time().isAfter(start)).toList();
    Optional<Instant> lastWrite = known.lastWrite;
    try {
      if (!concurrent.isEmpty() && (lastWrite.isPresent() || !isFrozenForMove(increments, concurrent, cluster))) {
        lastWrite = Optional.of(concurrent.getLast().time());
      }
    } catch (IOException e) {
      // Another history's objects must not stop this cluster's backups. They count as writes until they can be read.
      LOG.warn("cannot check the increments of history {}: {}", increments.history(), BackupTarget.describe(e));
      return Optional.of(concurrent.getLast().time());
    }
    progressByHistory.put(increments.history(),
        new Progress(listed.stream().mapToLong(IncrementName::last).max().orElse(known.checkedSequence), lastWrite));
    return lastWrite;
  }

  /** In a planned move, the old cluster is meant to serve reads for a while, and ships their audit records. */
  private static boolean isFrozenForMove(Increments increments, List<IncrementName> names, Cluster cluster)
      throws IOException, InterruptedException {
    if (new MoveMarkers(increments.target(), increments.cluster(), increments.history()).claims().isEmpty()) {
      return false;
    }
    AtomicBoolean isUnchanged = new AtomicBoolean();
    increments.download(names, (name, object) -> {
      isUnchanged.set(Increment.read(name.file(), object, cluster).batches((_, _) -> Optional.empty())
          .filter(batches -> batches.stream().noneMatch(DataChanges::hasAny)).isPresent());
      return isUnchanged.get();
    });
    return isUnchanged.get();
  }
}
