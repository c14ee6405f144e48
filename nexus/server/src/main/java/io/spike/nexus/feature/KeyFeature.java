package io.spike.nexus.feature;

import io.spike.keeper.KeeperClient;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.api.spike.OperatorRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.api.spike.TenantKeyRoutes;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.seal.BootstrapVerifier;
import io.spike.nexus.seal.ClusterSealer;
import io.spike.nexus.seal.KeyRotations;
import io.spike.nexus.seal.RecoveryShards;
import io.spike.nexus.seal.RootKeyRestorer;
import io.spike.nexus.seal.RootRotations;
import io.spike.nexus.seal.TenantHeldKeyService;
import io.spike.nexus.seal.TenantRotations;
import io.spike.nexus.seal.UnsealLoop;
import io.spike.store.EventStore;
import java.util.ArrayList;
import java.util.List;

/** Creates the services and HTTP routes for the root key and tenant keys: bootstrap, sealing, recovery and rotation. */
public final class KeyFeature {

  private KeyFeature() {}

  public static List<SpikeRoute<?>> routes(NodeContext node, KeeperClient keepers, ShardCollector collector,
      UnsealLoop unsealing,
      RootKeyRestorer restorer, RootRotations rootRotations, TenantRotations tenantRotations,
      TenantFeature tenants) {
    EventStore store = node.store();
    LogReader reader = node.reader();
    LogWriter writer = node.writer();
    NexusConfig config = node.config();
    List<SpikeRoute<?>> routes = new ArrayList<>();
    routes.addAll(OperatorRoutes.of(new ClusterSealer(store, reader, writer, collector, node.checkpoints()),
        new RecoveryShards(store, reader, writer, restorer, config.maxShardIndex(), keepers, config.threshold()),
        new KeyRotations(store, reader, rootRotations, tenantRotations),
        new BootstrapVerifier(store, node.raft(), reader, collector, unsealing, config.threshold(), config.shares(),
            node.id())));
    routes.addAll(TenantKeyRoutes.of(new TenantHeldKeyService(store, reader, writer, restorer, tenantRotations),
        tenants.lifecycle));
    return routes;
  }
}
