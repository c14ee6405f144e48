package io.spike.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.chaos.history.Event;
import io.spike.chaos.history.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthCheckerTest {

  private static final Event READY = readiness(0, "nexus-1", true);

  @Test
  void readyNodeThatFailsForTenSecondsIsReported() {
    assertThat(check(READY, failure(1), failure(10))).isEmpty();
    assertThat(check(READY, failure(1), failure(11))).singleElement().asString().contains("nexus-1 was ready");
    assertThat(check(READY, failure(1), failure(11), readiness(20, "nexus-1", false))).hasSize(1);
  }

  @Test
  void servedRequestEndsSeriesOfFailures() {
    assertThat(check(READY, failure(1), Histories.put(5, "a", Outcome.OK, 1), failure(11))).isEmpty();
    assertThat(check(READY, failure(1), Histories.put(5, "a", Outcome.REJECTED, 0), failure(11))).isEmpty();
  }

  @Test
  void unreadyNodeMayFail() {
    assertThat(check(READY, readiness(0, "nexus-2", true), failure(1), readiness(4, "nexus-1", false), failure(15),
        readiness(30, "nexus-1", true), failure(30))).isEmpty();
  }

  @Test
  void outageIsReportedOnlyWhileRequestsFail() {
    Event outage = new Event.ReportedOutage(5 * Histories.SECOND, 6 * Histories.SECOND, "quorum-lost");
    assertThat(check(failure(1), outage)).singleElement().asString().contains("quorum-lost");
    assertThat(check(failure(5), outage)).isEmpty();
  }

  private static Event readiness(long second, String node, boolean ready) {
    return new Event.Readiness(second * Histories.SECOND, node, ready);
  }

  private static Event failure(long second) {
    return Histories.put(second, "r" + second, Outcome.UNKNOWN, 0);
  }

  private static List<String> check(Event... events) {
    return new HealthChecker().check(Histories.history(events));
  }
}
