package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.entry.Entry;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells which keys are from before the latest recovery from a compromise, and must therefore be replaced. Thread-safe;
 * the instance methods throw while the store is sealed.
 */
public final class CompromisedKeys {

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;
  private final Set<Integer> awaited = Collections.synchronizedSet(new LinkedHashSet<>());
  private volatile @Nullable Cache cache;

  /**
   * The entry that started a recovery.
   *
   * @param rootEpoch the first root epoch that is not compromised
   */
  public record Recovery(int rootEpoch, long sequence, Instant time) {}

  /** @param newCipherEpochs by tenant, a cipher epoch that is known to be later than the recovery */
  private record Cache(Recovery recovery, Map<Integer, Integer> newCipherEpochs) {}

  CompromisedKeys(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** Like {@link #latestRecovery()}, for a log that does not change meanwhile. Needs no key. */
  public static Optional<Recovery> latestRecoveryOf(LogStore log) {
    return WrappedKeyRows.newestTokenKey(log).flatMap(key -> find(log, key.keyEpoch()));
  }

  private static Optional<Recovery> find(LogStore log, int rootEpoch) {
    return RootRotation.epochsOf(log).stream().filter(epoch -> epoch.number() == rootEpoch).findFirst()
        .map(epoch -> new Recovery(rootEpoch, epoch.startSequence(),
            Instant.ofEpochSecond(0, log.requireEntry(epoch.startSequence()).header().logTime())));
  }

  /** The version of the key that authenticates tokens; 0 before the first recovery. */
  public int tokenKeyVersion() {
    return unsealed.get().keys().tokenKeyVersion();
  }

  public Optional<Recovery> latestRecovery() {
    return current().map(Cache::recovery);
  }

  private Optional<Cache> current() {
    int version = tokenKeyVersion();
    Cache known = cache;
    if (version == 0 || (known != null && known.recovery.rootEpoch == version)) {
      return Optional.ofNullable(known);
    }
    // A key is loaded just before its entry is published, so the entry may not be found yet.
    Optional<Cache> found = find(log, version).map(recovery -> new Cache(recovery, new ConcurrentHashMap<>()));
    found.ifPresent(next -> cache = next);
    return found.or(() -> Optional.ofNullable(known));
  }

  /** Whether the store holds the new root key under a compromised one in this state. */
  public boolean isRootKeyBeingReplaced(Cluster cluster) {
    return cluster.rotation() != null && tokenKeyVersion() >= cluster.rootEpoch();
  }

  /** The tenants that still encrypt with a compromised key, by number. */
  public List<Tenant> tenants() {
    return current().isEmpty()
        ? List.of()
        : log.state().tenants().values().stream()
            .filter(tenant -> includesTenantKey(tenant) || includesCipherKey(tenant))
            .sorted(Comparator.comparingInt(Tenant::number)).toList();
  }

  /** Notes that a request to this node waits for a tenant's new keys. */
  public void addAwaited(int tenant) {
    awaited.add(tenant);
  }

  /** Returns and forgets the tenants that requests have waited for, the earliest first. */
  public List<Integer> takeAwaited() {
    synchronized (awaited) {
      List<Integer> tenants = List.copyOf(awaited);
      awaited.clear();
      return tenants;
    }
  }

  public boolean includesTenantKey(Tenant tenant) {
    return latestRecovery()
        .filter(recovery -> predates(tenant, recovery) && tenant.rotationSequence() < recovery.sequence)
        .isPresent();
  }

  public boolean includesCipherKey(Tenant tenant) {
    return current().filter(known -> predates(tenant, known.recovery) && !hasNewCipherKey(tenant, known)).isPresent();
  }

  private static boolean predates(Tenant tenant, Recovery recovery) {
    return tenant.firstSequence() < recovery.sequence && tenant.state() != Tenant.State.ERASED;
  }

  private boolean hasNewCipherKey(Tenant tenant, Cache known) {
    if (tenant.cipherEpoch() >= known.newCipherEpochs.getOrDefault(tenant.number(), Integer.MAX_VALUE)) {
      return true;
    }
    for (long sequence = tenant.lastSequence(); sequence > known.recovery.sequence;) {
      Entry entry = log.requireEntry(sequence);
      if (entry.event() instanceof TenantEvent.CipherKeyRotated rotated) {
        known.newCipherEpochs.put(tenant.number(), rotated.epoch());
        return true;
      }
      sequence = entry.header().previousSequence();
    }
    return false;
  }
}
