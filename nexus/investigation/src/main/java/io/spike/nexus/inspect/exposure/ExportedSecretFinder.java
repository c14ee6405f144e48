package io.spike.nexus.inspect.exposure;

import io.spike.nexus.access.Operation;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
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
final class ExportedSecretFinder {

  private final EventStore store;
  private final IndexReader indexReader;
  private final long since;
  private final long until;
  private final Map<String, List<IndexedRecord>> exportsByTenant = new HashMap<>();

  /** Covers the exports between two times, in nanoseconds since 1970; 0 for no bound. */
  ExportedSecretFinder(EventStore store, IndexReader indexReader, long since, long until) {
    this.store = store;
    this.indexReader = indexReader;
    this.since = since;
    this.until = until;
  }

  /** Each version of a secret that one of these actors exported. */
  Collection<SecretUseSummary> of(String path, Predicate<String> actors) {
    return TenantPath.find(path)
        .map(secretPath -> exportedVersions(secretPath,
            exportsByTenant.computeIfAbsent(secretPath.tenant(), this::findExportRecords)
                .stream().filter(export -> actors.test(export.access().actor())).toList()))
        .orElse(List.of());
  }

  /** Newest first. */
  private List<IndexedRecord> findExportRecords(String tenant) {
    return tenant.isEmpty()
        ? List.of()
        : indexReader
            .exports(AuditFilter.SUCCESSFUL.onPath("tenants/" + tenant + "/")
                .withOperation(Operation.TENANT_EXPORT.auditName()).since(since).until(until));
  }

  private Collection<SecretUseSummary> exportedVersions(TenantPath secretPath, Collection<IndexedRecord> exports) {
    record ActorAndVersion(String actor, long version) {}
    Map<ActorAndVersion, SecretUseSummary> exported = new HashMap<>();
    Optional<Integer> tenant = store.tenants().number(secretPath.tenant());
    Optional<Secret> secretAtExport = Optional.empty();
    long loadedAtSequence = 0;
    for (IndexedRecord export : tenant.isEmpty() ? List.<IndexedRecord>of() : exports) {
      AccessRecord access = export.access();
      long sequence = export.position().sequence();
      // Most secrets do not change between two exports.
      if (sequence > loadedAtSequence
          || secretAtExport.filter(secret -> secret.lastSequence() > sequence).isPresent()) {
        secretAtExport = store.history().asOf(sequence).secret(tenant.get(), secretPath.path());
        loadedAtSequence = sequence;
      }
      secretAtExport.map(Secret::versions).orElse(List.of())
          .stream().filter(Secret.Version::hasValue).map(Secret.Version::number)
          .forEach(version -> exported.merge(new ActorAndVersion(access.actor(), version),
              new SecretUseSummary(of(export, secretPath.fullPath(), version), access.count(), access.time()),
              SecretUseSummary::plus));
    }
    return exported.values();
  }

  private static IndexedRecord of(IndexedRecord export, String path, long version) {
    AccessRecord access = export.access();
    return new IndexedRecord(export.position(), export.tenant(), export.node(),
        new AccessRecord(access.actor(), access.operation(), path, access.policy(), access.address(), access.request(),
            access.time(), access.outcome(), version, access.count(), access.lastTime(), "", access.login()));
  }
}
