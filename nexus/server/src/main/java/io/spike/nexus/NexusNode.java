package io.spike.nexus;

import io.spike.api.wire.AuditStream;
import io.spike.identity.SvidSource;
import io.spike.identity.http.MtlsServer;
import io.spike.identity.http.PlainServer;
import io.spike.nexus.api.spike.SpikeApi;
import io.spike.nexus.check.ExpiryCheck;
import io.spike.nexus.checkpoint.CheckpointTask;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.cluster.ScalingTask;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.incident.IncidentMonitor;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.journal.JournalDrain;
import io.spike.nexus.seal.ServerSurvey;
import io.spike.nexus.shipping.ContinuousBackup;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.TaskFailures;
import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftSettings;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One secret store server. It starts in phases, and closes their components in reverse order. Each phase takes the
 * earlier phases that it needs as arguments, so the compiler checks the order. Thread-safe.
 */
public final class NexusNode implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NexusNode.class);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  private final Optional<PodHalt> podHalt;
  private final StartedComponents components;
  private final StoragePhase storage;
  private final ReplicationPhase replication;
  private final JournalPhase recording;
  private final MaintenancePhase maintenance;
  private final ServicePhase services;
  private final MetricsPhase monitoring;
  private final ListenerPhase listeners;

  /**
   * Starts a node without waiting for a leader or the root key. Damaged files are repaired first, which blocks for as
   * long as other nodes are needed.
   *
   * @param identity not closed by the node
   * @param auditStream receives every completed request
   * @throws IOException naming the directory, file or address at fault; nothing is left running
   */
  public static NexusNode start(NexusConfig config, SvidSource identity, AuditStream auditStream) throws IOException {
    return start(config, identity, auditStream, FeatureLevel.NEWEST, settings -> settings, InstantSource.system());
  }

  /** For tests, in which a lower {@code maxFeatureLevel} stands for an earlier release. */
  static NexusNode start(NexusConfig config, SvidSource identity, AuditStream auditStream, int maxFeatureLevel,
      UnaryOperator<RaftSettings> adjustSettings, InstantSource clock) throws IOException {
    StartedComponents components = new StartedComponents();
    TaskFailures taskFailures = new TaskFailures(clock);
    RaftSettings settings = adjustSettings.apply(Startup.configureRaft(config, identity));
    Optional<PodHalt> podHalt = Optional.ofNullable(config.statefulSet())
        .map(_ -> new PodHalt(settings.halt(), PodHalt.SIGNAL_TIMEOUT));
    Startup startup = new Startup(config, identity, identity.current().id().toString(), auditStream, maxFeatureLevel,
        podHalt.map(settings::withHalt).orElse(settings), clock, components, taskFailures);
    try {
      return taskFailures.track(() -> new NexusNode(startup, podHalt));
    } catch (IOException | RuntimeException e) {
      components.close();
      throw e;
    }
  }

  private NexusNode(Startup startup, Optional<PodHalt> podHalt) throws IOException {
    this.podHalt = podHalt;
    components = startup.components();
    ListenerTls tls = ListenerTls.load(startup.config());
    // Raft reports the node's status to its peers, but most of what the status describes needs Raft to start.
    CompletableFuture<NodeState.Components> statusSources = new CompletableFuture<>();

    storage = new StoragePhase(startup);
    replication = new ReplicationPhase(startup, storage, statusSources);
    recording = new JournalPhase(startup, storage, replication);
    KeyPhase keys = new KeyPhase(startup, storage, replication);
    servePeerRequests(replication, recording, keys);
    maintenance = new MaintenancePhase(startup, storage, replication, recording);
    BackupPhase backups = new BackupPhase(startup, storage, replication, keys);
    services = new ServicePhase(startup, storage, replication, recording, keys, maintenance, backups);
    ExpiryCheck expiry = StatusPhase.start(startup, tls, storage, replication, recording, keys, maintenance, backups,
        services,
        statusSources);
    monitoring = new MetricsPhase(startup, tls, storage, replication, maintenance, backups, services, expiry);
    listeners = new ListenerPhase(startup, tls, storage, replication, recording, services, monitoring.metrics);
  }

  /** Until this runs, Raft responds to such requests that the node is still starting. */
  private static void servePeerRequests(ReplicationPhase replication, JournalPhase recording, KeyPhase keys) {
    replication.raft.setTaskHandler(request -> {
      if (JournalDrain.isDrainRequest(request)) {
        return recording.drain.handleDrainRequest(request);
      }
      if (ServerSurvey.isPeerRequest(request)) {
        return keys.survey.handlePeerRequest();
      }
      if (CheckpointTask.isPeerRequest(request)) {
        return keys.checkpoints.handlePeerRequest(request);
      }
      return ContinuousBackup.isPeerRequest(request)
          ? replication.continuous.handlePeerRequest(request)
          : keys.restorer.handlePeerRequest(request);
    });
  }

  /** Recomputes the periodic metrics in the background, so that a test need not wait a minute for them. */
  void wakeMetricScans() {
    monitoring.scans.forEach(RunningTask::wake);
  }

  /** For tests, so that a disposable cluster needs neither an export in its log nor a sealer. */
  void liftFirstSecretGuard() {
    replication.firstSecretGuard.lift();
  }

  /** For tests that count on the entries of an uncompacted log, which clusters of earlier releases still have. */
  void leaveAuditStorageUnchanged() {
    maintenance.initialStorage.close();
  }

  /** The bound HTTP port, also when port 0 was configured. */
  public int port() {
    return listeners.http.port();
  }

  /** The token listener, for clients without a certificate; empty if disabled. */
  public Optional<Integer> vaultPort() {
    return listeners.vaultHttp.map(MtlsServer::port);
  }

  /** The plain HTTP port; empty if disabled. */
  public Optional<Integer> healthPort() {
    return storage.healthServer.map(PlainServer::port);
  }

  public NodeState state() {
    return replication.state;
  }

  /** Completes, with the reason, if this node has no data and must be restarted to join the nodes that have. */
  CompletableFuture<String> restartRequired() {
    return replication.raft.rejoinRequired();
  }

  /**
   * Call on SIGTERM. Blocks while this node's pod is scaled away but the cluster still needs its vote; see {@link
   * ScalingTask#awaitRemoval}.
   */
  void awaitRemoval() {
    podHalt.ifPresent(PodHalt::onStopRequested);
    try {
      if (maintenance.scaling.isPresent()) {
        maintenance.scaling.get().awaitRemoval();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** For tests of this module. */
  SpikeApi spikeApi() {
    return services.spikeApi;
  }

  /** For tests of this module. */
  IncidentMonitor incidentMonitor() {
    return services.incidentMonitor;
  }

  /** For tests of this module. */
  EventStore store() {
    return storage.store;
  }

  /** For tests of this module. */
  Journal.Backlog journalBacklog() {
    return recording.journal.backlog();
  }

  /** For tests of this module. */
  RaftNode raft() {
    return replication.raft;
  }

  /** Transfers leadership, finishes requests in flight, then stops everything. Idempotent. */
  @Override
  public void close() {
    transferLeadership();
    components.close();
  }

  private void transferLeadership() {
    if (replication.raft.status().role() == io.spike.raft.model.Role.LEADER && !restartRequired().isDone()) {
      try {
        replication.raft.transferLeadership(null, TRANSFER_TIMEOUT).join();
      } catch (RuntimeException e) {
        LOG.debug("leadership transfer failed", e);
      }
    }
  }
}
