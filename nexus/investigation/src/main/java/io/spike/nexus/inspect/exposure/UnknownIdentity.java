package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.nexus.inspect.query.ActorFilter;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Detects an ID or login that no record names, so that a typing error does not look like an identity that knows nothing. */
final class UnknownIdentity {

  private static final int MAX_RECORDS = 20_000;

  private UnknownIdentity() {}

  /** Searches all times, in one tenant or, for null, in all. */
  static Optional<AuditGap> findGap(EventStore store, IndexReader indexReader, @Nullable Integer tenant,
      ActorFilter actor, String name) {
    boolean hasLogins = actor.subject() != null && !actor.subject().logins().isEmpty();
    return isKnown(store, indexReader, tenant, actor.applyTo(AuditFilter.ALL))
        ? Optional.empty()
        : gap(store, tenant, name, hasLogins ? "login" : "actor");
  }

  /** The same for a login pattern. */
  static Optional<AuditGap> findGapForLogin(EventStore store, IndexReader indexReader, @Nullable Integer tenant,
      String login) {
    return isKnown(store, indexReader, tenant, AuditFilter.ALL.byLogin(ExposurePage.loginsMatching(login)))
        ? Optional.empty()
        : gap(store, tenant, login, "login");
  }

  private static boolean isKnown(EventStore store, IndexReader indexReader, @Nullable Integer tenant,
      AuditFilter filter) {
    List<IndexedRecord> found = new ArrayList<>();
    indexReader.scan(filter.inTenant(tenant), null, MAX_RECORDS, record -> !found.add(record));
    Predicate<AccessRecord> caller = filter.caller();
    // The summary remembers identities whose records are removed.
    return !found.isEmpty() || (tenant == null ? store.state().tenants().keySet() : Set.of(tenant)).stream()
        .flatMap(each -> indexReader.newestRecordPerCredential(each, filter.actor()).stream())
        .anyMatch(record -> caller == null || caller.test(record.access()));
  }

  private static Optional<AuditGap> gap(EventStore store, @Nullable Integer tenant, String name, String field) {
    return Optional.of(new AuditGap(AuditGap.IDENTITY_UNKNOWN,
        tenant == null ? "" : store.tenants().name(tenant).orElse(""), "no available record names " + name
            + "; check its spelling against 'spike audit query --group-by " + field + "'"));
  }
}
