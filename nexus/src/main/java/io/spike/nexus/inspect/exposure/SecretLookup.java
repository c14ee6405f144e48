package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUsesRequest;
import io.spike.nexus.secret.MetadataReader;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Header;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Loads secrets and their non-secret keys for one exposure query. Not thread-safe. */
final class SecretLookup {

  private final EventStore store;
  private final MetadataReader.Snapshot metadata;
  private final SecretUsesRequest request;

  /** A version of the secret at a full path, and the entry that wrote it. */
  record VersionAt(String path, Secret secret, long number, long sequence) {}

  SecretLookup(EventStore store, MetadataReader metadata, SecretUsesRequest request) {
    this.store = store;
    this.metadata = metadata.latest();
    this.request = request;
  }

  /** Also finds a deleted secret. Empty while its tenant's keys are unavailable. */
  Optional<Secret> find(String path) {
    return TenantPath.find(path).flatMap(at -> tenantOf(at).flatMap(tenant -> store.secrets().find(tenant, at.path())));
  }

  /** The version that the query treats as current. */
  Optional<Secret.Version> current(Secret secret) {
    return request.asCurrent() == 0
        ? secret.live(0)
        : secret.version(request.asCurrent()).filter(Secret.Version::hasValue);
  }

  /** Whether a rotation has replaced this version but left its credential working, so that it counts as current. */
  boolean mayStillWork(String path, long version) {
    return rotation(path).filter(rotation -> rotation.mayStillWork(version)).isPresent();
  }

  Optional<StoredRotation> rotation(String path) {
    TenantPath at = TenantPath.parse(path);
    return tenantOf(at).flatMap(tenant -> metadata.secretWithoutVersions(tenant, at.path()).metadata().rotation());
  }

  VersionAt writtenAt(long sequence) {
    Header header = store.log().requireEntry(sequence).header();
    String path = store.history().descriptor(sequence)
        .orElseThrow(() -> new SealedException("a tenant's keys became unavailable during the query; retry")).path();
    return new VersionAt(new TenantPath(store.tenants().name(header.tenant()).orElseThrow(), path).fullPath(),
        store.log().secret(header.tenant(), header.stream()).orElseThrow(), header.version(), sequence);
  }

  /** The keys whose values do not count: those that the request names, and those that the secret stores. */
  Set<String> ignoredKeys(String path) {
    Set<String> keys = new HashSet<>(request.ignoreKeys());
    if (!request.allKeys()) {
      TenantPath at = TenantPath.parse(path);
      tenantOf(at)
          .ifPresent(
              tenant -> keys.addAll(metadata.secretWithoutVersions(tenant, at.path()).metadata().nonSecretKeys()));
    }
    return keys;
  }

  private Optional<Integer> tenantOf(TenantPath path) {
    return store.tenants().number(path.tenant()).filter(store.keys()::isTenantLoaded);
  }
}
