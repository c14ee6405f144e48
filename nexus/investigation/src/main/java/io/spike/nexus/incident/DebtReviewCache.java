package io.spike.nexus.incident;

import io.spike.api.IncidentItem;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.inspect.exposure.ValueDependencies;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.log.LogPosition;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what a viewer's last rotation debt found in each incident. It holds paths and references, and no values or
 * fingerprints. Thread-safe.
 */
final class DebtReviewCache {
  private static final int MAX_VIEWS = 64;

  /**
   * Whose scans have the same results.
   *
   * @param identity empty for an administrator, whose authority does not depend on policies
   */
  record View(String pathPrefix, String tokenTenant, List<String> identity, IncidentScan.Depth depth) {
    static View of(Principal viewer, IncidentScan.Depth depth) {
      return new View(viewer.scope().map(Scope::pathPrefix).orElse(""), viewer.credential().tenant(),
          viewer.isAdministrator()
              ? List.of()
              : Stream.concat(Stream.of(viewer.toString(), viewer.login()), viewer.grantees().stream()).toList(),
          depth);
    }
  }

  /** It can change without a log entry. */
  enum TenantAccess {
    NO_KEYS, CLOSED, CLOSED_BUT_READABLE, OPEN
  }

  /**
   * @param head the incident's last entry
   * @param open null if it was closed
   */
  record Reviewed(long head, Set<Kind> kinds, ValueDependencies dependencies, DebtReview review, @Nullable Open open) {}

  /** @param accessStates by ID, the states of the items that do not depend on values */
  record Open(Instant scannedAt, Map<Long, IncidentItem.State> accessStates) {}

  /** @param position no later than what the scans read */
  record Snapshot(LogPosition position, Map<Integer, TenantAccess> tenants, Map<IncidentId, Reviewed> incidents) {}

  private final EventStore store;
  private final SequencedMap<View, SoftReference<Snapshot>> snapshots = new LinkedHashMap<>();

  DebtReviewCache(EventStore store) {
    this.store = store;
  }

  synchronized Optional<Snapshot> get(View view) {
    return Optional.ofNullable(snapshots.get(view)).map(SoftReference::get);
  }

  synchronized void put(View view, Snapshot snapshot) {
    snapshots.putLast(view, new SoftReference<>(snapshot));
    if (snapshots.size() > MAX_VIEWS) {
      snapshots.pollFirstEntry();
    }
  }

  /** Drops what was read with keys that this node no longer has. */
  synchronized void expire() {
    snapshots.values().removeIf(each -> !hasKeysOf(each.get()));
  }

  private boolean hasKeysOf(@Nullable Snapshot snapshot) {
    try {
      return snapshot != null && store.sealManager().isUnsealed() && snapshot.tenants.entrySet().stream()
          .allMatch(
              tenant -> tenant.getValue() == TenantAccess.NO_KEYS || store.keys().isTenantLoaded(tenant.getKey()));
    } catch (SealedException _) {
      return false;
    }
  }
}
