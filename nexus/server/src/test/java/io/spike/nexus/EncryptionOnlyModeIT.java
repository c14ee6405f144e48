package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lite mode persists the cipher's keys. Its routes are in {@code exchanges-lite.txt}. */
@Tag("faults")
class EncryptionOnlyModeIT {

  private static final String LITE = "spiffe://spike.ist/spike/workload/role/lite";
  private static final String PEPSI = "spiffe://spike.ist/tenant/pepsi/spike/workload/role/lite";

  @Test
  void encryptionOnlyNodeStillDecryptsAfterRestart(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.lite(data, 1)) {
      RawHttps workload = cluster.client(0, LITE);
      RawHttps pilot = cluster.client(0, TestCluster.SUPERUSER);
      byte[] blob = workload.octets("/v1/cipher/encrypt", "spike".getBytes(UTF_8)).bytes();
      assertThat(pilot.octets("/v1/cipher/decrypt", blob).body()).isEqualTo("spike");
      cluster.stop(0);
      cluster.start(0);
      cluster.awaitServing();
      assertThat(workload.octets("/v1/cipher/decrypt", blob).body()).as("the key outlives a restart")
          .isEqualTo("spike");
    }
  }

  /** Lite mode has no secret writes, which would otherwise create the tenant. */
  @Test
  void firstEncryptionCreatesCallersTenant(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_BACKEND_STORE", "lite",
        "SPIKE_TRUST_ROOT_LITE_WORKLOAD", "spike.ist,spike.ist/tenant/pepsi"))) {
      RawHttps pepsi = cluster.client(0, PEPSI);
      byte[] blob = pepsi.octets("/v1/cipher/encrypt", "spike".getBytes(UTF_8)).bytes();
      assertThat(pepsi.octets("/v1/cipher/decrypt", blob).body()).isEqualTo("spike");
      assertThat(cluster.client(0, LITE).octets("/v1/cipher/decrypt", blob).status()).as("the tenant has its own key")
          .isEqualTo(400);
    }
  }
}
