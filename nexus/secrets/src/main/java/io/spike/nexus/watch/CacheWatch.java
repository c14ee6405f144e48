package io.spike.nexus.watch;

import io.spike.api.CacheWatchLine;
import io.spike.api.Change;
import io.spike.api.Position;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogState;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;

/**
 * Watches the secrets in one client's cache, and reports each that a read might no longer return. It asks the authorizer
 * about the current state instead of interpreting events, so it also notices access that ends without an entry, such as an
 * expired break-glass period. It gives no reason, so a caller cannot tell a missing secret from a forbidden one. Not
 * thread-safe, except for {@link #close}.
 */
public final class CacheWatch implements AutoCloseable {

  /** @param readAt the sequence as of which the client has the secret */
  private record Watched(int tenant, long readAt) {}

  private final Watches watches;
  private final EventStore store;
  private final DecryptedChangeCache changes;
  private final Call call;
  private final String id;
  private final long intervalNanos;
  private final long startNanos = System.nanoTime();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Map<String, Watched> watched = new HashMap<>();
  private final List<String> outdated = new ArrayList<>();
  private final Map<String, Long> expiresMillis = new HashMap<>();
  private final PolicyEnds ends;
  private long cursor;
  private long lastPermissionChange;
  /** The grantees with which the watched secrets were last authorized. */
  private List<String> grantees = List.of();
  /** When the last successful quorum round began, since the start. */
  private long confirmedNanos;
  private long untilPolicyEnd = Long.MAX_VALUE;
  private boolean isFirstLine = true;

  CacheWatch(Watches watches, EventStore store, DecryptedChangeCache changes, Call call, String id, Duration interval) {
    this.watches = watches;
    this.store = store;
    this.changes = changes;
    this.call = call;
    this.id = id;
    this.ends = new PolicyEnds(store);
    this.intervalNanos = interval.toNanos();
  }

  /** Compares the client's secrets with {@code state}, which a quorum has confirmed since the request arrived. */
  void load(Map<String, Position> secrets, LogState state, MetadataReader metadata) {
    cursor = state.sequence();
    lastPermissionChange = state.lastPermissionChange();
    grantees = call.principal().grantees();
    MetadataReader.Snapshot snapshot = metadata.latest();
    secrets.forEach((path, position) -> {
      if (!load(path, position, state, snapshot)) {
        outdated.add(path);
      }
    });
    if (!store.sealManager().isUnsealed()) {
      throw new SealedException("the store is sealed");
    }
  }

  private boolean load(String path, Position position, LogState state, MetadataReader.Snapshot snapshot) {
    TenantPath name = TenantPath.parse(path);
    Optional<Integer> tenant = store.tenants().number(name.tenant());
    if (tenant.isEmpty() || !mayRead(path, tenant.get(), state)) {
      return false;
    }
    SecretState secret;
    try {
      secret = snapshot.secret(tenant.get(), name.path());
    } catch (SealedException | IllegalStateException _) {
      // The tenant's keys are gone, or the metadata is damaged. The client's next read reports which.
      return false;
    }
    if (secret.hasChangedSince(position, state) || !secret.isReadableBy(call.principal())) {
      return false;
    }
    watched.put(path, new Watched(tenant.get(), position.sequence()));
    Instant expiry = secret.expiryTime();
    if (expiry != null) {
      expiresMillis.put(path, Duration.between(secret.instant(), expiry).toMillis());
    }
    return true;
  }

  /**
   * Returns the next line, waiting about one interval at most.
   *
   * @return empty at the end: nothing is left to watch, the watch reached its maximum duration or was replaced, or the node
   *     is stopping or sealed
   * @throws Exception if no quorum confirms this node's state
   */
  public Optional<CacheWatchLine> next() throws Exception {
    if (isFirstLine) {
      isFirstLine = false;
      return Optional.of(takeLine());
    }
    while (!closed.get() && !watched.isEmpty() && elapsedNanos() < Watches.MAX_DURATION_NANOS) {
      long now = elapsedNanos();
      boolean isConfirming = now - confirmedNanos >= intervalNanos;
      if (isConfirming) {
        watches.catchUp();
      }
      if (!update(isConfirming)) {
        break;
      }
      if (isConfirming) {
        confirmedNanos = now;
      }
      if (isConfirming || !outdated.isEmpty()) {
        return Optional.of(takeLine());
      }
      if (!watches.await(cursor, Math.min(confirmedNanos + intervalNanos - elapsedNanos(), untilPolicyEnd),
          closed::get)) {
        break;
      }
    }
    return Optional.empty();
  }

  /** Finds the outdated secrets in this node's current state; false if it lacks the keys to do so. */
  private boolean update(boolean isConfirming) {
    LogState state = store.state();
    try {
      readEntries(state);
      if (!hasValidCredential()) {
        dropIf((_, _) -> true);
      }
      List<String> currentGrantees = call.principal().grantees();
      if (ends.hasPassed() || isConfirming || state.lastPermissionChange() != lastPermissionChange
          || !currentGrantees.equals(grantees)) {
        lastPermissionChange = state.lastPermissionChange();
        grantees = currentGrantees;
        dropIf((path, secret) -> !mayRead(path, secret.tenant, state));
      }
      untilPolicyEnd = ends.nanosUntilNext();
      if (isConfirming) {
        dropIfDefaultsChanged();
      }
      if (store.sealManager().isUnsealed() && !state.requireCluster().sealed()) {
        return true;
      }
    } catch (SealedException _) {
      // As if it had been sealed after the checks.
    }
    // An operator who seals the cluster ends all access. A node that has only lost its keys knows nothing.
    if (!store.state().requireCluster().sealed()) {
      return false;
    }
    dropIf((_, _) -> true);
    return true;
  }

  private void readEntries(LogState state) {
    while (cursor < state.sequence()) {
      DecryptedChangeCache.DecryptedEntry entry = changes.get(cursor + 1);
      if (entry.keysMissing()) {
        dropIf((_, secret) -> secret.tenant == entry.tenant());
      }
      entry.change().map(Change::path).filter(path -> watched.remove(path) != null).ifPresent(outdated::add);
      cursor = entry.sequence();
    }
  }

  /** A tenant's defaults can change when its secrets expire, and their entries name no path. */
  private void dropIfDefaultsChanged() {
    Map<Integer, Long> sequences = new HashMap<>();
    dropIf((_, secret) -> secret.readAt < sequences.computeIfAbsent(secret.tenant,
        tenant -> store.metadata().sequence(tenant, RecordKind.TENANT_DEFAULTS.name())));
  }

  private void dropIf(BiPredicate<String, Watched> isOutdated) {
    List<String> paths = watched.entrySet().stream().filter(each -> isOutdated.test(each.getKey(), each.getValue()))
        .map(Map.Entry::getKey).toList();
    paths.forEach(watched::remove);
    outdated.addAll(paths);
  }

  private boolean mayRead(String path, int tenant, LogState state) {
    return store.keys().isTenantLoaded(tenant) && call.permissions().allows(Operation.SECRET_GET, path, state);
  }

  private boolean hasValidCredential() {
    try {
      call.permissions().requireValidCredential();
      return true;
    } catch (DeniedException | TenantClosedException _) {
      return false;
    }
  }

  private CacheWatchLine takeLine() {
    CacheWatchLine line = new CacheWatchLine(TimeUnit.NANOSECONDS.toMillis(confirmedNanos), outdated, expiresMillis);
    outdated.clear();
    expiresMillis.clear();
    return line;
  }

  private long elapsedNanos() {
    return System.nanoTime() - startNanos;
  }

  /** Ends the watch and releases its slot. Idempotent. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      watches.release(call.principal().toString(), id, this);
    }
  }
}
