package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Automatic tenant creation turned off. Most other tests rely on the default, where the first write creates a tenant.
 */
@Tag("faults")
class TenantCreationIT {

  @Test
  void disabledAutoCreationCreatesNoTenant(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_AUTO_CREATE_TENANTS", "false"))) {
      RawHttps pilot = cluster.client(0, TestCluster.SUPERUSER);
      assertThat(pilot.post("/v1/store/secrets", "{\"path\":\"tenants/pepsi/db\",\"values\":{}}").status())
          .isEqualTo(404);
      for (String route : new String[]{"data", "metadata"}) {
        RawHttps.Response vaultResponse = pilot.text("POST", "/v1/pepsi/secret/" + route + "/db",
            route.equals("data") ? "{\"data\":{}}" : "{\"max_versions\":1}");
        assertThat(vaultResponse.status()).isEqualTo(404);
        assertThat(vaultResponse.body()).isEqualTo("{\"errors\":[\"namespace not found\"]}");
      }
      assertThat(pilot.post("/v1/acl/policy",
          "{\"name\":\"workloads\",\"spiffeidPattern\":\"^spiffe://spike\\\\.ist/tenant/.*$\","
              + "\"pathPattern\":\"^spike/system/cipher/exec$\",\"permissions\":[\"execute\"]}")
          .status()).isEqualTo(200);
      RawHttps pepsi = cluster.client(0, "spiffe://spike.ist/tenant/pepsi/workload/app");
      RawHttps.Response response = pepsi.octets("/v1/cipher/encrypt", "spike".getBytes(UTF_8));
      assertThat(response.status()).isEqualTo(404);
      assertThat(response.header("X-Spike-Message")).isEqualTo("there is no such tenant");
    }
  }
}
