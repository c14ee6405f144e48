package io.spike.nexus.inspect.access;

import io.spike.api.AuditGap;
import io.spike.api.EscapedIds;
import io.spike.nexus.access.Principal;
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
            + "; have them log in, or run 'spike auth block' for those who have left")))
        .toList();
  }
}
