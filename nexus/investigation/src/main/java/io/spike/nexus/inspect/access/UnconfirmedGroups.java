package io.spike.nexus.inspect.access;

import io.spike.api.AuditGap;
import io.spike.api.access.EscapedIds;
import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.query.AuditGapId;
import io.spike.nexus.issuer.KnownCallers;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the identities whose groups decide a report, although no recent login has confirmed them. A provider does
 * not report that someone has left, so such a report is incomplete. Not thread-safe.
 */
public final class UnconfirmedGroups {

  private static final int MAX_NAMED = 10;

  private final SortedSet<String> identities = new TreeSet<>();
  private final SortedSet<String> ids = new TreeSet<>();

  /** One acknowledgment covers all short absences, or every weekend would need another. A long one needs its own. */
  public void add(KnownCallers.RecordedCaller caller) {
    add(caller.principal());
    ids.add(AuditGapId.of(AuditGap.GROUPS_UNCONFIRMED,
        caller.longAbsentSince() == null ? "" : caller.principal() + " " + caller.longAbsentSince()));
  }

  public void add(Principal caller) {
    identities.add(EscapedIds.toReadable(caller.toString()));
  }

  public List<AuditGap> appendTo(List<AuditGap> gaps) {
    if (identities.isEmpty()) {
      return gaps;
    }
    return Stream.concat(gaps.stream(), Stream.of(new AuditGap(AuditGap.GROUPS_UNCONFIRMED, "",
        "the result depends on groups that no recent login has confirmed, including those of "
            + identities.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
            + "; have them log in, or run 'spike auth block' for those who have left",
        List.copyOf(ids))))
        .toList();
  }
}
