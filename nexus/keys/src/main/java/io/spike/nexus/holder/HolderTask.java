package io.spike.nexus.holder;

import io.spike.api.HoldersResponse;
import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.seal.HolderShardPublisher;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.SealedException;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.StoredRecord;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the holders' files at the backup target after each change, and periodically. The leader first publishes them.
 * A rehearsal does neither. Thread-safe.
 */
public final class HolderTask {

  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
  private static final Duration MAX_CHECK_INTERVAL = Duration.ofMinutes(1);

  /** A check is repeated as soon as one of these changes. */
  private record Inputs(long revision, long lastClusterEntry, boolean isLeader) {}

  /** @param error why the target could not be read or written; empty for none */
  record Check(BackupCoverage coverage, String error, String rotationError) {}

  private record Completed(Inputs inputs, Check check, long nextNanos) {}

  private final EventStore store;
  private final RunCondition isLeader;
  private final HolderShardPublisher publisher;
  private final Supplier<Optional<BackupCatalog>> catalog;
  private final Duration checkInterval;
  private final InstantSource clock;
  private volatile @Nullable Completed last;

  public HolderTask(EventStore store, RunCondition isLeader, HolderShardPublisher publisher,
      Supplier<Optional<BackupCatalog>> catalog, Duration backupInterval, InstantSource clock) {
    this.store = store;
    this.isLeader = isLeader;
    this.publisher = publisher;
    this.catalog = catalog;
    this.checkInterval = Collections.min(List.of(backupInterval, MAX_CHECK_INTERVAL));
    this.clock = clock;
  }

  public PeriodicTask task() {
    return PeriodicTask.every("shard-holders", TICK, this::tick).onlyWhen(RunCondition.unsealed(store))
        .afterFailure(RETRY_INTERVAL);
  }

  /** Empty if no holder was ever registered, and on a sealed node. */
  public Optional<HoldersResponse> status() {
    return reportIfAvailable().filter(report -> report.revision() != 0).map(HolderReport::toResponse);
  }

  /** For the leader, whose view of the files is never behind. */
  public List<NodeProblem> problems() {
    return reportIfAvailable().map(HolderReport::problems)
        .orElse(List.of(NodeProblem.unknown("the holders of recovery shards cannot be read")));
  }

  private Optional<HolderReport> reportIfAvailable() {
    try {
      return Optional.of(report());
    } catch (SealedException | IllegalStateException _) {
      // The node is sealed, or its files are being replaced.
      return Optional.empty();
    }
  }

  boolean hasTarget() {
    return catalog.get().isPresent();
  }

  HolderReport report() {
    StoredRecord<HolderRegistration> stored = store.metadata().holders();
    Inputs inputs = inputsAt(stored.sequence());
    return new HolderReport(HolderRegistration.of(stored), stored.sequence(), store.state().requireCluster(),
        store.log().origin().isRehearsal(),
        Optional.ofNullable(last).filter(each -> each.inputs.equals(inputs)).map(Completed::check), clock.instant());
  }

  private Inputs inputsAt(long revision) {
    return new Inputs(revision, store.state().requireCluster().lastSequence(), isLeader.isMet());
  }

  private void tick() throws Exception {
    StoredRecord<HolderRegistration> stored = store.metadata().holders();
    HolderRegistration registration = HolderRegistration.of(stored);
    if (registration.setNumber() == 0 || store.log().origin().isRehearsal()) {
      return;
    }
    Inputs inputs = inputsAt(stored.sequence());
    Completed previous = last;
    if (previous == null || !previous.inputs.equals(inputs) || System.nanoTime() - previous.nextNanos >= 0) {
      Check check = run(registration, inputs.isLeader);
      Cluster cluster = store.state().requireCluster();
      boolean isSettled = check.error.isEmpty() && check.rotationError.isEmpty()
          && (check.coverage.coversCurrentKey() || !registration.canReceive(cluster.root(), cluster));
      last = new Completed(inputs, check, System.nanoTime() + (isSettled ? checkInterval : RETRY_INTERVAL).toNanos());
    }
  }

  private Check run(HolderRegistration registration, boolean leads) throws Exception {
    try {
      BackupCatalog backups = catalog.get().orElseThrow(() -> new IOException("SPIKE_NEXUS_BACKUP_TARGET is not set"));
      String rotationError = leads ? publishAndRotate(backups, registration) : "";
      return new Check(BackupCoverage.check(store, backups, registration), "", rotationError);
    } catch (IOException e) {
      return new Check(BackupCoverage.UNKNOWN, BackupTarget.describe(e), "");
    }
  }

  /** Returns why a needed rotation was refused; empty if none was. */
  private String publishAndRotate(BackupCatalog backups, HolderRegistration registration) throws Exception {
    publisher.publish(backups);
    try {
      publisher.rotateIfNeeded(registration);
      return "";
    } catch (Failure e) {
      return String.valueOf(e.message());
    }
  }
}
