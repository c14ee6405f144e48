package io.spike.nexus.inspect;

import io.spike.nexus.access.Operation;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SummedUse;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds who obtained secrets by exporting their tenant. Anything written before the export was recorded, about a second
 * after it, counts as exported: better to rotate a secret once too often. For one query; not thread-safe.
 */
final class Exports {

  /** Records scanned per batch; all are scanned eventually. */
  private static final int MANY = 20_000;

  private final EventStore store;
  private final IndexReader found;
  private final long since;
  private final long until;
  private final Map<String, List<IndexedRecord>> byTenant = new HashMap<>();

  /** Covers the exports between two times, in nanoseconds since 1970; 0 for no bound. */
  Exports(EventStore store, IndexReader found, long since, long until) {
    this.store = store;
    this.found = found;
    this.since = since;
    this.until = until;
  }

  /** Each version of a secret that one of these actors exported. */
  Collection<SummedUse> of(String path, Predicate<String> actors) {
    return TenantPath.find(path).map(place -> given(place, byTenant.computeIfAbsent(place.tenant(), this::exports)
        .stream().filter(export -> actors.test(export.access().actor())).toList())).orElse(List.of());
  }

  /** Newest first. */
  private List<IndexedRecord> exports(String tenant) {
    List<IndexedRecord> exports = new ArrayList<>();
    if (!tenant.isEmpty()) {
      AuditFilter filter = new AuditFilter(null, "", "tenants/" + tenant + "/", "", Operation.TENANT_EXPORT.word(),
          AuditFilter.DONE, "", "", "", since, until, 0, 0);
      IndexedRecord.Position last = null;
      do {
        last = found.scan(filter, last, MANY, exports::add);
      } while (last != null);
    }
    return exports;
  }

  private Collection<SummedUse> given(TenantPath place, Collection<IndexedRecord> exports) {
    record Kind(String actor, long version) {}
    Map<Kind, SummedUse> given = new HashMap<>();
    Optional<Integer> tenant = store.tenants().number(place.tenant());
    Optional<Secret> then = Optional.empty();
    long readAt = 0;
    for (IndexedRecord export : tenant.isEmpty() ? List.<IndexedRecord>of() : exports) {
      AccessRecord what = export.access();
      long sequence = export.position().sequence();
      // Most secrets do not change between two exports.
      if (sequence > readAt || then.filter(secret -> secret.last() > sequence).isPresent()) {
        then = store.history().asOf(sequence).secret(tenant.get(), place.path());
        readAt = sequence;
      }
      then.map(Secret::versions).orElse(List.of())
          .stream().filter(Secret.Version::hasValue).map(Secret.Version::number)
          .forEach(version -> given.merge(new Kind(what.actor(), version),
              new SummedUse(of(export, place.full(), version), what.count(), what.time()), SummedUse::plus));
    }
    return given.values();
  }

  private static IndexedRecord of(IndexedRecord export, String path, long version) {
    AccessRecord what = export.access();
    return new IndexedRecord(export.position(), export.tenant(), export.node(),
        new AccessRecord(what.actor(), what.operation(), path, what.policy(), what.address(), what.request(),
            what.time(), what.outcome(), version, what.count(), what.last()));
  }
}
