package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.SecretValues;
import io.spike.testkit.process.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Pauses all processes for longer than an SVID's lifetime, as on a suspended laptop. */
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "takes minutes: part of scripts/nightly.sh")
@Tag("faults")
class HostSuspendIT {

  private static final Duration ASLEEP = Duration.ofSeconds(75);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String PATH = "dev/sleep";

  @Test
  void nodesRecoverAfterSuspendLongerThanSvidLifetime(@TempDir Path directory) throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"), "--svid-ttl", "30")) {
      Map<String, Long> before = cluster.processes();
      cluster.pauseAll(ASLEEP);
      long woken = System.nanoTime();
      try (SecretValues values = SecretValues.of(Map.of("value", "awake"));
          ProcessCluster.Client client = cluster.client()) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> client.spike().put(PATH, values));
      }
      Evidence.report("all processes asleep for %d s: the first write after %d ms", ASLEEP.toSeconds(),
          Duration.ofNanos(System.nanoTime() - woken).toMillis());
      for (String node : new String[]{"nexus-1", "nexus-2", "nexus-3"}) {
        try (ProcessCluster.Client client = cluster.client(node)) {
          await(node).atMost(TIMEOUT).ignoreExceptions().until(() -> {
            try (SecretValues found = Objects.requireNonNull(client.spike().get(PATH, 0))) {
              return found.toMap().equals(Map.of("value", "awake"));
            }
          });
        }
      }
      assertThat(cluster.processes()).isEqualTo(before);
    } catch (Exception | AssertionError e) {
      Evidence.saveLogs(HostSuspendIT.class, directory.resolve("cluster"));
      throw e;
    }
  }
}
