package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Invalid commands print a short error that names the cause, and exit with the right code. */
@ExtendWith(SharedCluster.class)
@Tag("packaging")
class BadInputIT {

  private static final int USAGE = 1;
  private static final int UNAVAILABLE = 2;
  private static final int DENIED = 3;
  private static final int NOT_FOUND = 4;

  @Test
  void usageErrorsNameInvalidArgument(ProcessCluster cluster) {
    assertFails(run(cluster, "secret", "get", "a", "--bogus"), USAGE, "--bogus");
    assertFails(run(cluster, "secrets"), USAGE, "secrets");
    assertFails(run(cluster, "secret", "get", "bad\tpath"), USAGE, "control characters");
    assertFails(run(cluster, "secret", "put", "a", "novalue"), USAGE, "argument 1");
    assertFails(run(cluster, "secret", "put", "a", "k=@/no/such/file"), USAGE, "/no/such/file");
    assertFails(run(cluster, "secret", "get", "a", "--version", "x"), USAGE, "x");
    assertFails(run(cluster, "dev", "--nodes", "0"), USAGE, "--nodes");
  }

  @Test
  void helpFlagAndHelpCommandAgree() {
    Map.of("nexus", "SPIKE_NEXUS_DATA_DIR", "keeper", "SPIKE_KEEPER_TLS_PORT", "bootstrap", "--force", "dev", "--nodes")
        .forEach((program, flag) -> assertThat(Spike.run(Map.of(), program, "--help").orFail().out()).contains(flag)
            .isEqualTo(Spike.run(Map.of(), "help", program).orFail().out()));
  }

  @Test
  void unknownSecretPathOrNodeNameIsReported(ProcessCluster cluster) {
    assertFails(run(cluster, "secret", "get", "no/such/secret"), NOT_FOUND, "not found");
    assertFails(run(cluster, "dev", "kill", "nexus-9", "--data-dir", cluster.directory().toString()), UNAVAILABLE,
        "nexus-9");
  }

  @Test
  void missingSocketErrorNamesPath(ProcessCluster cluster) {
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("SPIFFE_ENDPOINT_SOCKET", "unix:///no/such/socket");
    assertFails(Spike.run(environment, "secret", "list", "--timeout", "2s"), UNAVAILABLE, "/no/such/socket");
  }

  @Test
  void wrongTrustRootIsRejected(ProcessCluster cluster) {
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("SPIKE_TRUST_ROOT_NEXUS", "other.example");
    assertFails(Spike.run(environment, "secret", "list", "--timeout", "5s"), UNAVAILABLE,
        "spiffe://spike.ist/spike/nexus");
  }

  @Test
  void callerWithoutPermissionIsDenied(ProcessCluster cluster) {
    String nobody = "spiffe://spike.ist/workload/nobody-" + UUID.randomUUID();
    assertFails(cluster.spikeAs(nobody, "secret", "list"), DENIED, "Unauthorized");
    assertFails(cluster.spikeAs(nobody, "secret", "put", "denied/by/all", "a=b"), DENIED, "Unauthorized");
    assertThat(
        Spike.run(cluster.environment(), "audit", "query", "--kind", "AccessDenied", "-f", "json").orFail().out())
        .as("recorded denials").contains(nobody);
    assertFails(run(cluster, "secret", "get", "denied/by/all"), NOT_FOUND, "not found");
  }

  private static Spike.Result run(ProcessCluster cluster, String... arguments) {
    Path home = cluster.directory().resolveSibling("");
    return Spike.runIn(home, "", arguments);
  }

  private static void assertFails(Spike.Result result, int status, String expectedMessage) {
    assertThat(result.status()).as(result.err()).isEqualTo(status);
    assertThat(result.err()).contains(expectedMessage);
    assertThat(result.err().strip().lines()).as(result.err()).hasSizeLessThanOrEqualTo(2);
    assertThat(result.out()).isEmpty();
  }
}
