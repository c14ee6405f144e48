package io.spike.nexus.secret;

import io.spike.api.AsOf;
import io.spike.api.SecretAttributes;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Looks up a secret's attributes, which may bind it to one workload's SPIFFE ID or to a validity period, for reports about
 * who can read it. Thread-safe.
 */
public final class SecretBindingLookup {

  private final EventStore store;
  private final MetadataReader metadata;

  public SecretBindingLookup(EventStore store, MetadataReader metadata) {
    this.store = store;
    this.metadata = metadata;
  }

  /** What a secret's attributes require of a read at one time. */
  public record Restrictions(SecretAttributes attributes, Instant time) {

    private static final Restrictions NONE = new Restrictions(SecretAttributes.NONE, Instant.EPOCH);
  }

  /** Those at the view's point in time; none if the tenant's keys are unavailable. {@code path} may be invalid. */
  public Restrictions find(ReadView view, @Nullable AsOf moment, String path) {
    return TenantPath.find(path)
        .flatMap(tenantPath -> store.tenants().number(tenantPath.tenant()).filter(store.keys()::isTenantLoaded)
            .map(tenant -> metadata.snapshotFor(view, moment).secretWithoutVersions(tenant, tenantPath.path())))
        .map(secret -> new Restrictions(secret.attributes(), secret.instant())).orElse(Restrictions.NONE);
  }
}
