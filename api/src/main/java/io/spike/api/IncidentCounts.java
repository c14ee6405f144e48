package io.spike.api;

import java.util.Collection;
import java.util.function.ToLongFunction;

/**
 * The rows of an incident's to-do list by state. Each row counts once.
 *
 * @param exposed the subject can still use them
 * @param replaced their revocation is not confirmed
 * @param unknown the cluster cannot tell
 * @param resolved by evidence, or confirmed by a person
 * @param accepted the accepted risks
 */
@Json
public record IncidentCounts(long exposed, long replaced, long unknown, long resolved, long accepted) {

  public static IncidentCounts of(Collection<IncidentItem> rows) {
    ToLongFunction<IncidentItem.State> count = state -> rows.stream().filter(row -> row.state() == state).count();
    long accepted = rows.stream().filter(IncidentItem::isAccepted).count();
    return new IncidentCounts(count.applyAsLong(IncidentItem.State.EXPOSED),
        count.applyAsLong(IncidentItem.State.REPLACED),
        count.applyAsLong(IncidentItem.State.UNKNOWN), count.applyAsLong(IncidentItem.State.RESOLVED) - accepted,
        accepted);
  }

  /** Such as {@code 2 exposed, 5 resolved, 1 accepted risk}. */
  public String describe() {
    return (exposed == 0 ? "" : exposed + " exposed, ") + (replaced == 0 ? "" : replaced + " replaced, ")
        + (unknown == 0 ? "" : unknown + " unknown, ") + resolved + " resolved" + describeAccepted();
  }

  String describeAccepted() {
    return accepted == 0 ? "" : ", " + accepted + (accepted == 1 ? " accepted risk" : " accepted risks");
  }
}
