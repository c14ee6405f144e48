package io.spike.nexus;

import io.spike.api.wire.StandardError;
import io.spike.nexus.check.ExpiryCheck;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.metrics.ExpiryMetrics;
import io.spike.nexus.metrics.Metrics;
import io.spike.nexus.metrics.StorageMetrics;
import io.spike.nexus.metrics.TenantCountMetric;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.store.EventStore;
import java.util.ArrayList;
import java.util.List;

/** Registers the metrics, and starts the scans that compute the expensive ones. */
final class MetricsPhase {

  final List<RunningTask> scans = new ArrayList<>();
  final Metrics metrics;

  MetricsPhase(Startup startup, ListenerTls tls, StoragePhase storage, ReplicationPhase replication,
      MaintenancePhase maintenance, BackupPhase backups, ServicePhase services, ExpiryCheck expiry) {
    NexusConfig config = startup.config();
    StartedComponents components = startup.components();
    EventStore store = storage.store;
    NodeState state = replication.state;

    RunCondition isLeader = RunCondition.unsealedLeader(store, replication.raft);
    metrics = new Metrics(state, store, startup.identity(), config.dataDirectory());
    metrics.registerProblems(() -> services.clusterStatus.findProblems(replication.peers.reports()),
        config.acceptedProblems());
    metrics.registerZones(maintenance.zones::warning);
    metrics.registerDroppedLogMessages(StandardError::dropped);
    metrics.registerStorage(new StorageMetrics(state, store.log(), replication.reserve, maintenance.storageMonitor));
    metrics.registerQuorumRounds(replication.reader::quorumRounds);
    metrics.registerExpiry(new ExpiryMetrics(() -> isLeader.isMet() ? expiry.summaries() : List.of()));
    TenantCountMetric open = new TenantCountMetric("spike_incidents_open", "Number of a tenant's open incidents.",
        services.incidentMonitor::scanIncidents, isLeader);
    metrics.register(open);
    scans.add(components.addTask(open.task(20).start()));
    // This reads every secret, so it runs only where someone can scrape the result.
    if (storage.healthServer.isPresent()) {
      TenantCountMetric debt = new TenantCountMetric("spike_rotation_debt_secrets",
          "Number of a tenant's secrets in the rotation debt, as an auditor sees it.",
          services.incidentMonitor::countDebt,
          isLeader);
      metrics.register(debt);
      scans.add(components.addTask(debt.task(100).start()));
    }
    if (!config.backups().target().isEmpty()) {
      metrics.registerBackups(backups.task::health, replication.continuous::status);
    }
    tls.certificate().ifPresent(metrics::registerServerCertificate);
  }
}
