package io.spike.nexus;

import io.spike.identity.http.ListenAddress;
import io.spike.identity.http.PlainServer;
import io.spike.nexus.admission.TenantGrowth;
import io.spike.nexus.api.probe.ProbeHandler;
import io.spike.nexus.backup.AuditArchives;
import io.spike.nexus.backupservice.BackupSpool;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.inspect.access.AllowingPolicyFinder;
import io.spike.nexus.shipping.BatchBuffer;
import io.spike.raft.RaftNode;
import io.spike.raft.Recovery;
import io.spike.store.EventStore;
import io.spike.store.history.SegmentArchive;
import io.spike.store.index.AuditIndex;
import java.io.IOException;
import java.util.Optional;

/** Opens the store, after repairing it if it is damaged. No entry is applied yet. */
final class StoragePhase {

  final ProbeHandler probes;
  final Optional<PlainServer> healthServer;
  final EventStore store;
  final Optional<SegmentArchive> archive;
  final AuditIndex index;
  final TenantGrowth growth;
  final BatchBuffer unshipped;

  StoragePhase(Startup startup) throws IOException {
    NexusConfig config = startup.config();
    StartedComponents components = startup.components();

    requireFreePorts(config);
    RaftNode.checkDirectoryOwner(startup.raftSettings());
    // Recovery can take long, and a liveness probe must not kill the node meanwhile.
    probes = new ProbeHandler();
    healthServer = config.healthBind() == null
        ? Optional.empty()
        : Optional.of(components.add(PlainServer.start("nexus-health", config.healthBind(), probes)));
    BackupSpool.clear(startup.directory("backup"));
    store = components.add(
        new Recovery(startup.raftSettings(), startup.identity(), config.roles()::isNexus, config.statefulSet() != null)
            .open(new StoreFiles(startup.directory("store"), startup.maxFeatureLevel())));
    store.log().onDamage(damage -> RaftNode.haltOnStoreDamage(startup.raftSettings(), damage));
    requireFreePorts(config);
    archive = AuditArchives.open(config.auditStorage().archive(), config.backups());
    archive.ifPresent(store.auditLog()::useArchive);
    index = components
        .add(store.auditIndex(startup.directory("audit"), AllowingPolicyFinder.policyOwners(store)));

    growth = TenantGrowth.track(store.log());
    unshipped = BatchBuffer.attach(store.log(), config.backups());
  }

  /** Checked before Raft starts: a member that joins and then exits could cost the other nodes their leader. */
  private static void requireFreePorts(NexusConfig config) throws IOException {
    ListenAddress.refuseTaken(config.bind());
    if (config.logins().vaultBind() != null) {
      ListenAddress.refuseTaken(config.logins().vaultBind());
    }
  }
}
