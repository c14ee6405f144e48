package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.nexus.inspect.query.AuditGapId;
import java.util.List;
import java.util.Set;

/** Identifies gaps across queries, so that an acknowledgment covers one loss and not the next. */
final class GapIds {

  /** Their messages name the time of one event. */
  private static final Set<String> EVENTS = Set.of(AuditGap.TENANT_ERASED, AuditGap.RECORDS_MISSING,
      AuditGap.BACKUP_RESTORED, AuditGap.TENANT_MOVED, AuditGap.NODE_UNREACHABLE, AuditGap.RECORDS_PENDING,
      GapSearch.ACCOUNT_UNKNOWN);

  /** These last as long as a setting does. */
  private static final Set<String> CONDITIONS = Set.of(AuditGap.RECORDS_EXPIRED, AuditGap.VALUES_NOT_COMPARED,
      AuditGap.TEXT_NOT_SEARCHED);

  private GapIds() {}

  /** Tells a gap from the others of its tenant. */
  static String identityOf(AuditGap gap) {
    return gap.reason() + (EVENTS.contains(gap.reason()) ? " " + gap.message() : "");
  }

  /** Adds the ID to a gap of the rotation debt that nothing but an acknowledgment can remove. */
  static AuditGap identify(AuditGap gap) {
    if (!gap.ids().isEmpty() || !(EVENTS.contains(gap.reason()) || CONDITIONS.contains(gap.reason()))) {
      return gap;
    }
    return new AuditGap(gap.reason(), gap.tenant(), gap.message(),
        List.of(AuditGapId.of(gap.reason(), gap.tenant() + " " + identityOf(gap))));
  }
}
