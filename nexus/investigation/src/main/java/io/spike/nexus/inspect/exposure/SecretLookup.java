package io.spike.nexus.inspect.exposure;

import io.spike.api.DerivedKey;
import io.spike.nexus.access.Principal;
import io.spike.nexus.secret.LiveCredentials;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.metadata.StoredDerivedKey;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Loads secrets and their non-secret keys for one exposure query. Not thread-safe. */
final class SecretLookup {

  private final EventStore store;
  private final MetadataReader.Snapshot metadata;
  private final ComparisonOptions options;
  private final Map<String, Set<String>> ignoredKeysByPath = new HashMap<>();
  private final Memo<Long, VersionAt> versions = new Memo<>();
  private final Memo<TenantPath, SecretState> settings = new Memo<>();

  /** A version of the secret at a full path, and the entry that wrote it. */
  record VersionAt(String path, Secret secret, long number, long sequence) {

    /** Another version of the same secret. */
    VersionAt sibling(Secret.Version version) {
      return new VersionAt(path, secret, version.number(), version.sequence());
    }
  }

  /** A derived key, with the full path and the credentials of the secret that has its rule. */
  record Derivation(String sourcePath, LiveCredentials credentials, StoredDerivedKey stored) {}

  SecretLookup(EventStore store, MetadataReader metadata, ComparisonOptions options) {
    this.store = store;
    this.metadata = metadata.latest();
    this.options = options;
  }

  /** Also finds a deleted secret. Empty while its tenant's keys are unavailable. */
  Optional<Secret> find(String path) {
    return TenantPath.find(path).flatMap(at -> tenantOf(at).flatMap(tenant -> store.secrets().find(tenant, at.path())));
  }

  /** The version that the query treats as current. */
  Optional<Secret.Version> current(Secret secret) {
    return options.asCurrent() == 0
        ? secret.live(0)
        : secret.version(options.asCurrent()).filter(Secret.Version::hasValue);
  }

  Optional<VersionAt> currentOf(String path) {
    return find(path).flatMap(
        secret -> current(secret).map(version -> new VersionAt(path, secret, version.number(), version.sequence())));
  }

  /** Whether it is the current version, or counts as such. */
  boolean isServed(VersionAt version) {
    return current(version.secret()).filter(current -> current.number() == version.number()).isPresent()
        || mayStillWork(version.path(), version.number());
  }

  /** Those of the same secret, newest first. */
  List<VersionAt> servedVersions(VersionAt any) {
    Stream<VersionAt> kept = any.secret().versions().reversed().stream().map(any::sibling);
    // Its credential can outlast a version's place in the list.
    return (any.secret().version(any.number()).isPresent() ? kept : Stream.concat(kept, Stream.of(any)))
        .filter(this::isServed).toList();
  }

  boolean hasValue(VersionAt version) {
    return store.log().hasPayload(version.sequence(), PayloadType.VALUE);
  }

  /** Whether the secret itself allows reading a version, 0 for the current one; roles and policies must allow it too. */
  boolean isReadableBy(Principal caller, String path, long version) {
    TenantPath at = TenantPath.parse(path);
    return tenantOf(at).map(tenant -> metadata.secret(tenant, at.path()))
        .filter(secret -> secret.fallbackVersionNumber() != 0 && secret.allowsReadsBy(caller))
        .flatMap(secret -> secret.version(VersionSelection.FALLBACK, version)).filter(SecretState.Version::isReadable)
        .isPresent();
  }

  /** Whether a rule's target may still accept this version's credential, so that it counts as current. */
  boolean mayStillWork(String path, long version) {
    return credentials(path).filter(credentials -> credentials.mayStillWork(version)).isPresent();
  }

  /** Empty without a rotation rule. */
  Optional<LiveCredentials> credentials(String path) {
    TenantPath at = TenantPath.parse(path);
    return settings(at).filter(secret -> secret.metadata().rotation().isPresent())
        .flatMap(secret -> secret.related().secret(at.path()).credentials());
  }

  /** The keys of a secret that other secrets' rules write or have written. */
  List<Derivation> derivationsIn(String path) {
    TenantPath at = TenantPath.parse(path);
    List<Derivation> found = new ArrayList<>();
    for (String source : settings(at).map(secret -> secret.metadata().derivedFrom()).orElse(List.of())) {
      String sourcePath = new TenantPath(at.tenant(), source).fullPath();
      credentials(sourcePath).ifPresent(credentials -> credentials.stored().derivedKeys().stream()
          .filter(stored -> stored.key().path().equals(at.path()))
          .forEach(stored -> found.add(new Derivation(sourcePath, credentials, stored))));
    }
    return found;
  }

  private Optional<SecretState> settings(TenantPath at) {
    return tenantOf(at).map(tenant -> settings.get(at, _ -> metadata.secretWithoutVersions(tenant, at.path())));
  }

  VersionAt writtenAt(long sequence) {
    VersionAt version = versions.get(sequence, this::loadVersion);
    if (tenantOf(TenantPath.parse(version.path())).isEmpty()) {
      throw keysUnavailable();
    }
    return version;
  }

  private static SealedException keysUnavailable() {
    return new SealedException("a tenant's keys became unavailable during the query; retry");
  }

  private VersionAt loadVersion(long sequence) {
    Header header = store.log().requireEntry(sequence).header();
    String path = store.history().descriptor(sequence)
        .orElseThrow(SecretLookup::keysUnavailable).path();
    return new VersionAt(new TenantPath(store.tenants().name(header.tenant()).orElseThrow(), path).fullPath(),
        store.log().secret(header.tenant(), header.stream()).orElseThrow(), header.version(), sequence);
  }

  /** The keys whose values do not count: those that the request names, and those that the secret and its tenant store. */
  Set<String> ignoredKeys(String path) {
    return ignoredKeysByPath.computeIfAbsent(path, _ -> {
      Set<String> keys = storedMarks(path);
      keys.addAll(options.ignoredKeys());
      return keys;
    });
  }

  Set<String> storedMarks(String path) {
    Set<String> keys = new HashSet<>();
    TenantPath at = TenantPath.parse(path);
    settings(at).ifPresent(secret -> {
      String root = DerivedKey.tenantRoot(path);
      secret.metadata().nonSecretKeys().stream().filter(key -> !options.disregardsMark().test(path, key))
          .forEach(keys::add);
      secret.defaults().nonSecretKeys().stream().filter(key -> !options.disregardsMark().test(root, key))
          .forEach(keys::add);
    });
    return keys;
  }

  private Optional<Integer> tenantOf(TenantPath path) {
    return store.tenants().number(path.tenant()).filter(store.keys()::isTenantLoaded);
  }
}
