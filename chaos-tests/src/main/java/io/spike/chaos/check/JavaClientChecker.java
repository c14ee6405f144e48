package io.spike.chaos.check;

import io.spike.chaos.history.Event;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Seconds;
import java.util.List;

/** Checks that the Java client, with its default timeout, hides one faulty node from the application. */
public final class JavaClientChecker implements Checker {
  @Override
  public List<String> check(History history) {
    List<Event.ClientCall> calls = history.eventsOfType(Event.ClientCall.class).toList();
    if (calls.isEmpty()) {
      return List.of("the Java client completed no call");
    }
    return calls.stream().filter(call -> !call.error().isEmpty()).map(call -> "a call from %s to %s failed: %s"
        .formatted(Seconds.format(call.call()), Seconds.format(call.end()), call.error())).toList();
  }
}
