package io.spike.nexus.storage;

import io.spike.api.text.ByteSize;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.audit.StorageSettings;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.segment.StorageConfigured;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a new cluster its configured audit size limit, and turns compaction on in any other, which deletes nothing.
 * Runs from construction to {@link #close()}.
 */
public final class InitialStorageTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(InitialStorageTask.class);
  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
  /** An upgrade can be held for days. */
  private static final Duration UPGRADE_INTERVAL = Duration.ofSeconds(2);

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final StorageConfigured settings;
  private final String self;
  private final RunningTask running;

  /** @param self this node's SPIFFE ID */
  public InitialStorageTask(EventStore store, RaftNode raft, LogReader reader, LogWriter writer, NexusConfig config,
      String self) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.settings = new StorageConfigured(
        config.auditStorage().initialSizeLimit(config.dataDirectory().toFile().getTotalSpace()),
        !config.auditStorage().archive().isEmpty());
    this.self = self;
    this.running = PeriodicTask.of("initial-storage", INTERVAL, this::tick)
        .onlyWhen(RunCondition.writableLeader(store, raft)).start();
  }

  private Duration tick() throws Exception {
    if (store.log().storage().enabled()) {
      return PeriodicTask.FOREVER;
    }
    Cluster cluster = store.state().requireCluster();
    // An upgraded or restored cluster must keep every record.
    if (cluster.clusterEpoch() == 1 && UpgradeEntry.startsAtOrAbove(store, FeatureLevel.DEFAULT_COMPACTION)) {
      applyLimit();
    } else if (cluster.featureLevel() >= FeatureLevel.DEFAULT_COMPACTION) {
      enableCompaction();
    }
    return UPGRADE_INTERVAL;
  }

  private void applyLimit() throws Exception {
    reader.catchUp(Instant.now().plus(WRITE_TIMEOUT));
    if (!store.log().storage().isLimitChosen()) {
      write(settings, "SPIKE_NEXUS_AUDIT_SIZE_LIMIT of a new cluster");
      LOG.info("this new cluster {}; see 'spike audit storage'", settings.sizeLimit() == 0
          ? "packs its audit records and keeps them all"
          : (settings.archives() ? "archives" : "deletes") + " its oldest audit records beyond "
              + ByteSize.format(settings.sizeLimit()));
    }
  }

  private void enableCompaction() throws Exception {
    try {
      write(new StorageConfigured(StorageSettings.LIMIT_NOT_CHOSEN, false), "compaction after an upgrade");
      LOG.info("this cluster now packs its audit records, and keeps them all until you run "
          + "'spike audit storage set --size-limit SIZE'");
    } catch (RefusedException e) {
      reader.catchUp(Instant.now().plus(WRITE_TIMEOUT));
      // Another node or an operator may have been first.
      if (!store.log().storage().enabled()) {
        throw e;
      }
    }
  }

  private void write(StorageConfigured command, String reason) throws Exception {
    writer.write(UUID.randomUUID().toString(), List.of(Mutation.of("", command)), Instant.now().plus(WRITE_TIMEOUT),
        _ -> new LogWriter.Authorized(0, new Caller(self, reason, "")));
  }

  @Override
  public void close() {
    running.stop();
  }
}
