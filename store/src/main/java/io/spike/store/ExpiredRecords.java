package io.spike.store;

import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.audit.RetentionState.AuditKind;
import io.spike.store.entry.Header;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlProposalBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Finds audit records (of served and of denied requests) that are past their tenant's retention period, and builds the
 * proposals that remove them. Scans the log up to the entries of that age. Thread-safe.
 */
public final class ExpiredRecords {

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;

  ExpiredRecords(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** One kind of record in one tenant. */
  public record Category(int tenant, AuditKind kind) {}

  /** Retention in days for each tenant and kind of record. Omits unlimited retention and tenants without keys. */
  public Map<Category, Integer> retentionDays() {
    Map<Category, Integer> retentionDays = new LinkedHashMap<>();
    for (int tenant : new TreeMap<>(log.state().tenants()).keySet()) {
      RetentionState retention = log.retention(tenant);
      for (AuditKind kind : AuditKind.values()) {
        if (retention.days(kind) > 0 && unsealed.get().keys().of(tenant).isPresent()) {
          retentionDays.put(new Category(tenant, kind), retention.days(kind));
        }
      }
    }
    return retentionDays;
  }

  /** The newest entry that is at least {@code days} old in log time; 0 if none. */
  public long newestExpiredSequence(LogState view, int days) {
    return log.sequenceAt(view.logTime() - Duration.ofDays(days).toNanos(), view.sequence());
  }

  /**
   * Entries after {@code from}, up to {@code upTo}, that still hold records with a retention of {@code days}.
   *
   * @param retentionDays the result of {@link #retentionDays}
   */
  public Map<Category, List<Long>> find(Map<Category, Integer> retentionDays, int days, long from, long upTo) {
    Map<Category, List<Long>> found = new LinkedHashMap<>();
    for (long sequence = from + 1; sequence <= upTo; sequence++) {
      Header header = log.requireEntry(sequence).header();
      for (AuditKind kind : AuditKind.values()) {
        Category category = new Category(header.tenant(), kind);
        if (kind.isStoredIn(header.kind()) && retentionDays.getOrDefault(category, 0) == days
            && sequence > log.retention(header.tenant()).removedUpTo(kind)) {
          found.computeIfAbsent(category, _ -> new ArrayList<>()).add(sequence);
        }
      }
    }
    return found;
  }

  /**
   * Builds the control proposal that removes the records of these entries, at most
   * {@link RetentionState#MAX_ENTRIES_PER_REMOVAL}.
   *
   * @param caller this node; its {@code policy} field holds the reason for the audit record
   */
  public byte[] buildRemovalProposal(Category category, List<Long> entries, Caller caller) {
    UnsealedState unsealedState = unsealed.get();
    return new ControlProposalBuilder(unsealedState.keys().root(),
        SealManager.requireKeys(unsealedState, category.tenant), caller,
        new AuditEvent.RecordsRemoved(category.kind, List.copyOf(entries))).encrypt();
  }
}
