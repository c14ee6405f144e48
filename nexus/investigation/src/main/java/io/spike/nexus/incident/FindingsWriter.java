package io.spike.nexus.incident;

import io.spike.nexus.call.Call;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.proposal.Caller;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;

/** Stores what a scan found, under the node's identity. Thread-safe. */
record FindingsWriter(EventStore store, LogWriter writer, Caller node, IntPredicate hasRoom) {

  /** Keeps an entry well below the size of a value. */
  private static final int MAX_FACTS_PER_ENTRY = 5_000;

  /**
   * Returns why the findings are not stored; empty if they are.
   *
   * @throws RefusedException if another entry came first
   */
  Optional<String> write(IncidentScan.Result scan) throws Exception {
    StoredIncident incident = scan.incident();
    // Any entry reopens a closed incident.
    if (incident.head() == 0 || !scan.summary().isOpen()) {
      return Optional.empty();
    }
    // Gaps depend on the viewer and the node.
    List<Item> changed = incident.items().stream()
        .filter(
            item -> (item.kind() == Kind.CREDENTIAL || scan.items().containsKey(item.finding.id()))
                && (scan.isAuthoritative() || item.kind() != Kind.GAP))
        .filter(item -> item.unstoredFacts().isPresent() || item.isReopened() || item.unstoredEvidence().isPresent())
        .toList();
    if (changed.isEmpty() && incident.wasScanned() && !incident.isClosed()) {
      return Optional.empty();
    }
    if (store.state().isFrozen()) {
      return Optional.of("new items are not stored, because the cluster is frozen for a planned move");
    }
    if (!hasRoom.test(incident.id.tenant())) {
      return Optional.of("new items are not stored, and cannot be resolved, because the tenant's limit on stored bytes"
          + " or the disks' reserve is reached");
    }
    int first = 0;
    do {
      int end = first;
      for (int facts = 0; end < changed.size() && facts < MAX_FACTS_PER_ENTRY; end++) {
        facts += 2 + changed.get(end).unstoredFacts().map(Finding::size).orElse(0);
      }
      append(incident, changed.subList(first, end));
      first = end;
    } while (first < changed.size());
    return Optional.empty();
  }

  /** All of an item's changes are in one entry, so that no crash leaves a new exposure under an old resolution. */
  private void append(StoredIncident incident, List<Item> items) throws Exception {
    Map<Long, Evidence> evidence = new LinkedHashMap<>();
    items.forEach(item -> item.unstoredEvidence().ifPresent(found -> evidence.put(item.finding.id(), found)));
    IncidentChange change = new IncidentChange.Findings(
        items.stream().flatMap(item -> item.unstoredFacts().stream()).toList(),
        items.stream().filter(Item::isReopened).map(item -> item.finding.id()).toList(), evidence);
    Instant deadline = Call.deadlineFromNow();
    long entry = writer.write(UUID.randomUUID().toString(),
        List.of(
            IncidentRecords.append(incident.id, incident.head(), change, incident.isClosed() ? "reopened" : "scanned")),
        deadline, _ -> new LogWriter.Authorized(incident.id.tenant(), node, true)).sequence();
    Await.on(store.log().await(entry), deadline);
    incident.advanceTo(entry);
    items.forEach(Item::markStored);
  }
}
