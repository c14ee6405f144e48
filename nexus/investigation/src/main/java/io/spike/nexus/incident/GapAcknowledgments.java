package io.spike.nexus.incident;

import io.spike.api.AcknowledgeGapsRequest;
import io.spike.api.EmptyAnswer;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.query.AuditGapId;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.store.EventStore;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The gaps of the rotation debt that administrators have accepted. A tenant's apply only to its own reports. Thread-safe. */
public final class GapAcknowledgments {

  private final EventStore store;
  private final RecordUpdater updater;
  private final Incidents incidents;

  GapAcknowledgments(EventStore store, LogWriter writer, Incidents incidents) {
    this.store = store;
    this.updater = new RecordUpdater(store, writer);
    this.incidents = incidents;
  }

  public Result<EmptyAnswer> add(Call call, AcknowledgeGapsRequest request) throws Exception {
    int tenant = incidents.requireTenant(call, "");
    Incidents.requireValid(request.reason(), true);
    if (request.ids().isEmpty() || request.ids().size() > AcknowledgeGapsRequest.MAX_IDS
        || !request.ids().stream().allMatch(AuditGapId.FORMAT.asMatchPredicate())) {
      throw Failure
          .badRequest("give 1 to " + AcknowledgeGapsRequest.MAX_IDS + " of the ids in the rotation debt's gaps");
    }
    return updater.update(Cause.sideEffect(call), () -> {
      StoredRecord<List<String>> last = store.metadata().read(tenant, RecordKind.ACKNOWLEDGED_GAPS, "");
      Map<String, Long> known = entriesById(tenant);
      List<String> added = request.ids().stream().distinct().filter(id -> !known.containsKey(id)).toList();
      return added.isEmpty()
          ? Plan.unchanged(EmptyAnswer.OK)
          : new Plan<>(EmptyAnswer.OK, List.of(last.replace(added, request.reason().strip())),
              view -> new LogWriter.Authorized(tenant, call.permissions().authorize(view), true));
    });
  }

  /** The entry that acknowledged each ID. */
  Map<String, Long> entriesById(int tenant) {
    Map<String, Long> entries = new HashMap<>();
    for (long entry : store.metadata().entries(tenant, RecordKind.ACKNOWLEDGED_GAPS.name(), 0)) {
      RecordKind.ACKNOWLEDGED_GAPS.decode(store.metadata().readContent(entry)).forEach(id -> entries.put(id, entry));
    }
    return entries;
  }
}
