package io.spike.nexus.feature;

import io.spike.api.wire.ValuesJson;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.api.spike.AuditRoutes;
import io.spike.nexus.api.spike.AuditTrailRoutes;
import io.spike.nexus.api.spike.ReportRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.inspect.AuditTrail;
import io.spike.nexus.inspect.Differences;
import io.spike.nexus.inspect.Entries;
import io.spike.nexus.inspect.Reasons;
import io.spike.nexus.inspect.Reports;
import io.spike.nexus.inspect.SecretUses;
import io.spike.nexus.inspect.Simulation;
import io.spike.nexus.inspect.Unused;
import io.spike.nexus.log.Reader;
import io.spike.nexus.proof.LogProofs;
import io.spike.nexus.secret.Bindings;
import io.spike.nexus.tenant.RecordRetention;
import io.spike.store.EventStore;
import io.spike.store.index.AuditIndex;
import java.util.ArrayList;
import java.util.List;

/** Creates the services and HTTP routes for the event log, proofs, audit queries and reports. */
public final class AuditFeature {

  final AuditTrail trail;
  private final NodeContext node;

  public AuditFeature(NodeContext node, AuditIndex index) {
    this.node = node;
    trail = new AuditTrail(node.store(), index, node.reader(), node.raft()::members);
  }

  public List<SpikeRoute<?>> routes(Authorizer authorizer, TenantFeature tenants) {
    EventStore store = node.store();
    Reader reader = node.reader();
    Bindings bindings = new Bindings(store, node.newMetadataReader());
    List<SpikeRoute<?>> routes = new ArrayList<>();
    routes.addAll(AuditRoutes.of(new Entries(store, reader), new LogProofs(store, reader)));
    routes.addAll(
        AuditTrailRoutes.of(trail, new SecretUses(store, trail, authorizer, bindings, ValuesJson::forEachScalar),
            new Unused(store, trail), tenants.lifecycle,
            new RecordRetention(store, node.tenants(), reader, node.writer())));
    routes.addAll(
        ReportRoutes.of(new Reports(new Differences(store, reader), new Reasons(store, trail, authorizer, bindings),
            new Simulation(store, trail, authorizer, bindings))));
    return routes;
  }
}
