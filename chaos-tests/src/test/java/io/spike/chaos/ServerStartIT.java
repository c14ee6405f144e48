package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.platform.Platform;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A server that cannot start prints a one-line error that names the cause, and changes no file. */
@ExtendWith(SharedCluster.class)
@Tag("packaging")
class ServerStartIT {

  private static final String NODE = "nexus-3";
  private static final String NEXUS = "spike nexus: ";
  private static final String KEEPER = "spike keeper: ";
  private static final String NO_SOCKET = "unix:///no/such/socket";
  /** Stack traces and further errors, which must not precede the final line. */
  private static final String EXTRA_ERROR = "\\tat .*|Caused by: .*|spike .*";
  private static final int USAGE = 78;
  private static final int FAILED = 2;

  @Test
  @Tag("nightly")
  void startupFailureReportsCause(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
      Map<String, String> environment = cluster.environmentOf(NODE);
      Map<String, String> other = cluster.environmentOf("nexus-1");
      Path data = cluster.directory().resolve(NODE);
      cluster.stop(NODE);
      checkInvalidSettings(environment, cluster.environmentOf("keeper-1"));
      checkPortsInUse(cluster, environment, other);
      Map<String, String> before = hashes(data);
      assertStartFails(nexus(cluster, with(environment, "SPIKE_NEXUS_CLUSTER", UUID.randomUUID().toString())), FAILED,
          NEXUS,
          data.toString());
      assertThat(hashes(data)).isEqualTo(before);
      cluster.start(NODE);
      HealthChecks.awaitHealthy(client.spike());
    }
  }

  @Test
  void productionServerRequiresLinux() {
    assertStartFails(Spike.run(Map.of(Platform.VARIABLE, "portable"), "keeper", "--socket", NO_SOCKET,
        "--identity-timeout", "1s"), USAGE, KEEPER, "production servers need Linux");
  }

  @Test
  void secondBootstrapReportsNoChange(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
      String id = client.spike().cluster().clusterId();
      Spike.Result again = cluster.spikeAs("spiffe://spike.ist/spike/bootstrap",
          with(cluster.environmentOf(NODE), "SPIKE_BANNER_ENABLED", "false"), "bootstrap");
      assertThat(again.status()).as(again.err()).isZero();
      assertThat(again.err()).contains("spike bootstrap: already initialized; nothing was changed",
          "spike bootstrap: ignoring variable SPIKE_BANNER_ENABLED: ",
          "spike bootstrap: role KEEPER is spiffe://");
      assertThat(client.spike().cluster().clusterId()).isEqualTo(id);
    }
  }

  private static void checkInvalidSettings(Map<String, String> nexus, Map<String, String> keeper) {
    assertStartFails(Spike.run(nexus, "nexus", "--bogus"), USAGE, NEXUS, "--bogus");
    assertStartFails(Spike.run(with(nexus, "SPIKE_NEXUS_BOGUS", "1"), "nexus"), USAGE, NEXUS, "SPIKE_NEXUS_BOGUS");
    assertStartFails(Spike.run(nexus, "nexus", "--socket", NO_SOCKET, "--identity-timeout", "1s"), FAILED, NEXUS,
        "/no/such/socket");
    assertStartFails(Spike.run(with(keeper, "SPIKE_KEEPER_BOGUS", "1"), "keeper"), USAGE, KEEPER, "SPIKE_KEEPER_BOGUS");
    assertStartFails(Spike.run(keeper, "keeper", "--socket", NO_SOCKET, "--identity-timeout", "1s"), FAILED, KEEPER,
        "/no/such/socket");
  }

  private static void checkPortsInUse(ProcessCluster cluster, Map<String, String> environment,
      Map<String, String> other) {
    for (String variable : List.of("SPIKE_NEXUS_TLS_PORT", "SPIKE_NEXUS_HEALTH_PORT")) {
      String taken = Objects.requireNonNull(other.get(variable));
      assertStartFails(nexus(cluster, with(environment, variable, taken)), FAILED, NEXUS, taken);
    }
    String taken = Objects.requireNonNull(other.get("SPIKE_NEXUS_HEALTH_PORT"));
    assertStartFails(cluster.spikeAs("spiffe://spike.ist/spike/keeper/keeper-9", environment, "keeper", "--listen",
        "127.0.0.1:0", "--health", taken), FAILED, KEEPER, taken);
  }

  private static Spike.Result nexus(ProcessCluster cluster, Map<String, String> environment) {
    return cluster.spikeAs("spiffe://spike.ist/spike/nexus/" + NODE, environment, "nexus");
  }

  private static Map<String, String> with(Map<String, String> environment, String name, String value) {
    Map<String, String> changed = new HashMap<>(environment);
    changed.put(name, value);
    return changed;
  }

  private static void assertStartFails(Spike.Result result, int status, String program, String cause) {
    List<String> lines = result.err().lines().toList();
    assertThat(result.status()).as(result.err()).isEqualTo(status);
    assertThat(result.out()).isEmpty();
    assertThat(lines.getLast()).as(result.err()).startsWith(program).contains(cause).doesNotContain("..");
    assertThat(lines.subList(0, lines.size() - 1)).as(result.err()).noneMatch(line -> line.matches(EXTRA_ERROR));
  }

  /** The hash of every file in the directory, except RocksDB's info logs. */
  private static Map<String, String> hashes(Path data) throws Exception {
    Map<String, String> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
        hashes.put(data.relativize(file).toString(), HexFormat.of().formatHex(hash));
      }
    }
    hashes.keySet().removeIf(name -> name.startsWith("store/LOG"));
    return hashes;
  }
}
