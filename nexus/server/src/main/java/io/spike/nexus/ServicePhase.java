package io.spike.nexus;

import io.spike.identity.SvidSource;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.TimedPolicyLookup;
import io.spike.nexus.api.spike.AuditStorageRoutes;
import io.spike.nexus.api.spike.BackupRoutes;
import io.spike.nexus.api.spike.ClusterRoutes;
import io.spike.nexus.api.spike.HolderRoutes;
import io.spike.nexus.api.spike.MoveRoutes;
import io.spike.nexus.api.spike.RekeyRoutes;
import io.spike.nexus.api.spike.SpikeApi;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.api.spike.UpgradeRoutes;
import io.spike.nexus.api.vault.VaultKvApi;
import io.spike.nexus.backupservice.BackupDeletion;
import io.spike.nexus.backupservice.BackupRequests;
import io.spike.nexus.checkpoint.CheckpointWaiter;
import io.spike.nexus.cluster.ClusterStatusCollector;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.compromise.CompromiseRecovery;
import io.spike.nexus.compromise.RecoveryProgress;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.feature.AuditFeature;
import io.spike.nexus.feature.AuthFeature;
import io.spike.nexus.feature.CipherFeature;
import io.spike.nexus.feature.KeyFeature;
import io.spike.nexus.feature.NodeContext;
import io.spike.nexus.feature.PolicyFeature;
import io.spike.nexus.feature.SecretFeature;
import io.spike.nexus.feature.TenantFeature;
import io.spike.nexus.freeze.MoveCancellation;
import io.spike.nexus.freeze.MoveStart;
import io.spike.nexus.holder.Holders;
import io.spike.nexus.incident.IncidentMonitor;
import io.spike.nexus.incident.IncidentServices;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.mount.MountResolver;
import io.spike.nexus.policy.TrustedDomains;
import io.spike.nexus.seal.KeeperCountChange;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.nexus.secret.UnfinishedRotations;
import io.spike.nexus.storage.AuditStorage;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.nexus.tenant.Tenants;
import io.spike.nexus.upgrade.UpgradeChecks;
import io.spike.nexus.upgrade.Upgrades;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the services, and the APIs that route requests to them. */
final class ServicePhase {

  final ClusterStatusCollector clusterStatus;
  final Upgrades upgrades;
  final Authorizer authorizer;
  final SecretFeature secrets;
  final AuthFeature auth;
  final TrustedDomains domains;
  final IncidentMonitor incidentMonitor;
  final SpikeApi spikeApi;
  final VaultKvApi vault;

  ServicePhase(Startup startup, StoragePhase storage, ReplicationPhase replication, JournalPhase recording,
      KeyPhase keys, MaintenancePhase maintenance, BackupPhase backups) throws IOException {
    NexusConfig config = startup.config();
    SvidSource identity = startup.identity();
    InstantSource clock = startup.clock();
    StartedComponents components = startup.components();
    EventStore store = storage.store;
    RaftNode raft = replication.raft;
    LogReader reader = replication.reader;
    LogWriter writer = replication.writer;
    NodeState state = replication.state;

    OperatorGrants grants = new OperatorGrants(store, reader, writer, clock);
    authorizer = new Authorizer(config.roles(), policies(config, store, raft), grants,
        store.idBlocks()::isKnownToBeBlocked);
    NodeContext node = new NodeContext(config, startup.id(), store, raft, reader, writer, clock,
        new Tenants(store, reader, writer, config.autoCreateTenants()), new CheckpointWaiter(store, keys.checkpoints));
    AuditFeature auditing = new AuditFeature(node, storage.index, recording.drain);
    secrets = new SecretFeature(node, auditing);
    auth = new AuthFeature(node, identity);
    UpgradeChecks upgradeChecks = new UpgradeChecks(store, reader, raft, auth.issuers(), storage.index);
    upgrades = new Upgrades(store, raft, reader, writer, upgradeChecks);
    components.addTask(upgrades.startAutomaticFinalization(startup.id()));
    clusterStatus = new ClusterStatusCollector(state, raft, keys.keepers,
        replication.comparisons::describeDivergence,
        backups.task::status, store.log(), upgrades::localStatus, replication.continuous::status,
        backups.holders::status, config.acceptedProblems());
    domains = new TrustedDomains(() -> identity.current().bundles().keySet(), auth.callers());
    AccessRules accessRules = new AccessRules(store, authorizer, auth.callers(),
        new SecretBindingLookup(store, node.newMetadataReader()));
    PolicyFeature policies = new PolicyFeature(node, auditing, accessRules, domains);
    TenantFeature tenants = new TenantFeature(node);
    components.addTask(auth.startKeyRefresh());
    IncidentServices incidents = components
        .add(auditing.startIncidents(accessRules, auth, recording.drain::flushAll,
            replication.admission::hasRoomForNodeWrites));
    incidentMonitor = incidents.monitor;
    spikeApi = new SpikeApi(Stream.of(secrets.routes(), policies.routes(incidents), auth.routes(incidents),
        CipherFeature.routes(node, keys.tenantRotations),
        auditing.routes(accessRules, tenants, incidents),
        tenants.routes(secrets, policies, auth, auditing, grants, maintenance.scopeUsage, identity),
        KeyFeature.routes(node, keys.keepers, keys.collector, keys.unsealing, keys.restorer, keys.rotations,
            keys.tenantRotations, tenants),
        RekeyRoutes.of(new KeeperCountChange(store, reader, keys.survey, keys.rotations),
            new CompromiseRecovery(store, reader, keys.survey, keys.rotations,
                new RecoveryProgress(store, backups.task))),
        UpgradeRoutes.of(upgrades, upgradeChecks),
        AuditStorageRoutes
            .of(new AuditStorage(store.log(), reader, writer, storage.archive, maintenance.storageMonitor)),
        HolderRoutes.of(new Holders(store, reader, writer, backups.holders, clock)),
        ClusterRoutes.of(state, clusterStatus, maintenance.membership),
        MoveRoutes.of(new MoveStart(store, reader, writer, replication.continuous, recording.drain,
            new UnfinishedRotations(store, node.newMetadataReader()), config.backups().target()),
            new MoveCancellation(store, reader, writer, backups.task::catalog)),
        BackupRoutes.of(new BackupRequests(store, raft, reader, backups.spool),
            new BackupDeletion(store, reader, backups.task)))
        .flatMap(List::stream).<SpikeRoute<?>>map(auditing::withOpenCounts).toList());
    vault = new VaultKvApi(state, secrets.service(), auth.tokens(), auth.accessors(), auth.svids(), auth.logins(),
        auth.loopbackLogins(),
        auth.issuers(), auth.secretIds(), auth.chain(), new MountResolver(store, reader), CipherFeature.transit(node),
        spikeApi.topLevelPathSegments());
  }

  /**
   * In lite mode, which serves just the cipher API, only roles decide, as in Go SPIKE, which has no policies in that
   * mode.
   */
  private static Authorizer.PolicyLookup policies(NexusConfig config, EventStore store, RaftNode raft) {
    return config.isLite()
        ? (_, _, _) -> Optional.empty()
        : new TimedPolicyLookup(store.policies()::findAllowingPolicy, raft::knowsClusterTime);
  }
}
