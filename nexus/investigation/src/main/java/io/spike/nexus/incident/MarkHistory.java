package io.spike.nexus.incident;

import io.spike.api.DerivedKey;
import io.spike.store.EventStore;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the entries that set non-secret marks, and so their authors. Thread-safe. */
record MarkHistory(EventStore store) {

  /** The present marks of a secret, or of a tenant's root. Whoever removes a mark and sets it again becomes its author. */
  Map<String, Long> entriesByName(String path) {
    int tenant = store.tenants().number(TenantPath.tenantOfPrefix(path)).orElseThrow();
    String record = path.equals(DerivedKey.tenantRoot(path))
        ? RecordKind.TENANT_DEFAULTS.name()
        : RecordKind.SECRET_METADATA.name(TenantPath.parse(path).path());
    Map<String, Long> entries = new HashMap<>();
    for (long entry : store.metadata().entries(tenant, record, 0)) {
      Set<String> marks = Set
          .copyOf(RecordKind.SECRET_METADATA.decode(store.metadata().readContent(entry)).nonSecretKeys());
      entries.keySet().retainAll(marks);
      marks.forEach(name -> entries.putIfAbsent(name, entry));
    }
    return entries;
  }

  /** Refers to the latest mark on any of these names in a secret. */
  Evidence evidenceFor(String path, List<String> names, long now) {
    long entry = Stream.of(path, DerivedKey.tenantRoot(path)).map(this::entriesByName)
        .flatMapToLong(marks -> names.stream().mapToLong(name -> marks.getOrDefault(name, 0L))).max().orElse(0);
    return new Evidence(Evidence.Kind.MARKED_NOT_SECRET, "marked as not secret", now, 0, entry);
  }
}
