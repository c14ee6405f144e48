package io.spike.nexus.incident;

import io.spike.nexus.access.Principal;
import io.spike.nexus.log.RefusedException;
import io.spike.store.proposal.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs scans on current state, and stores their findings. They can take minutes. Thread-safe. */
final class IncidentScanner {

  /** Another node or request may scan the same incident at the same time. */
  private static final int MAX_ATTEMPTS = 4;

  private final ScanContext.Services services;
  private final IncidentRecords records;
  private final FindingsWriter writer;
  private final SharedFlush journalFlush;

  /** @param problem why the findings are not stored; empty if they are */
  record Outcome(IncidentScan.Result scan, Optional<String> problem) {}

  IncidentScanner(ScanContext.Services services, FindingsWriter writer, SharedFlush journalFlush) {
    this.services = services;
    this.records = new IncidentRecords(services.store());
    this.writer = writer;
    this.journalFlush = journalFlush;
  }

  /** Has the reachable nodes commit their pending audit records. */
  void flushJournals() throws Exception {
    var _ = journalFlush.await();
  }

  /** Stores nothing. */
  IncidentScan.Result view(Supplier<StoredIncident> incident, Principal viewer, IncidentScan.Depth depth)
      throws Exception {
    List<String> unreachable = depth == IncidentScan.Depth.COMPLETE ? journalFlush.await() : List.of();
    return run(incident, new IncidentScan.Request(viewer, depth, unreachable, _ -> true));
  }

  /** The present state of the stored items with these IDs. It is quick. */
  IncidentScan.Result assess(IncidentId id, Principal viewer, Set<String> items) throws Exception {
    return run(() -> records.load(id), new IncidentScan.Request(viewer, IncidentScan.Depth.STATE, List.of(),
        item -> item.changedAt() != 0 && items.contains(Item.formatId(item.finding.id()))));
  }

  private IncidentScan.Result run(Supplier<StoredIncident> incident, IncidentScan.Request request) throws Exception {
    return services.trail()
        .runAsNode((indexReader, view) -> IncidentScan.run(services, incident.get(), request, indexReader, view));
  }

  /**
   * The stored items of many incidents, with their present state.
   *
   * @param reduce keeps what it needs, because all scans together may not fit into memory
   */
  <T> T viewAll(@Nullable Integer scope, Predicate<StoredIncident> selection, Principal viewer,
      IncidentScan.Depth depth,
      Function<Stream<IncidentScan.Result>, T> reduce) throws Exception {
    // One that was just opened has no items yet, and its subject's last requests may still be in a journal.
    if (records.list(scope).stream().anyMatch(records::isUnscanned)) {
      flushJournals();
    }
    return services.trail()
        .runAsNode((indexReader, view) -> reduce.apply(records.list(scope).stream().map(records::load)
            .filter(selection)
            .map(incident -> IncidentScan.run(services, incident, new IncidentScan.Request(viewer,
                incident.wasScanned() ? depth : IncidentScan.Depth.RECORDS, List.of(), _ -> true), indexReader,
                view))));
  }

  /** @param depth at least that of records, so that evidence is never stored without what follows from it */
  Outcome update(IncidentId id, Principal viewer, IncidentScan.Depth depth) throws Exception {
    return update(id, viewer, depth, _ -> {});
  }

  /** Can add facts to a scan's incident before they are stored. Runs again if the scan is repeated. */
  interface Amendment {
    void apply(IncidentScan.Result scan) throws Exception;
  }

  Outcome update(IncidentId id, Principal viewer, IncidentScan.Depth depth, Amendment amendment) throws Exception {
    for (int attempt = 1;; attempt++) {
      IncidentScan.Result scan = view(() -> records.load(id), viewer, depth);
      amendment.apply(scan);
      try {
        return new Outcome(scan, writer.write(scan));
      } catch (RefusedException e) {
        if (!(e.refusal() instanceof Refusal.VersionConflict)) {
          throw e;
        }
        if (attempt == MAX_ATTEMPTS) {
          return new Outcome(scan, Optional.of("new items are not stored, because the incident kept changing; retry"));
        }
      }
    }
  }
}
