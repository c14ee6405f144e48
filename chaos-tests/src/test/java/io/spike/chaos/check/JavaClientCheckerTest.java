package io.spike.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.chaos.history.Event;
import io.spike.chaos.history.History;
import java.util.List;
import org.junit.jupiter.api.Test;

class JavaClientCheckerTest {
  private static final Event SUCCESS = new Event.ClientCall(0, 1, "");

  @Test
  void onlyFailedCallsAreReported() {
    assertThat(check(SUCCESS)).isEmpty();
    assertThat(check(SUCCESS, new Event.ClientCall(2, 3, "timed out"))).singleElement().asString()
        .contains("timed out");
  }

  @Test
  void historyWithoutCallsDoesNotPass() {
    assertThat(check()).hasSize(1);
  }

  private static List<String> check(Event... events) {
    return new JavaClientChecker().check(new History(List.of(events)));
  }
}
