package io.spike.nexus.inspect.query;

import io.spike.api.AuditGap;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.log.LogStore;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the periods that only another cluster has recorded: before a tenant's move, and before a restore. Thread-safe. */
final class HistoryGaps {

  private static final String LATER_START = "; a later --since or --from hides this note, but also all earlier reads";

  private final EventStore store;

  HistoryGaps(EventStore store) {
    this.store = store;
  }

  /** The source may have served requests until the newest import, and at any time before the tenant existed here. */
  Optional<AuditGap> beforeMove(Tenant tenant, AuditFilter filter, IndexReader indexReader) {
    return indexReader.newestOfKind(tenant.number(), IndexedRecord.TENANT_MOVE)
        .filter(move -> tenant.state() != Tenant.State.ERASED && move.sequence() >= tenant.firstSequence()
            && filter.from() <= move.sequence()
            && filter.since() <= move.time())
        .map(move -> {
          String name = store.tenants().name(tenant.number()).orElse("");
          return new AuditGap(AuditGap.TENANT_MOVED, name,
              "tenant " + name + " was imported at " + Clocks.instant(move.time())
                  + "; query the source cluster for earlier records" + LATER_START);
        });
  }

  /** @param tenants those that the filter selects; if there are none, a restore may have discarded the tenant itself */
  List<AuditGap> beforeRestores(List<Tenant> tenants, AuditFilter filter, String filteredTenant) {
    List<AuditGap> gaps = new ArrayList<>();
    for (long lastKept : store.state().requireCluster().epochEndSequences()) {
      long start = earliestTimeOf(lastKept);
      long end = store.log().latestTimeOf(lastKept + 1);
      if (filter.from() <= lastKept + 1 && (filter.to() == 0 || filter.to() > lastKept)
          && filter.since() <= end && (filter.until() == 0 || filter.until() > start)
          && (tenants.isEmpty() || tenants.stream().anyMatch(tenant -> tenant.firstSequence() <= lastKept))) {
        gaps.add(new AuditGap(AuditGap.BACKUP_RESTORED, filteredTenant, "a restore discarded the records from "
            + Clocks.instant(start) + " to " + Clocks.instant(end)
            + "; search an audit export of the old cluster" + LATER_START));
      }
    }
    return gaps;
  }

  /** A lower bound for a packed entry, so that no query has to read the archive for it. */
  private long earliestTimeOf(long sequence) {
    LogStore log = store.log();
    return log.latestTimeOf(log.entry(sequence).isPresent()
        ? sequence
        : Math.max(1, log.segments().tile(sequence).orElseThrow().first() - 1));
  }
}
