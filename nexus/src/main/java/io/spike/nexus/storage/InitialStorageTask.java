package io.spike.nexus.storage;

import io.spike.api.ByteSize;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.files.FileTrees;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.segment.StorageConfigured;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a new cluster its configured audit size limit. Runs from construction to {@link #close()}.
 *
 * <p>A cluster starts below the feature level that the limit needs, and then looks like an upgraded one, which must keep
 * every record. The node that initializes it therefore writes the new cluster's ID to a file first, and only that
 * cluster gets the limit, even if the node restarts in between.
 */
public final class InitialStorageTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(InitialStorageTask.class);
  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
  /** Time for another node to apply the limit, before this one reports that the setting had no effect. */
  private static final Duration NOTICE_DELAY = Duration.ofMinutes(1);

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final Path directory;
  private final Optional<StorageConfigured> settings;
  private final Caller self;
  private final RunningTask running;
  private boolean noticeDue;

  /** @param self this node's SPIFFE ID */
  public InitialStorageTask(EventStore store, LogReader reader, LogWriter writer, NexusConfig config, String self) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.directory = config.dataDirectory().resolve("bootstrap");
    this.settings = config.auditStorage().initialSizeLimit(config.dataDirectory().toFile().getTotalSpace())
        .map(limit -> new StorageConfigured(limit, !config.auditStorage().archive().isEmpty()));
    this.self = new Caller(self, "SPIKE_NEXUS_AUDIT_SIZE_LIMIT of a new cluster", "");
    this.running = PeriodicTask.of("initial-storage", INTERVAL, this::tick).onlyWhen(RunCondition.unsealed(store))
        .start();
  }

  /** Call before proposing to initialize a cluster. Each attempt has its own file, because any of them may win. */
  public void markNewCluster(byte[] clusterId) {
    if (settings.isEmpty()) {
      return;
    }
    try {
      Files.createDirectories(directory);
      FileTrees.write(marker(clusterId), new byte[0]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path marker(byte[] clusterId) {
    return directory.resolve(HexFormat.of().formatHex(clusterId));
  }

  private Duration tick() throws Exception {
    Cluster cluster = store.state().requireCluster();
    if (settings.isPresent() && cluster.clusterEpoch() == 1 && Files.exists(marker(cluster.clusterId()))) {
      if (cluster.featureLevel() < settings.get().minFeatureLevel() || cluster.isFrozen()) {
        return INTERVAL;
      }
      configure(settings.get());
    }
    FileTrees.delete(directory);
    if (settings.isEmpty() || store.log().storage().enabled()) {
      return PeriodicTask.FOREVER;
    }
    if (!noticeDue) {
      noticeDue = true;
      return NOTICE_DELAY;
    }
    LOG.info("this cluster keeps every audit record, because SPIKE_NEXUS_AUDIT_SIZE_LIMIT applies only at bootstrap;"
        + " to limit it, run 'spike audit storage set --size-limit SIZE'");
    return PeriodicTask.FOREVER;
  }

  private void configure(StorageConfigured command) throws Exception {
    Instant deadline = Instant.now().plus(WRITE_TIMEOUT);
    reader.catchUp(deadline);
    if (!store.log().storage().enabled()) {
      writer.write(UUID.randomUUID().toString(), List.of(Mutation.of("", command)), deadline,
          _ -> new LogWriter.Authorized(0, self));
      LOG.info("this new cluster {}; see 'spike audit storage'", command.sizeLimit() == 0
          ? "packs its audit records and keeps them all"
          : (command.archives() ? "archives" : "deletes") + " its oldest audit records beyond "
              + ByteSize.format(command.sizeLimit()));
    }
  }

  @Override
  public void close() {
    running.stop();
  }
}
