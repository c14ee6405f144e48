package io.spike.nexus.feature;

import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.wire.ValuesJson;
import io.spike.nexus.api.spike.AuditRoutes;
import io.spike.nexus.api.spike.AuditTrailRoutes;
import io.spike.nexus.api.spike.IncidentRoutes;
import io.spike.nexus.api.spike.ReportRoutes;
import io.spike.nexus.api.spike.RotationRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.call.Failure;
import io.spike.nexus.incident.IncidentServices;
import io.spike.nexus.inspect.Reports;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.DenialExplainer;
import io.spike.nexus.inspect.access.DerivedKeyGrants;
import io.spike.nexus.inspect.access.PolicySimulation;
import io.spike.nexus.inspect.access.UnusedItemReport;
import io.spike.nexus.inspect.access.WhoCanReport;
import io.spike.nexus.inspect.exposure.ExposureReports;
import io.spike.nexus.inspect.exposure.RotationHolderReport;
import io.spike.nexus.inspect.exposure.RotationPlanner;
import io.spike.nexus.inspect.exposure.UnmanagedCopyReport;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.inspect.query.ChangeReport;
import io.spike.nexus.inspect.query.LogEntryLister;
import io.spike.nexus.journal.JournalDrain;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.proof.LogProofs;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.tenant.RecordRetention;
import io.spike.store.EventStore;
import io.spike.store.index.AuditIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the services and HTTP routes for the event log, proofs, audit queries and reports. */
public final class AuditFeature {

  private static final Logger LOG = LoggerFactory.getLogger(AuditFeature.class);

  final AuditTrail trail;
  private final NodeContext node;

  public AuditFeature(NodeContext node, AuditIndex index, JournalDrain journals) {
    this.node = node;
    trail = new AuditTrail(node.store(), index, node.reader(), node.raft()::members, journals::closeCounts);
  }

  /** Makes the requests that take a tenant's keys away commit the open counts of repeated reads first. */
  public SpikeRoute<?> withOpenCounts(SpikeRoute<?> route) {
    return List.of(TenantEndpoints.SEAL_TENANT, TenantEndpoints.ERASE_TENANT)
        .contains(route.endpoint()) ? afterCommit(route) : route;
  }

  private <Q> SpikeRoute<Q> afterCommit(SpikeRoute<Q> route) {
    return new SpikeRoute<>(route.endpoint(), route.route().precededBy((call, _) -> {
      try {
        var _ = trail.commitOpenCounts(call.deadline());
      } catch (Failure | TimeoutException e) {
        // Revoking access matters more. The counts stay in the journals.
        LOG.warn("open counts of repeated reads were not committed first: {}", e.getMessage());
      }
    }));
  }

  /** See {@link IncidentServices}. The caller closes the result. */
  public IncidentServices startIncidents(AccessRules rules, AuthFeature auth, Supplier<List<String>> flushJournals,
      IntPredicate hasRoom) {
    return new IncidentServices(
        new IncidentServices.Node(node.config().node(), node.id(), node.config().roles(), node.store(), node.reader(),
            node.writer(),
            node.newMetadataReader(), node.clock(), node.checkpoints()),
        trail,
        new ExposureReports(trail, rules, node.newMetadataReader(), ValuesJson::forEachScalar), auth.history,
        auth.tokens(), rules, flushJournals, hasRoom);
  }

  public List<SpikeRoute<?>> routes(AccessRules rules, TenantFeature tenants, IncidentServices incidents) {
    EventStore store = node.store();
    LogReader reader = node.reader();
    List<SpikeRoute<?>> routes = new ArrayList<>();
    routes.addAll(
        AuditRoutes.of(new LogEntryLister(store, reader), trail, new LogProofs(store, reader, node.checkpoints())));
    routes.addAll(
        AuditTrailRoutes.of(trail, rules.callers(), incidents.debt,
            new WhoCanReport(trail, rules), new UnusedItemReport(store, trail), tenants.lifecycle,
            new RecordRetention(store, node.tenants(), reader, node.writer())));
    routes.addAll(
        ReportRoutes
            .of(new Reports(new ChangeReport(store, reader, trail),
                new DenialExplainer(trail, rules),
                new PolicySimulation(trail, rules))));
    routes.addAll(IncidentRoutes.of(incidents));
    MetadataReader metadata = node.newMetadataReader();
    DerivedKeyGrants grants = new DerivedKeyGrants(reader, rules, metadata);
    UnmanagedCopyReport copies = new UnmanagedCopyReport(store, reader, metadata, ValuesJson::forEachScalar);
    routes.addAll(RotationRoutes.of(new RotationHolderReport(trail, rules, metadata), grants, copies,
        new RotationPlanner(reader, metadata, copies, grants)));
    return routes;
  }
}
