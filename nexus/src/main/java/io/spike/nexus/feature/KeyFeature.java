package io.spike.nexus.feature;

import io.spike.keeper.ShardCollector;
import io.spike.nexus.api.spike.OperatorRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.api.spike.TenantKeyRoutes;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.Writer;
import io.spike.nexus.seal.KeyRotations;
import io.spike.nexus.seal.RecoveryShards;
import io.spike.nexus.seal.Restoration;
import io.spike.nexus.seal.RootRotations;
import io.spike.nexus.seal.Sealing;
import io.spike.nexus.seal.TenantKeyHolding;
import io.spike.nexus.seal.TenantRotations;
import io.spike.nexus.seal.UnsealLoop;
import io.spike.nexus.seal.Verification;
import io.spike.store.EventStore;
import java.util.ArrayList;
import java.util.List;

/** Creates the services and HTTP routes for the root key and tenant keys: bootstrap, sealing, recovery and rotation. */
public final class KeyFeature {

  private KeyFeature() {}

  public static List<SpikeRoute<?>> routes(NodeContext node, ShardCollector collector, UnsealLoop unsealing,
      Restoration restoration, RootRotations rootRotations, TenantRotations tenantRotations, TenantFeature tenants) {
    EventStore store = node.store();
    Reader reader = node.reader();
    Writer writer = node.writer();
    NexusConfig config = node.config();
    List<SpikeRoute<?>> routes = new ArrayList<>();
    routes.addAll(OperatorRoutes.of(new Sealing(store, reader, writer, collector),
        new RecoveryShards(store, reader, writer, restoration, config.maxShardIndex()),
        new KeyRotations(store, reader, rootRotations, tenantRotations),
        new Verification(store, node.raft(), reader, collector, unsealing, config.threshold(), config.shares(),
            node.id())));
    routes.addAll(TenantKeyRoutes.of(new TenantKeyHolding(store, reader, writer, restoration, tenantRotations),
        tenants.lifecycle));
    return routes;
  }
}
