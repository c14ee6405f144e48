package io.spike.store.audit;

import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.node.NodeErasure;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Accepts or rejects audit commands when they are applied. A node's access records (audit records of served requests)
 * are accepted once each, ordered by process start and record number; records are removed only when they are past their
 * retention. Pure; needs no key.
 */
final class AccessDecider {

  private static final long DAY_NANOS = 24L * 60 * 60 * 1_000_000_000;

  private AccessDecider() {}

  static Decision decide(AuditEvent event, LogView log) {
    AccessRecordProgress head = AccessRecordProgress.decodeOrEmpty(log.head());
    return switch (event) {
      // Under the name of a node's records or of the retention stream, it would overwrite that head and records would
      // be accepted twice.
      case AuditEvent.AccessDenied e ->
        head.equals(AccessRecordProgress.EMPTY) && !RetentionState.isRetentionState(log.head())
            ? Decision.accept(e)
            : Decision.refuse(new Refusal.Malformed());
      case AuditEvent.AccessRecorded e -> log.stream().equals(NodeErasure.stream(e.node()))
          ? decide(head, e)
          : Decision.refuse(new Refusal.Malformed());
      case AuditEvent.RetentionChanged e -> isValidRetention(e.accessDays()) && isValidRetention(e.denialDays())
          ? Decision.accept(e)
          : Decision.refuse(new Refusal.Malformed());
      case AuditEvent.RecordsRemoved e -> decideRemoval(RetentionState.decodeOrEmpty(log.head()), e, log);
    };
  }

  private static boolean isValidRetention(int days) {
    return days >= 0 && days <= AuditEvent.RetentionChanged.MAX_DAYS;
  }

  /** All or nothing: each entry must be of this tenant and kind, old enough, and after those already removed. */
  private static Decision decideRemoval(RetentionState head, AuditEvent.RecordsRemoved event, LogView log) {
    if (event.entries().isEmpty() || event.entries().size() > RetentionState.MAX_ENTRIES_PER_REMOVAL) {
      return Decision.refuse(new Refusal.Malformed());
    }
    int days = head.days(event.records());
    long before = head.removedUpTo(event.records());
    if (StorageSettings.of(log::head).enabled()) {
      long upTo = event.entries().getLast();
      OptionalLong time = log.packedRangeEndTime(upTo);
      return days > 0 && upTo > before && time.isPresent() && log.logTime() - time.getAsLong() >= days * DAY_NANOS
          ? Decision.accept(event, event.entries().size() == 1)
          : Decision.refuse(new Refusal.NothingNew());
    }
    for (long sequence : event.entries()) {
      Optional<Header> entry = sequence <= before ? Optional.empty() : log.entry(sequence).map(Entry::header);
      if (days == 0 || entry.isEmpty() || log.logTime() - entry.get().logTime() < days * DAY_NANOS) {
        return Decision.refuse(new Refusal.NothingNew());
      }
      if (entry.get().tenant() != log.tenant() || !event.records().isStoredIn(entry.get().kind())) {
        return Decision.refuse(new Refusal.Malformed());
      }
      before = sequence;
    }
    return Decision.accept(event);
  }

  /** Accepts the records if none is in the log yet. A gap before the first is allowed and stays visible in the log. */
  private static Decision decide(AccessRecordProgress head, AuditEvent.AccessRecorded event) {
    return head.covers(event.start(), event.first())
        ? Decision.refuse(new Refusal.NothingNew())
        : Decision.accept(event);
  }
}
