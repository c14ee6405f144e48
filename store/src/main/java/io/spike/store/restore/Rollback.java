package io.spike.store.restore;

import io.spike.store.EventStore;
import io.spike.store.UndoneKeyChanges;
import io.spike.store.cluster.Cluster;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.Subject;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Two temporary stores of one history, either of which may be sealed. Not thread-safe.
 *
 * @param earlier the state after {@code lastKept}, in a new epoch
 */
public record Rollback(EventStore latest, EventStore earlier, long lastKept) {

  private record StreamId(int tenant, Subject subject, BlindedName name) {}

  /** The discarded entries of these kinds, oldest first, grouped by the object that they change. */
  public Collection<List<Header>> laterStreams(Predicate<EntryKind> kinds) {
    Map<StreamId, List<Header>> streams = new LinkedHashMap<>();
    for (long at = lastKept + 1; at <= latest.state().sequence(); at++) {
      Header header = latest.log().entryAtOrAfter(at).header();
      at = header.sequence();
      if (kinds.test(header.kind()) && keepsTenant(header.tenant())) {
        streams.computeIfAbsent(new StreamId(header.tenant(), header.kind().subject(), header.stream()),
            _ -> new ArrayList<>()).add(header);
      }
    }
    return streams.values();
  }

  /** False for a tenant that was created or erased later. */
  public boolean keepsTenant(int number) {
    return earlier.state().tenants().containsKey(number) && tenant(latest, number).state() != Tenant.State.ERASED;
  }

  public static Tenant tenant(EventStore store, int number) {
    return Objects.requireNonNull(store.state().tenants().get(number));
  }

  /** Empty if both stores can decrypt the tenant. */
  public Optional<String> whyUnreadable(int tenant) {
    return whyUnreadable(earlier, tenant).or(() -> whyUnreadable(latest, tenant));
  }

  public static Optional<String> whyUnreadable(EventStore store, int tenant) {
    Cluster cluster = store.state().requireCluster();
    if (!store.sealManager().isUnsealed()) {
      return Optional.of("needs " + cluster.threshold() + " of the " + cluster.shares()
          + " recovery shards of root epoch " + cluster.rootEpoch());
    }
    return store.keys().isTenantLoaded(tenant)
        ? Optional.empty()
        : Optional
            .of(tenant(store, tenant).hasTenantHeldKey() ? "the tenant holds its own key" : "the tenant is sealed");
  }

  /** The name of the object that an entry changes. The store must be able to decrypt it. */
  public static String nameAt(EventStore store, long sequence) {
    return store.history().descriptor(sequence).orElseThrow().path();
  }

  public String describeTenant(int number) {
    return UndoneKeyChanges.describeTenant(earlier.sealManager().isUnsealed() ? earlier : latest, number);
  }
}
