package io.spike.nexus.feature;

import io.spike.api.Issuer;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.ValuesJson;
import io.spike.identity.SvidSource;
import io.spike.nexus.api.spike.ImportReceiptRoutes;
import io.spike.nexus.api.spike.ScopeLimitRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.api.spike.TenantGrantRoutes;
import io.spike.nexus.api.spike.TenantMoveRoutes;
import io.spike.nexus.api.spike.TenantRoutes;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.move.ImportReceiptService;
import io.spike.nexus.move.ManualItems;
import io.spike.nexus.move.TenantExport;
import io.spike.nexus.move.TenantImport;
import io.spike.nexus.move.TenantRestore;
import io.spike.nexus.secret.ManagedKeyWarnings;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.nexus.tenant.ScopeLimits;
import io.spike.nexus.tenant.ScopeUsageTask;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.store.EventStore;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the services and HTTP routes for tenants: lifecycle, break-glass access, folder quotas, restore, export and
 * import.
 */
public final class TenantFeature {

  final TenantLifecycle lifecycle;
  private final NodeContext node;

  public TenantFeature(NodeContext node) {
    this.node = node;
    lifecycle = new TenantLifecycle(node.store(), node.tenants(), node.reader(), node.writer());
  }

  public List<SpikeRoute<?>> routes(SecretFeature secrets, PolicyFeature policy, AuthFeature auth, AuditFeature audit,
      OperatorGrants grants,
      ScopeUsageTask scopeUsage, SvidSource identity) {
    EventStore store = node.store();
    LogReader reader = node.reader();
    LogWriter writer = node.writer();
    List<SpikeRoute<?>> routes = new ArrayList<>();
    routes.addAll(TenantRoutes.of(lifecycle, policy.policies));
    routes.addAll(TenantGrantRoutes.of(grants));
    routes.addAll(ImportReceiptRoutes.of(new ImportReceiptService(store, node.tenants(), reader, writer)));
    routes.addAll(ScopeLimitRoutes.of(new ScopeLimits(store, node.tenants(), reader, writer, scopeUsage)));
    ManualItems manualItems = new ManualItems(store, auth.issuers(), auth.secretIds(), Codecs.of(Issuer.class)::encode);
    routes.addAll(TenantMoveRoutes.of(new TenantRestore(store, reader, writer, secrets.metadata,
        new ManagedKeyWarnings(store, secrets.metadata, ValuesJson::differingNames), node.clock()),
        new TenantExport(store, reader, node.checkpoints(), manualItems, Codecs.of(AuditHistory.class)::encode),
        new TenantImport(store, reader, writer, lifecycle, manualItems, ValuesJson::areValues,
            trustDomain -> identity.current().bundles().containsKey(trustDomain)),
        audit.trail));
    return routes;
  }
}
