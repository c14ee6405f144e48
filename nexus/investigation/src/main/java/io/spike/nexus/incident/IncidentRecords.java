package io.spike.nexus.incident;

import io.spike.store.EventStore;
import io.spike.store.incident.IncidentChange;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.proposal.Mutation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reads incidents from the log. Thread-safe. */
record IncidentRecords(EventStore store) {

  /** In one tenant or, for null, in all whose keys this node has. */
  List<IncidentId> list(@Nullable Integer scope) {
    // These checks need no keys, so a tenant without metadata is not loaded.
    return (scope == null ? new TreeSet<>(store.state().tenants().keySet()) : Set.of(scope)).stream()
        .filter(tenant -> store.keys().isTenantLoaded(tenant) && store.log().hasMetadataRecords(tenant))
        .flatMap(tenant -> listStoredIn(tenant).stream()).toList();
  }

  List<IncidentId> listStoredIn(int tenant) {
    return LongStream.iterate(1, number -> number + 1).mapToObj(number -> id(tenant, number))
        .takeWhile(id -> head(id) != 0).toList();
  }

  IncidentId id(int tenant, long number) {
    return new IncidentId(tenant, store.tenants().name(tenant).orElseThrow(), number);
  }

  /** Its last entry; 0 if there is no such incident. */
  long head(IncidentId id) {
    return store.metadata().sequence(id.tenant(), RecordKind.INCIDENT.name(id.key()));
  }

  boolean isUnscanned(IncidentId id) {
    return read(head(id)) instanceof Opening;
  }

  boolean isClosed(IncidentId id) {
    return read(head(id)) instanceof IncidentChange.Closing;
  }

  Opening opening(IncidentId id) {
    return (Opening) read(entries(id).getFirst());
  }

  /** Of an incident that exists. */
  StoredIncident load(IncidentId id) {
    List<Long> entries = entries(id);
    StoredIncident incident = new StoredIncident(id, (Opening) read(entries.getFirst()));
    entries.forEach(entry -> incident.apply(read(entry), store.log().requireEntry(entry).header()));
    incident.items().forEach(Item::markStored);
    return incident;
  }

  private List<Long> entries(IncidentId id) {
    return store.metadata().entries(id.tenant(), RecordKind.INCIDENT.name(id.key()), 0);
  }

  private IncidentChange read(long entry) {
    return RecordKind.INCIDENT.decode(store.metadata().readContent(entry));
  }

  /** The log refuses it unless {@code head} is still the last entry. */
  static Mutation append(IncidentId id, long head, IncidentChange change, String reason) {
    return new StoredRecord<>(RecordKind.INCIDENT, id.key(), head, Optional.empty()).replace(change, reason);
  }
}
