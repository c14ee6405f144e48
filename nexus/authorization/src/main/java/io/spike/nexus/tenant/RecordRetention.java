package io.spike.nexus.tenant;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.proposal.Mutation;

/** Reads and changes how long a tenant's audit records of allowed and denied requests are retained. Thread-safe. */
public final class RecordRetention {

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final LogWriter writer;

  public RecordRetention(EventStore store, Tenants tenants, LogReader reader, LogWriter writer) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
  }

  public Result<RetentionState> get(Call call, String tenant) throws Exception {
    return reader.read(call, _ -> store.log().retention(tenants.requireNumber(tenant)));
  }

  /**
   * Changes the retention periods.
   *
   * @param tenant the tenant's name; empty for records that belong to no tenant
   * @param accessDays days to retain access records; 0 for no limit
   * @param denialDays days to retain denials, likewise
   */
  public Result<RetentionState> change(Call call, String tenant, int accessDays, int denialDays) throws Exception {
    return change(call, tenant, accessDays, denialDays, get(call, tenant).value().keepsSummary());
  }

  /** @param keepsSummary whether the summary of reads outlives the access records */
  public Result<RetentionState> change(Call call, String tenant, int accessDays, int denialDays, boolean keepsSummary)
      throws Exception {
    int number = tenants.requireNumberAfterCatchUp(call, tenant);
    if (keepsSummary && !store.log().storage().enabled()) {
      throw Failure
          .badRequest("there is no summary to keep until compaction is on; run 'spike audit storage set' first");
    }
    Result<Long> written = writer.write(call, number,
        Mutation.of(tenant, new AuditEvent.RetentionChanged(accessDays, denialDays, keepsSummary)));
    Await.on(store.log().await(written.position().sequence()), call.deadline());
    return new Result<>(store.log().retention(number), written.position());
  }
}
