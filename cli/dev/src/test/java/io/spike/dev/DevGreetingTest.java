package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.dev.DevGreeting.State;
import org.junit.jupiter.api.Test;

class DevGreetingTest {

  @Test
  void onlyServingClusterSuggestsWrite() {
    assertThat(DevGreeting.nextCommands(State.SERVING, "")).anyMatch(command -> command.startsWith("secret put"));
    assertThat(DevGreeting.nextCommands(State.WAITING_FOR_OPERATOR, "")).singleElement().asString()
        .startsWith("status");
  }
}
