package io.spike.nexus.issuer;

import com.nimbusds.jose.jwk.JWK;
import io.spike.api.Issuer;
import io.spike.api.wire.Codecs;
import io.spike.identity.Roles;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.log.LogState;
import io.spike.store.tenant.Tenant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Looks up trusted JWT issuers in this node's current state, and caches their parsed definitions and signing keys.
 * Thread-safe.
 */
public final class IssuerRegistry {

  private static final int SYSTEM = 0;

  private final EventStore store;
  private final Roles trustRoots;
  private final InstantSource clock;
  private final Map<Long, TrustedIssuer> issuersByLogEntry = new ConcurrentHashMap<>();
  /** Separate from the definitions, so that changing a role during an outage does not lose the keys. */
  private final Map<KeyLocation, RemoteKeys> remoteKeysByLocation = new ConcurrentHashMap<>();

  private final Map<Long, Inheriting> inheritingByLogEntry = new ConcurrentHashMap<>();

  /** @param revision the last entry that can have changed what the issuer inherits */
  private record Inheriting(long revision, TrustedIssuer issuer) {}

  public IssuerRegistry(EventStore store, Roles trustRoots, InstantSource clock) {
    this.store = store;
    this.trustRoots = trustRoots;
    this.clock = clock;
  }

  /**
   * Empty also if the tenant does not exist or was erased.
   *
   * @param tenant empty for the system tenant
   * @throws TenantClosedException if the tenant is sealed, so that its issuers cannot be decrypted
   */
  public Optional<TrustedIssuer> find(String tenant, String name) throws TenantClosedException {
    Optional<Integer> number = store.tenants().number(tenant);
    Tenant record = number.map(store.state().tenants()::get).orElse(null);
    if (record == null || record.state() == Tenant.State.ERASED) {
      return Optional.empty();
    }
    TenantClosedException.requireKeys(record.state());
    IssuerHead head = store.issuers().head(number.orElseThrow(), name);
    return head.exists()
        ? Optional.of(loadWithInheritedBlocks(number.orElseThrow(), head.lastSequence(), GroupDirectory.LATEST))
        : Optional.empty();
  }

  /** The issuers of a suspended tenant give tokens only to its pilots and auditors, who need them to revoke access. */
  public void requireNewTokenAllowed(Credential caller) throws TenantClosedException {
    if (caller.login() != null && Principal.of(trustRoots, caller.id()).scope().isEmpty()) {
      TenantClosedException.requireServing(store.tenants().number(caller.tenant()).map(store.state().tenants()::get)
          .map(Tenant::state).orElse(Tenant.State.ERASED));
    }
  }

  /** Whether the ID is blocked at all issuers, and as an SVID, as of the entry at {@code upTo}. */
  boolean isIdBlocked(String id, long upTo) {
    return store.idBlocks().isBlocked(id, upTo);
  }

  /** The issuer as of the entry at {@code upTo}; empty also if its tenant is sealed or erased. */
  Optional<TrustedIssuer> findReadable(String tenant, String name, long upTo) {
    return readableTenant(tenant).flatMap(number -> Optional.of(store.issuers().definitionSequence(number, name, upTo))
        .filter(sequence -> sequence != 0).map(sequence -> loadWithInheritedBlocks(number, sequence, upTo)));
  }

  /** A tenant's issuers as of the entry at {@code upTo}, sorted by name; none if it is sealed or erased. */
  List<TrustedIssuer> listReadable(String tenant, long upTo) {
    return readableTenant(tenant).stream().flatMap(number -> store.issuers().definitionSequences(number, upTo).stream()
        .map(sequence -> loadWithInheritedBlocks(number, sequence, upTo)))
        .sorted(Comparator.comparing(issuer -> issuer.definition().name())).toList();
  }

  /** The names of the tenants that have issuers and are not erased, sorted. */
  List<String> tenantsWithIssuers() {
    return store.state().tenants().values().stream().filter(tenant -> tenant.state() != Tenant.State.ERASED)
        .map(Tenant::number).filter(tenant -> !store.issuers().definitionSequences(tenant).isEmpty())
        .flatMap(tenant -> store.tenants().name(tenant).stream()).sorted().toList();
  }

  /** The number of a tenant whose keys this node has. */
  Optional<Integer> readableTenant(String name) {
    return store.tenants().number(name).filter(store.keys()::isTenantLoaded);
  }

  /** A tenant's issuers, sorted by name. */
  List<Issuer> list(int tenant) {
    return store.issuers().definitionSequences(tenant).stream().map(entry -> loadFromEntry(entry).definition())
        .sorted(Comparator.comparing(Issuer::name)).toList();
  }

  List<Issuer> systemIssuers() {
    return list(SYSTEM);
  }

  /** For an issuer with a client ID, stored or not. */
  public ProviderTrust providerTrust(Issuer issuer) {
    return ProviderTrust.of(issuer, systemIssuers(), () -> store.state().tenants().entrySet().stream()
        .anyMatch(tenant -> tenant.getValue().state() != Tenant.State.ERASED
            && mayHaveOtherProvider(tenant.getKey(), issuer)));
  }

  /** A sealed tenant counts if it has any issuer, because a stolen login could be used once it is unsealed. */
  private boolean mayHaveOtherProvider(int tenant, Issuer issuer) {
    return store.keys().isTenantLoaded(tenant)
        ? list(tenant).stream()
            .filter(other -> !(other.tenant().equals(issuer.tenant()) && other.name().equals(issuer.name())))
            .anyMatch(other -> ProviderTrust.hasOtherProvider(other, issuer))
        : !store.issuers().definitionSequences(tenant).isEmpty();
  }

  /** With the blocks that other issuers have as of the entry at {@code upTo}. */
  TrustedIssuer loadWithInheritedBlocks(int tenant, long sequence, long upTo) {
    TrustedIssuer stored = loadFromEntry(sequence);
    if (stored.definition().isAppRole()) {
      return stored;
    }
    LogState state = store.state();
    long revision = Math.min(upTo, Math.max(state.requireCluster().lastSequence(),
        Math.max(state.authorizationSequence(SYSTEM), state.authorizationSequence(tenant))));
    Inheriting cached = inheritingByLogEntry.get(sequence);
    if (cached == null || cached.revision != revision) {
      cached = new Inheriting(revision,
          new TrustedIssuer(stored, InheritedBlocks.load(store, this, tenant, stored.definition(), revision),
              state.requireCluster().featureLevel()));
      inheritingByLogEntry.put(sequence, cached);
    }
    return cached.issuer;
  }

  /** The issuer as the entry at {@code sequence} wrote it, with only its own blocks. */
  TrustedIssuer loadFromEntry(long sequence) {
    return issuersByLogEntry.computeIfAbsent(sequence, _ -> {
      StoredIssuer stored = StoredIssuer.read(store, sequence);
      Issuer issuer = stored.definition();
      return new TrustedIssuer(issuer.with(issuer.roles(), sequence), keySource(issuer), trustRoots,
          stored.predecessors());
    });
  }

  private KeySource keySource(Issuer issuer) {
    Optional<KeyLocation> location = KeyLocation.of(issuer);
    if (location.isPresent()) {
      // Looked up on each use, because only the keys in the map are refreshed.
      return new KeySource() {
        @Override
        public List<JWK> currentKeys() throws Failure {
          return remoteKeys(location.get()).currentKeys();
        }

        @Override
        public List<JWK> refetchKeys() throws Failure {
          return remoteKeys(location.get()).refetchKeys();
        }

        @Override
        public boolean isStatic() {
          return false;
        }
      };
    }
    List<JWK> keys = issuer.isAppRole() ? List.of() : PublicKeys.parseStatic(issuer.keys());
    return () -> keys;
  }

  private RemoteKeys remoteKeys(KeyLocation location) {
    return remoteKeysByLocation.computeIfAbsent(location, _ -> new RemoteKeys(location::fetch, clock));
  }

  /**
   * Forgets issuers that were replaced, deleted or sealed, and refreshes the published keys of the others. Every node
   * runs this, so that it has the keys before an outage even if it has not served a login.
   */
  public void refresh() {
    Set<Long> current = new HashSet<>();
    Set<KeyLocation> locations = new HashSet<>();
    for (int tenant : store.state().tenants().keySet()) {
      try {
        for (long entry : store.sealManager().isUnsealed() && store.keys().isTenantLoaded(tenant)
            ? store.issuers().definitionSequences(tenant)
            : List.<Long>of()) {
          KeyLocation.of(loadFromEntry(entry).definition()).ifPresent(locations::add);
          current.add(entry);
        }
      } catch (SealedException _) {
        // Sealed since the check above.
      }
    }
    remoteKeysByLocation.keySet().retainAll(locations);
    issuersByLogEntry.keySet().retainAll(current);
    inheritingByLogEntry.keySet().retainAll(current);
    try (ExecutorService fetches = Executors.newVirtualThreadPerTaskExecutor()) {
      locations.forEach(location -> fetches.execute(remoteKeys(location)::refresh));
    }
  }

  /** Issuers with the same key location count once. Never blocks. */
  public int unreachableKeySets() {
    return (int) remoteKeysByLocation.values().stream().filter(RemoteKeys::isOverdue).count();
  }

  static byte[] encode(Issuer issuer) {
    return Codecs.of(Issuer.class).encode(issuer);
  }

  static Issuer decode(byte[] json) {
    return StoredIssuer.decode(json).definition();
  }
}
