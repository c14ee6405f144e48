package io.spike.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Result;
import io.spike.chaos.history.Workload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each restore ends at position 10, and a change's time is its position. */
class RestoredHistoryTest {

  private static final Map<String, String> DATA = Map.of(Request.REQUEST_ID_FIELD, "PUT");
  private static final Event STORED = new Event.StoredVersion("key", 1, DATA);

  private static RestoredHistory restored(Event... events) {
    return new RestoredHistory(Histories.history(events), 10);
  }

  private static Operation change(Action action, long time, Outcome outcome) {
    return new Operation(time, time, "nexus-1",
        new Request(Workload.DESTROY, action, Api.NATIVE, "key", action.name(), 0, DATA),
        new Result(outcome, 0, "", 1, Map.of(), List.of(), outcome == Outcome.OK ? time : 0));
  }

  private static Operation put(long position) {
    return change(Action.PUT, position, Outcome.OK);
  }

  private static Operation destroy(long position) {
    return change(Action.DESTROY, position, Outcome.OK);
  }

  @Test
  void stateHasExactlyTheWritesUpToThePosition() {
    assertThat(restored(put(10), STORED).checkPrefix()).isEmpty();
    assertThat(restored(put(11)).checkPrefix()).isEmpty();
    assertThat(restored(put(10)).checkPrefix()).hasSize(1);
    assertThat(restored(put(11), STORED).checkPrefix()).hasSize(1);
    assertThat(restored(STORED).checkPrefix()).hasSize(1);
    assertThat(restored(put(10), new Event.StoredVersion("key", 2, DATA)).checkPrefix()).hasSize(1);
  }

  @Test
  void onlyDestructionsUpToThePositionApply() {
    assertThat(restored(put(1), destroy(10)).checkPrefix()).isEmpty();
    assertThat(restored(put(1), destroy(10), STORED).checkPrefix()).hasSize(1);
    assertThat(restored(put(1), destroy(11)).checkPrefix()).hasSize(1);
  }

  @Test
  void writeWithoutResponseMaySurviveUnlessItFollowsLostChange() {
    Operation unknown = change(Action.PUT, 12, Outcome.UNKNOWN);
    assertThat(restored(unknown).checkPrefix()).isEmpty();
    assertThat(restored(unknown, STORED).checkPrefix()).isEmpty();
    assertThat(restored(destroy(11), unknown, STORED).checkPrefix()).hasSize(1);
  }

  @Test
  void safePositionMustBeAtTheTargetWhenItIsReported() {
    Event outage = new Event.TargetOutage(2, 6);
    assertThat(restored(outage, put(3), new Event.Safe(7, "nexus-1", 10)).checkSafePositions()).isEmpty();
    assertThat(restored(outage, put(3), new Event.Safe(5, "nexus-1", 3)).checkSafePositions()).hasSize(1);
    assertThat(restored(new Event.Safe(12, "nexus-1", 11)).checkSafePositions()).hasSize(1);
  }

  @Test
  void onlyCiphertextsFromTheFinalOutageMayBeLost() {
    Event loss = new Event.SiteLost(9, 5);
    assertThat(restored(loss, new Event.Ciphertext(6, "transit", "no key")).checkCiphertexts()).isEmpty();
    assertThat(restored(loss, new Event.Ciphertext(4, "transit", "no key")).checkCiphertexts()).hasSize(1);
  }
}
