package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.TrustRoot;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeVariablesTest {

  @Test
  void nodeVariableOverridesOnlyThatNode() throws DevException {
    NodeVariables variables = new NodeVariables(Map.of("A", "all", "nexus-1:A", "one", "nexus-10:B", "ten"));
    variables.validateForNodeCount(10);
    assertThat(variables.forNode("nexus-1", true)).isEqualTo(Map.of("A", "one"));
    assertThat(variables.forNode("nexus-2", false)).isEqualTo(Map.of("A", "all"));
    assertThat(variables.forNode("nexus-10", false)).isEqualTo(Map.of("A", "all", "B", "ten"));
  }

  @Test
  void consoleSettingWithoutNodePrefixAppliesOnlyToNodeServingConsole() {
    String name = "SPIKE_NEXUS_CONSOLE_URL";
    NodeVariables variables = new NodeVariables(Map.of(name, "common", "nexus-3:" + name, "third"));
    assertThat(variables.forNode("nexus-1", true)).isEqualTo(Map.of(name, "common"));
    assertThat(variables.forNode("nexus-2", false)).isEmpty();
    assertThat(variables.forNode("nexus-3", false)).isEqualTo(Map.of(name, "third"));
  }

  @Test
  void rejectsUnknownNodeOrMissingName() {
    for (String name : List.of("nexus-3:A", "keeper-1:A", ":A")) {
      assertThatThrownBy(() -> new NodeVariables(Map.of(name, "x")).validateForNodeCount(2))
          .hasMessage("--set " + name + " names an unknown node; use nexus-1, nexus-2");
    }
    assertThatThrownBy(() -> new NodeVariables(Map.of("nexus-1:", "x")).validateForNodeCount(2))
        .hasMessageContaining("has no variable name");
  }

  @Test
  void rejectsSamePortForSeveralNodes() {
    for (String name : List.of("SPIKE_NEXUS_TLS_PORT", "SPIKE_NEXUS_HEALTH_PORT", "SPIKE_NEXUS_VAULT_PORT")) {
      for (String port : List.of("8200", ":8200", "127.0.0.1:8200")) {
        NodeVariables common = new NodeVariables(Map.of(name, port));
        assertThatThrownBy(() -> common.validateForNodeCount(2))
            .hasMessage("--set " + name + " gives several nodes the same port; name one node, as in nexus-2:" + name);
        assertThatNoException().isThrownBy(() -> common.validateForNodeCount(1));
        assertThatNoException()
            .isThrownBy(() -> new NodeVariables(Map.of(name, port, "nexus-2:" + name, "8201")).validateForNodeCount(2));
      }
      assertThatNoException().isThrownBy(() -> new NodeVariables(Map.of(name, "127.0.0.1:0")).validateForNodeCount(2));
    }
  }

  @Test
  void unknownNodeIsRejectedBeforeFreshOptionDeletesData(@TempDir Path data) throws IOException {
    Path layout = Files.writeString(data.resolve(ClusterLayout.FILE), "kept");
    DevCluster.Settings settings = new DevCluster.Settings(data, ClusterLayout.FIRST_PORT, 0, 0, 0, true, false,
        TrustRoot.parseList("--trust-root", "spike.ist", "spike.ist").getFirst(), Duration.ofHours(1), 512,
        new NodeVariables(Map.of("nexus-4:A", "x")));
    PrintWriter ignored = new PrintWriter(Writer.nullWriter());
    assertThatThrownBy(() -> DevCluster.run(settings, ignored, ignored)).hasMessageContaining("unknown node");
    assertThat(layout).hasContent("kept");
  }
}
