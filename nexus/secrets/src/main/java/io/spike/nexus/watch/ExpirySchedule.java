package io.spike.nexus.watch;

import io.spike.api.Change;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.log.LogState;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The expiries of secret versions that one watch has yet to report. Expiry has no log entry, so it is derived from the
 * state at the watch's position: any node derives the same, and a resumed watch replays it. Only the metadata of
 * secrets that the caller may read is decrypted, and loading examines a limited number of them, each once. Not
 * thread-safe. Times are nanoseconds since 1970.
 */
final class ExpirySchedule {

  /** Versions of one secret that expire at the same time. */
  record Expiry(long time, int tenant, String path, List<Long> versions) {}

  /**
   * What has been loaded of one tenant.
   *
   * @param lastPermissionChange the last entry that had then changed the permissions that apply to the tenant
   */
  private record LoadedTenant(long lastPermissionChange, Set<String> paths) {}

  private static final Logger LOG = LoggerFactory.getLogger(ExpirySchedule.class);
  private static final int SYSTEM = 0;

  private final EventStore store;
  private final MetadataReader metadata;
  private final Call call;
  private final String watchedPath;
  private final int maxSecrets;
  private final Map<Integer, LoadedTenant> loaded = new HashMap<>();
  private final NavigableSet<Expiry> pending = new TreeSet<>(
      Comparator.comparingLong(Expiry::time).thenComparing(Expiry::path));
  private final Map<String, List<Expiry>> byPath = new HashMap<>();
  private long reportedUpTo;
  /** Later expiries are not held, because the watch ends before them. 0 while nothing is loaded. */
  private long horizonTime;
  /** The {@link LogState#lastPermissionChange} for which all tenants are loaded; -1 if some may not be. */
  private long loadedPermissionsVersion = -1;

  /**
   * Creates an empty schedule, which is loaded on first use.
   *
   * @param watchedPath the watched secret or folder
   * @param maxSecrets the maximum number of secrets to load
   * @param reportedUpTo the time up to which expiries are not wanted
   */
  ExpirySchedule(EventStore store, MetadataReader metadata, Call call, String watchedPath, int maxSecrets,
      long reportedUpTo) {
    this.store = store;
    this.metadata = metadata;
    this.call = call;
    this.watchedPath = watchedPath;
    this.maxSecrets = maxSecrets;
    this.reportedUpTo = reportedUpTo;
  }

  /** The time up to which all expiries in the state at the watch's position have been reported. */
  long reportedUpTo() {
    return reportedUpTo;
  }

  long now() {
    return metadata.now();
  }

  /** Nanoseconds until the next expiry. */
  long nanosUntilNext() {
    return pending.isEmpty() ? Long.MAX_VALUE : pending.first().time - now();
  }

  /**
   * The first expiry up to {@code time} that has not been {@linkplain #remove removed}.
   *
   * @throws Failure as {@link #load}, which also describes the other parameters
   */
  Optional<Expiry> nextDue(long sequence, long time, IntPredicate hasTenantKeys) throws Failure {
    load(sequence, time, hasTenantKeys);
    Optional<Expiry> due = pending.stream().findFirst().filter(first -> first.time <= time);
    reportedUpTo = Math.max(reportedUpTo, due.map(first -> first.time - 1).orElse(time));
    return due;
  }

  void remove(Expiry expiry) {
    pending.remove(expiry);
  }

  void advance(DecryptedChangeCache.DecryptedEntry entry) {
    // An entry can arrive late, with expiries that are already due. Going back may repeat an expiry, but never skips one.
    reportedUpTo = entry.time();
    if (entry.keysMissing()) {
      unload(entry.tenant());
    } else if (entry.changesTenant()) {
      loadedPermissionsVersion = -1;
    }
    entry.change().map(Change::path).filter(path -> !path.isEmpty() && Watch.covers(watchedPath, path))
        .ifPresent(path -> {
          forget(path);
          if (!store.keys().isTenantLoaded(entry.tenant())) {
            unload(entry.tenant());
          } else if (mayRead(path)) {
            add(snapshot(entry.sequence()), entry.tenant(), path);
          } else if (loaded.containsKey(entry.tenant())) {
            loaded.get(entry.tenant()).paths.remove(path);
          }
        });
  }

  /**
   * Loads the secrets that have become readable since the last call.
   *
   * @param sequence the watch's position
   * @param time the time up to which expiries are needed
   * @param hasTenantKeys whether a tenant's secrets can be decrypted
   * @throws Failure if the watch covers too many secrets
   */
  void load(long sequence, long time, IntPredicate hasTenantKeys) throws Failure {
    if (time > horizonTime) {
      loaded.clear();
      pending.clear();
      byPath.clear();
      loadedPermissionsVersion = -1;
      horizonTime = now() + Watches.MAX_DURATION_NANOS;
    }
    LogState state = store.state();
    if (state.lastPermissionChange() == loadedPermissionsVersion) {
      return;
    }
    // The first entry has no secrets, so it can stand for the empty log.
    MetadataReader.Snapshot snapshot = snapshot(Math.max(sequence, 1));
    for (int tenant : state.tenants().keySet()) {
      long lastPermissionChange = Math.max(state.authorizationSequence(SYSTEM), state.authorizationSequence(tenant));
      LoadedTenant before = loaded.get(tenant);
      if (before != null && before.lastPermissionChange == lastPermissionChange) {
        continue;
      }
      boolean hadKeys = store.keys().isTenantLoaded(tenant);
      Set<String> known = before == null ? Set.of() : before.paths;
      int remaining = maxSecrets + known.size() - loaded.values().stream().mapToInt(each -> each.paths.size()).sum();
      Set<String> paths = candidates(snapshot, tenant, hasTenantKeys).limit(remaining + 1L)
          .collect(Collectors.toCollection(HashSet::new));
      if (paths.size() > remaining) {
        throw Failure.badRequest("a watch that includes expiry can cover at most " + maxSecrets
            + " secrets with metadata or a default lifetime; watch a narrower path");
      }
      paths.stream().filter(path -> !known.contains(path)).forEach(path -> add(snapshot, tenant, path));
      // A tenant without keys was skipped, and must be loaded when they arrive.
      if (hadKeys) {
        loaded.put(tenant, new LoadedTenant(lastPermissionChange, paths));
      }
    }
    loadedPermissionsVersion = state.lastPermissionChange();
  }

  /** Drops a tenant whose entries cannot be followed; it is loaded again once it can be decrypted. */
  private void unload(int tenant) {
    loaded.remove(tenant);
    pending.removeIf(expiry -> expiry.tenant == tenant);
    loadedPermissionsVersion = -1;
  }

  private void forget(String path) {
    byPath.getOrDefault(path, List.of()).forEach(pending::remove);
    byPath.remove(path);
  }

  /** The watched secrets that the caller may read and that may expire: without a default lifetime, only those with metadata. */
  private Stream<String> candidates(MetadataReader.Snapshot snapshot, int tenant, IntPredicate hasTenantKeys) {
    String scope = call.principal().scope().map(Scope::pathPrefix).orElse("");
    String prefix = watchedPath.startsWith(scope) ? watchedPath : scope;
    Optional<String> name = store.tenants().name(tenant);
    String tenantPrefix = name.filter(own -> !own.isEmpty()).map(own -> "tenants/" + own + "/").orElse("");
    String start = prefix.startsWith(tenantPrefix) ? prefix : tenantPrefix;
    if (name.isEmpty() || !start.startsWith(prefix) || !hasTenantKeys.test(tenant) || !mayReadWithin(tenant, start)) {
      return Stream.of();
    }
    Predicate<String> isWatched = path -> Watch.covers(watchedPath, path)
        && TenantPath.parse(path).tenant().equals(name.get())
        && mayRead(path);
    if (!store.secrets().hasMatchingPath(start, isWatched)) {
      return Stream.of();
    }
    return (mayExpire(tenant, () -> snapshot.defaults(tenant).canExpire())
        ? store.secrets().paths(start, store.state()).stream()
        : store.metadata().paths(tenant, start.substring(tenantPrefix.length())).stream().map(tenantPrefix::concat))
        .filter(isWatched);
  }

  /** Avoids listing the names in a tenant where no policy lets the caller read anything. */
  private boolean mayReadWithin(int tenant, String prefix) {
    return !call.principal().isAuthorizedByPolicies() || IntStream.of(SYSTEM, tenant)
        .anyMatch(
            owner -> call.principal().grantees().stream()
                .anyMatch(grantee -> store.policies().activePolicies(owner).allowsAnyPathUnder(grantee, prefix,
                    Permission.METADATA)));
  }

  /** Ignores the tenant's state, because a watch may wait for a suspended tenant. */
  private boolean mayRead(String path) {
    return call.permissions().allowsIgnoringTenantState(Operation.SECRET_METADATA, path, store.state());
  }

  private void add(MetadataReader.Snapshot snapshot, int tenant, String path) {
    forget(path);
    String pathInTenant = TenantPath.parse(path).path();
    if (!mayExpire(tenant, () -> isExpiring(snapshot.secretWithoutVersions(tenant, pathInTenant)))) {
      return;
    }
    Map<Long, Expiry> byTime = new TreeMap<>();
    SecretState secret = snapshot.secret(tenant, pathInTenant);
    Instant date = secret.attributes().expirationDate();
    long secretExpiration = date != null && date.isBefore(Clocks.instant(horizonTime + 1))
        ? Clocks.nanos(date)
        : Long.MAX_VALUE;
    for (SecretState.Version version : secret.versions(VersionSelection.CURRENT)) {
      long expiry = version.expiry() == 0 ? secretExpiration : Math.min(version.expiry(), secretExpiration);
      if (version.stored().live() && expiry > reportedUpTo && expiry <= horizonTime) {
        byTime.computeIfAbsent(expiry, time -> new Expiry(time, tenant, path, new ArrayList<>())).versions
            .add(version.number());
      }
    }
    if (!byTime.isEmpty()) {
      pending.addAll(byTime.values());
      byPath.put(path, List.copyOf(byTime.values()));
    }
  }

  private static boolean isExpiring(SecretState settings) {
    return settings.mayExpire() || settings.attributes().expirationDate() != null;
  }

  /** False if the metadata is unreadable, so that one damaged record does not block the watch. Reading such a secret fails too. */
  private static boolean mayExpire(int tenant, BooleanSupplier lookup) {
    try {
      return lookup.getAsBoolean();
    } catch (IllegalStateException e) {
      LOG.warn("cannot notify watchers of expiry in tenant {}: {}", tenant, e.getMessage());
      return false;
    }
  }

  /** The state after the whole proposal that the entry belongs to: the store has none in between. */
  private MetadataReader.Snapshot snapshot(long sequence) {
    Header header = store.log().entryAtOrAfter(sequence).header();
    long end = header.sequence() > sequence ? sequence : sequence - header.ordinal() + header.commandCount() - 1;
    return metadata.asOf(store.history().asOf(end), null);
  }
}
