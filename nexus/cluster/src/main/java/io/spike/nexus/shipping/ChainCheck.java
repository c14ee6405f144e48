package io.spike.nexus.shipping;

import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.IncrementName;
import io.spike.nexus.backup.Increments;
import io.spike.store.backup.Increment;
import io.spike.store.files.DamagedException;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds how far the newest verified backup and the increments after it reach. It reads each increment back once, and
 * again if the listing shows a change. Runs on the leader. Not thread-safe.
 */
final class ChainCheck {

  private static final Logger LOG = LoggerFactory.getLogger(ChainCheck.class);
  private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);
  /** A request lists 1,000 objects, so this allows six requests a minute. */
  private static final Duration INTERVAL_PER_OBJECT = Duration.ofMillis(10);
  private static final Duration REPAIR_POLL_INTERVAL = Duration.ofSeconds(3);

  private static final int MAX_FAILED_READS = 3;

  private final LogStore log;
  private final ChainProgress progress;
  private final LongSupplier leadingTerm;
  private final Duration backupInterval;
  private final Map<IncrementName, String> verifiedTags = new HashMap<>();
  private Optional<BackupName> base = Optional.empty();
  private int failedReads;
  private long checkedTerm;
  private long nextCheckNanos = System.nanoTime();
  private long nextPollNanos = System.nanoTime();

  /** @param leadingTerm this node's Raft term while it leads, and otherwise 0 */
  ChainCheck(LogStore log, ChainProgress progress, LongSupplier leadingTerm, Duration backupInterval) {
    this.log = log;
    this.progress = progress;
    this.leadingTerm = leadingTerm;
    this.backupInterval = backupInterval;
  }

  void runIfDue(BackupCatalog catalog) throws InterruptedException {
    long term = leadingTerm.getAsLong();
    ChainState state = progress.state();
    long now = System.nanoTime();
    boolean isDue = term != checkedTerm || now - nextCheckNanos >= 0 || !state.checkError().isEmpty()
        || (state.gap().isEmpty() && state.chained() < state.uploaded());
    if (now - nextPollNanos < 0 || (!isDue && state.gap().isEmpty())) {
      return;
    }
    nextPollNanos = now + REPAIR_POLL_INTERVAL.toNanos();
    try {
      Optional<BackupName> newest = catalog.list().verified().stream()
          .filter(backup -> backup.position().sequence() <= log.state().sequence()).findFirst();
      if (isDue || !newest.equals(base)) {
        check(catalog, newest, term);
      }
    } catch (IOException e) {
      progress.setCheckError(BackupTarget.describe(e));
    }
  }

  void check(BackupCatalog catalog, Optional<BackupName> newest, long term)
      throws IOException, InterruptedException {
    long start = newest.map(backup -> backup.position().sequence()).orElse(0L);
    long uploaded = progress.state().uploaded();
    NavigableMap<IncrementName, String> listed = catalog.increments().listAfter(start);
    listed.keySet().removeIf(name -> name.last() > log.state().sequence());
    if (uploaded == ChainState.UNKNOWN) {
      // Uploads resume while the objects are read. A wrong name only causes a gap.
      progress.skipTo(listed.keySet().stream().mapToLong(IncrementName::last).max().orElse(start));
    }
    String file = newest.map(BackupName::file).orElse("");
    long reached = 0;
    String gap = "waiting for a verified full backup";
    // A backup by 0.2.0 starts no chain.
    boolean isNamed = newest.filter(backup -> backup.history().equals(catalog.history())).isPresent();
    if (isNamed && !catalog.isUnchanged(newest.orElseThrow())) {
      gap += ", because " + file + " has changed at the target";
    } else if (isNamed) {
      List<String> damaged = readBack(catalog.increments(), listed);
      reached = IncrementName.reach(start, listed.keySet().stream().filter(verifiedTags::containsKey).toList());
      gap += damaged.isEmpty()
          ? ", because the target lacks entry " + (reached + 1)
          : ", because of " + damaged.getFirst();
    }
    if (leadingTerm.getAsLong() == term && !progress.onChecked(uploaded, file, start, reached, gap)
        && newest.isPresent()) {
      LOG.warn("continuous backup is {}", gap);
    }
    base = newest;
    checkedTerm = term;
    nextCheckNanos = System.nanoTime() + Math.min(backupInterval.toNanos(),
        Math.max(MIN_INTERVAL.toNanos(), INTERVAL_PER_OBJECT.toNanos() * listed.size()));
  }

  /** Returns one clause for each damaged object. */
  private List<String> readBack(Increments increments, Map<IncrementName, String> listed)
      throws IOException, InterruptedException {
    List<String> damaged = new ArrayList<>();
    verifiedTags.entrySet().removeIf(each -> !each.getValue().equals(listed.get(each.getKey())));
    try {
      increments.download(listed.keySet().stream().filter(name -> !verifiedTags.containsKey(name)).toList(),
          (name, object) -> {
            try {
              Increment.read(name.file(), object, log.state().requireCluster());
              verifiedTags.put(name, Objects.requireNonNull(listed.get(name)));
            } catch (DamagedException e) {
              damaged.add(name.file() + ": " + e.getMessage());
            }
            return true;
          });
    } catch (IOException e) {
      // After a listing that succeeded each time, it is no outage.
      if (++failedReads < MAX_FAILED_READS) {
        throw e;
      }
      damaged.add("an unreadable increment: " + BackupTarget.describe(e));
    }
    failedReads = 0;
    return damaged;
  }
}
