package io.spike.store.audit;

import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.node.NodeErasure;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.Optional;

/**
 * Whether the log takes records of a node: each number once, in the order of starts and numbers; and whether some are old enough to go.
 * Pure, and needs no key.
 */
final class AccessDecider {

  private static final long DAY = 24L * 60 * 60 * 1_000_000_000;

  private AccessDecider() {}

  static Decision decide(AuditEvent event, LogView log) {
    AccessHead head = AccessHead.find(log.head());
    return switch (event) {
      // Under the name of a node's records, or of retention, it would take the place of that head, and they would come twice.
      case AuditEvent.AccessDenied e -> head.equals(AccessHead.EMPTY) && !RetentionHead.is(log.head())
          ? Decision.accept(e)
          : Decision.refuse(new Refusal.Malformed());
      case AuditEvent.AccessRecorded e -> log.stream().equals(NodeErasure.stream(e.node()))
          ? decide(head, e)
          : Decision.refuse(new Refusal.Malformed());
      case AuditEvent.RetentionChanged e -> isTerm(e.answers()) && isTerm(e.denials())
          ? Decision.accept(e)
          : Decision.refuse(new Refusal.Malformed());
      case AuditEvent.RecordsRemoved e -> remove(RetentionHead.find(log.head()), e, log);
    };
  }

  private static boolean isTerm(int days) {
    return days >= 0 && days <= AuditEvent.RetentionChanged.MAX_DAYS;
  }

  /** Takes all of them or none: each of this tenant and kind, old enough, and behind those that went before. */
  private static Decision remove(RetentionHead head, AuditEvent.RecordsRemoved event, LogView log) {
    if (event.entries().isEmpty() || event.entries().size() > RetentionHead.MAX_REMOVED) {
      return Decision.refuse(new Refusal.Malformed());
    }
    int days = head.days(event.which());
    long before = head.removed(event.which());
    for (long sequence : event.entries()) {
      Optional<Header> entry = sequence <= before ? Optional.empty() : log.entry(sequence).map(Entry::header);
      if (days == 0 || entry.isEmpty() || log.logTime() - entry.get().logTime() < days * DAY) {
        return Decision.refuse(new Refusal.NothingNew());
      }
      if (entry.get().tenant() != log.tenant() || !event.which().areIn(entry.get().kind())) {
        return Decision.refuse(new Refusal.Malformed());
      }
      before = sequence;
    }
    return Decision.accept(event);
  }

  /** Takes them when none of them is there. Numbers may be missing before the first, and stay so: the log shows the gap. */
  private static Decision decide(AccessHead head, AuditEvent.AccessRecorded event) {
    return head.covers(event.start(), event.first())
        ? Decision.refuse(new Refusal.NothingNew())
        : Decision.accept(event);
  }
}
