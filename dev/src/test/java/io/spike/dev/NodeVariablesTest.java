package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeVariablesTest {

  @Test
  void aVariableForOneNodeOverridesTheCommonOneThereAndNowhereElse() throws DevException {
    NodeVariables variables = new NodeVariables(Map.of("A", "all", "nexus-1:A", "one", "nexus-10:B", "ten"));
    variables.requireNodes(List.of("nexus-1", "nexus-2", "nexus-10"));
    assertThat(variables.of("nexus-1")).isEqualTo(Map.of("A", "one"));
    assertThat(variables.of("nexus-2")).isEqualTo(Map.of("A", "all"));
    assertThat(variables.of("nexus-10")).isEqualTo(Map.of("A", "all", "B", "ten"));
  }

  @Test
  void anUnknownNodeOrAMissingNameIsRefused() {
    for (String name : List.of("nexus-4:A", "keeper-1:A", ":A", "nexus-1:")) {
      assertThatThrownBy(() -> new NodeVariables(Map.of(name, "x")).requireNodes(List.of("nexus-1", "nexus-2")))
          .hasMessageContaining("--set " + name + " ").hasMessageContaining("nexus-1, nexus-2");
    }
  }
}
