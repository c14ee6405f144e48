package io.spike.nexus.secret;

import io.spike.api.SecretAttributes;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantPath;

/**
 * Looks up a secret's attributes, which may bind it to one workload's SPIFFE ID, for reports about who can read it.
 * Thread-safe.
 */
public final class SecretBindingLookup {

  private final EventStore store;
  private final MetadataReader metadata;

  public SecretBindingLookup(EventStore store, MetadataReader metadata) {
    this.store = store;
    this.metadata = metadata;
  }

  /** The current attributes, if they bear on {@code permission} and the tenant's keys are available. {@code path} may be invalid. */
  public SecretAttributes attributesOf(String path, Permission permission) {
    return attributesOf(metadata.latest(), path, permission);
  }

  /** The same at the point in time of {@code view}. */
  public SecretAttributes attributesOf(ReadView view, String path, Permission permission) {
    return attributesOf(
        view.isPast() ? metadata.asOf(store.history().asOf(view.position().sequence()), null) : metadata.latest(),
        path,
        permission);
  }

  private SecretAttributes attributesOf(MetadataReader.Snapshot snapshot, String path, Permission permission) {
    return TenantPath.find(path).filter(_ -> permission == Permission.READ)
        .flatMap(tenantPath -> store.tenants().number(tenantPath.tenant()).filter(store.keys()::isTenantLoaded)
            .map(tenant -> snapshot.secretWithoutVersions(tenant, tenantPath.path()).attributes()))
        .orElse(SecretAttributes.NONE);
  }
}
