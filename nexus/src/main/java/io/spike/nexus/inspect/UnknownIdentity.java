package io.spike.nexus.inspect;

import io.spike.api.AuditGap;
import io.spike.store.EventStore;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Detects an ID that no record names, so that a typing error does not look like an identity that knows nothing. */
final class UnknownIdentity {

  private static final int MAX_RECORDS = 20_000;

  private UnknownIdentity() {}

  /** Searches all times, in one tenant or, for null, in all. */
  static Optional<AuditGap> findGap(EventStore store, IndexReader indexReader, @Nullable Integer tenant, String id) {
    List<IndexedRecord> found = new ArrayList<>();
    indexReader.scan(new AuditFilter(tenant, id, "", "", "", "", "", "", "", 0, 0, 0, 0), null, MAX_RECORDS,
        record -> !found.add(record));
    // The summary remembers identities whose records are removed.
    boolean isKnown = !found.isEmpty() || (tenant == null ? store.state().tenants().keySet() : Set.of(tenant)).stream()
        .flatMap(each -> indexReader.newestRecordPerIdentity(each).stream())
        .anyMatch(record -> record.access().actor().equals(id));
    return isKnown
        ? Optional.empty()
        : Optional.of(new AuditGap(AuditGap.IDENTITY_UNKNOWN,
            tenant == null ? "" : store.tenants().name(tenant).orElse(""),
            "no available record names " + id + "; check its spelling against 'spike audit query --group-by actor'"));
  }
}
