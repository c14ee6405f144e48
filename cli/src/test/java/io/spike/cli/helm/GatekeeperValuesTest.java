package io.spike.cli.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatekeeperValuesTest {

  /** Without custom rules, Gatekeeper's chart sends it every resource, and no node can register while it is down. */
  @ParameterizedTest
  @ValueSource(strings = {"validating", "mutating"})
  void failClosedWebhookReceivesOnlyPods(String webhook) throws IOException {
    Manifest values = Manifest.parse(Files.readString(Path.of("../deploy/policies/gatekeeper/values.yaml"))).getFirst();
    assertThat(values.text(webhook + "WebhookFailurePolicy")).isEqualTo("Fail");
    assertThat(values.all(webhook + "WebhookCustomRules"))
        .filteredOn(rule -> !rule.texts("apiGroups").stream().allMatch(group -> group.endsWith(".gatekeeper.sh")))
        .flatMap(rule -> rule.texts("resources")).contains("pods")
        .isSubsetOf("pods", "pods/ephemeralcontainers", "pods/resize");
  }
}
