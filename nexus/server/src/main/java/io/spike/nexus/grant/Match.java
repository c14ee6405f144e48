package io.spike.nexus.grant;

import io.spike.api.AccessEntry;
import java.util.Comparator;
import java.util.List;

/**
 * How a policy or a built-in role applies to a subject.
 *
 * @param state as in {@link AccessEntry}
 */
record Match(String state, String note) {

  static final Match ACTIVE = new Match(AccessEntry.ACTIVE, "");
  static final Match FOR_MEMBER = new Match(AccessEntry.ACTIVE, "for a member of the group");

  /** Active before possible before inactive; then the one that needs the least explanation. */
  static final Comparator<Match> STRONGEST_FIRST = Comparator
      .comparingInt(
          (Match match) -> List.of(AccessEntry.ACTIVE, AccessEntry.POSSIBLE, AccessEntry.INACTIVE).indexOf(match.state))
      .thenComparingInt(match -> match.note.length());

  static Match possible(String doubt) {
    return new Match(AccessEntry.POSSIBLE, doubt);
  }

  boolean isInactive() {
    return state.equals(AccessEntry.INACTIVE);
  }
}
