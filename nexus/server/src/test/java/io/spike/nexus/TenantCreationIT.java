package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default, where a write does not create its tenant. The fixtures of most other tests turn that on. */
@Tag("faults")
class TenantCreationIT {

  @Test
  void onlyImportCreatesMissingTenant(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_AUTO_CREATE_TENANTS", "false"))) {
      RawHttps pilot = cluster.client(0, TestCluster.SUPERUSER);
      RawHttps.Response put = pilot.post("/v1/store/secrets", "{\"path\":\"tenants/pepsi/db\",\"values\":{}}");
      assertThat(put.status()).isEqualTo(404);
      assertThat(put.header("X-Spike-Message")).contains("spike tenant create");
      for (String route : new String[]{"data", "metadata"}) {
        RawHttps.Response vaultResponse = pilot.text("POST", "/v1/pepsi/secret/" + route + "/db",
            route.equals("data") ? "{\"data\":{}}" : "{\"max_versions\":1}");
        assertThat(vaultResponse.status()).isEqualTo(404);
        assertThat(vaultResponse.body()).contains("namespace not found", "spike tenant create");
      }
      assertThat(pilot.post("/v1/acl/policy",
          "{\"name\":\"workloads\",\"spiffeidPattern\":\"^spiffe://spike\\\\.ist/tenant/.*$\","
              + "\"pathPattern\":\"^spike/system/cipher/exec$\",\"permissions\":[\"execute\"]}")
          .status()).isEqualTo(200);
      RawHttps pepsi = cluster.client(0, "spiffe://spike.ist/tenant/pepsi/workload/app");
      RawHttps.Response response = pepsi.octets("/v1/cipher/encrypt", "spike".getBytes(UTF_8));
      assertThat(response.status()).isEqualTo(404);
      assertThat(response.header("X-Spike-Message")).contains("spike tenant create");

      for (boolean dryRun : new boolean[]{true, false}) {
        assertThat(pilot.post("/v1/operator/import", """
            {"path":"tenants/pepsi/db","version":1,"values":{},"createdTime":"2026-01-01T00:00:00Z",
             "secretCreatedTime":"2026-01-01T00:00:00Z","dryRun":%s}""".formatted(dryRun)).status()).isEqualTo(200);
        assertThat(pepsi.octets("/v1/cipher/encrypt", "spike".getBytes(UTF_8)).status()).isEqualTo(dryRun ? 404 : 200);
      }
    }
  }
}
