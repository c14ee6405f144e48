package io.spike.nexus.grant;

import io.spike.api.AccessEntry;
import java.util.Comparator;
import java.util.List;

/**
 * How a policy or a built-in role applies to a subject.
 *
 * @param state as in {@link AccessEntry}
 * @param isForMember whether the subject is a group, and only one of its members matches
 */
record Match(String state, String note, boolean isForMember) {

  static final Match ACTIVE = new Match(AccessEntry.ACTIVE, "");
  static final Match FOR_MEMBER = new Match(AccessEntry.ACTIVE, "for a member of the group", true);

  /** Active before possible before inactive; then the one that needs the least explanation. */
  static final Comparator<Match> STRONGEST_FIRST = Comparator
      .comparingInt(
          (Match match) -> List.of(AccessEntry.ACTIVE, AccessEntry.POSSIBLE, AccessEntry.INACTIVE).indexOf(match.state))
      .thenComparingInt(match -> match.note.length());

  Match(String state, String note) {
    this(state, note, false);
  }

  static Match possible(String doubt) {
    return new Match(AccessEntry.POSSIBLE, doubt);
  }

  boolean isInactive() {
    return state.equals(AccessEntry.INACTIVE);
  }
}
