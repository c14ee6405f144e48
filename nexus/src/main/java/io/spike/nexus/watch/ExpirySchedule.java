package io.spike.nexus.watch;

import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The expiries that one watch has yet to report. Expiry has no log entry, so it is derived from the state at the watch's position: any node
 * derives the same, and a resumed watch replays it. For one thread. Times are nanoseconds since 1970.
 */
final class ExpirySchedule {

  /** Versions of one secret that expire at the same time. */
  record Expiry(long time, int tenant, String path, List<Long> versions) {}

  private final EventStore store;
  private final MetadataReader metadata;
  private final String prefix;
  private final Predicate<String> isWatched;
  private final NavigableSet<Expiry> pending = new TreeSet<>(
      Comparator.comparingLong(Expiry::time).thenComparing(Expiry::path));
  private final Map<String, List<Expiry>> byPath = new HashMap<>();
  private long reported;
  /** Later expiries are not held, because the watch ends before them. 0 while nothing is loaded. */
  private long horizon;

  /**
   * Creates an empty schedule, which is loaded on first use.
   *
   * @param prefix what all watched paths begin with
   * @param reported the time up to which expiries are not wanted
   */
  ExpirySchedule(EventStore store, MetadataReader metadata, String prefix, Predicate<String> isWatched, long reported) {
    this.store = store;
    this.metadata = metadata;
    this.prefix = prefix;
    this.isWatched = isWatched;
    this.reported = reported;
  }

  /** The time up to which all expiries in the state at the watch's position have been reported. */
  long reported() {
    return reported;
  }

  long now() {
    return metadata.now();
  }

  /** Nanoseconds until the next expiry. */
  long untilNext() {
    return pending.isEmpty() ? Long.MAX_VALUE : pending.first().time - now();
  }

  /**
   * The first expiry up to {@code time} that has not been {@linkplain #remove removed}.
   *
   * @param sequence the watch's position
   * @param isReadable whether to load a tenant's secrets
   */
  Optional<Expiry> due(long sequence, long time, IntPredicate isReadable) {
    if (time > horizon) {
      load(sequence, isReadable);
    }
    Optional<Expiry> due = pending.stream().findFirst().filter(first -> first.time <= time);
    reported = Math.max(reported, due.map(first -> first.time - 1).orElse(time));
    return due;
  }

  void remove(Expiry expiry) {
    pending.remove(expiry);
  }

  /** Follows the watch to an entry. */
  void advance(OpenedChanges.Opened entry) {
    // An entry can arrive late, with expiries that are already due. Going back may repeat an expiry, but never skips one.
    reported = entry.time();
    if (entry.changesTenant()) {
      horizon = 0;
    }
    entry.change().map(change -> change.path()).filter(path -> !path.isEmpty() && isWatched.test(path))
        .ifPresent(path -> {
          byPath.getOrDefault(path, List.of()).forEach(pending::remove);
          byPath.remove(path);
          if (entry.mayExpire()) {
            add(snapshot(entry.sequence()), entry.tenant(), path);
          }
        });
  }

  private void load(long sequence, IntPredicate isReadable) {
    pending.clear();
    byPath.clear();
    horizon = now() + Watches.LIFE;
    boolean complete = false;
    try {
      if (sequence > 0) {
        MetadataReader.Snapshot snapshot = snapshot(sequence);
        for (int tenant : store.state().tenants().keySet()) {
          candidates(snapshot, tenant, isReadable).stream().filter(isWatched)
              .forEach(path -> add(snapshot, tenant, path));
        }
      }
      complete = true;
    } finally {
      horizon = complete ? horizon : 0;
    }
  }

  /** Unless the tenant has a default lifetime, only secrets with metadata can expire. */
  private List<String> candidates(MetadataReader.Snapshot snapshot, int tenant, IntPredicate isReadable) {
    Optional<String> name = store.tenantName(tenant);
    String root = name.filter(own -> !own.isEmpty()).map(own -> "tenants/" + own + "/").orElse("");
    String start = prefix.startsWith(root) ? prefix : root;
    if (name.isEmpty() || !start.startsWith(prefix) || !isReadable.test(tenant)) {
      return List.of();
    }
    return snapshot.defaults(tenant).mayExpire()
        ? store.paths(start, store.state()).stream().filter(path -> TenantPath.parse(path).tenant().equals(name.get()))
            .toList()
        : store.notes().paths(tenant, start.substring(root.length())).stream().map(root::concat).toList();
  }

  private void add(MetadataReader.Snapshot snapshot, int tenant, String path) {
    String inner = TenantPath.parse(path).path();
    if (!snapshot.settings(tenant, inner).mayExpire()) {
      return;
    }
    Map<Long, Expiry> byTime = new TreeMap<>();
    for (SecretState.Version version : snapshot.secret(tenant, inner).versions(VersionSelection.CURRENT)) {
      if (version.stored().live() && version.expiry() > reported && version.expiry() <= horizon) {
        byTime.computeIfAbsent(version.expiry(), time -> new Expiry(time, tenant, path, new ArrayList<>())).versions
            .add(version.number());
      }
    }
    if (!byTime.isEmpty()) {
      pending.addAll(byTime.values());
      byPath.put(path, List.copyOf(byTime.values()));
    }
  }

  /** The state after the whole proposal that the entry belongs to: the store has none in between. */
  private MetadataReader.Snapshot snapshot(long sequence) {
    Header header = store.log().requireEntry(sequence).header();
    return metadata.asOf(store.asOf(sequence - header.ordinal() + header.count() - 1), null);
  }
}
