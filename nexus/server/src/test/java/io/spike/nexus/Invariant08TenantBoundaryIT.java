package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two tenants have the same paths; no request in one reveals anything of the other. */
@ExtendWith(SharedCluster.class)
@Tag("core")
class Invariant08TenantBoundaryIT {

  private static final String PUT = "/v1/store/secrets";
  private static final String GET = PUT + "?action=get";
  private static final String POLICY = "/v1/acl/policy";
  private static final String APP = "spiffe://spike.ist/workload/boundary";
  private static final String SALT_APP = "spiffe://spike.ist/tenant/salt/app";
  private static final String PEPPER_APP = "spiffe://spike.ist/tenant/pepper/app";

  private RawHttps pilot;

  @BeforeEach
  void createTenants(TestCluster cluster) throws Exception {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    for (String tenant : new String[]{"salt", "pepper"}) {
      ok(pilot.post(PUT, "{\"path\":\"tenants/" + tenant + "/db\",\"values\":{\"v\":\"of " + tenant + "\"}}"));
    }
    policy("boundary", "^" + APP + "$", "^tenants/salt/.*$", "read");
  }

  private void policy(String name, String id, String path, String permission) throws Exception {
    ok(pilot.post(POLICY, "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"" + id + "\",\"pathPattern\":\"" + path
        + "\",\"permissions\":[\"" + permission + "\"]}"));
  }

  private static void ok(Response response) {
    assertThat(response.status()).as(response.body()).isEqualTo(200);
  }

  @Test
  void samePathIsSeparateSecretPerTenant() throws Exception {
    assertThat(pilot.post(GET, "{\"path\":\"tenants/salt/db\"}").body()).contains("of salt");
    assertThat(pilot.post(GET, "{\"path\":\"tenants/pepper/db\"}").body()).contains("of pepper");
    assertThat(pilot.post(GET, "{\"path\":\"db\"}").status()).isEqualTo(404);
  }

  @Test
  void policyGrantsAccessToItsTenant(TestCluster cluster) throws Exception {
    assertThat(cluster.client(0, APP).post(GET, "{\"path\":\"tenants/salt/db\"}").body()).contains("of salt");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tenants/pepper/db", "tenants/salt/../pepper/db", "tenants/salt/../../tenants/pepper/db",
      "/tenants/pepper/db", "tenants//pepper/db", "tenants/./pepper/db", "tenants/salt/tenants/pepper/db",
      "tenants/pepper/db/../../salt/db", "TENANTS/pepper/db", "tenants/pepper%2fdb", "tenants/%70epper/db",
      "tenants%2fpepper%2fdb", "tenants/salt/%2e%2e/pepper/db", "tenants/PEPPER/db", "tenants/pepper-archive/db",
      "tenants/salt-archive/db", "tenants/\u0440epper/db", "tenants/pepper\u200b/db", "\uff54enants/pepper/db"})
  void noPathSpellingEscapesTenant(String path, TestCluster cluster) throws Exception {
    for (int node = 0; node < 3; node++) {
      Response response = cluster.client(node, APP).post(GET, "{\"path\":\"" + path + "\"}");
      assertThat(response.status()).isIn(400, 401, 404);
      assertThat(response.body()).doesNotContain("of pepper");
    }
  }

  @Test
  void ciphertextDecryptsOnlyInItsTenant(TestCluster cluster) throws Exception {
    policy("boundary-salt", "^" + SALT_APP + "$", "^spike/system/cipher/exec$", "execute");
    policy("boundary-pepper", "^" + PEPPER_APP + "$", "^spike/system/cipher/exec$", "execute");
    byte[] blob = cluster.client(0, SALT_APP).octets("/v1/cipher/encrypt", "a text".getBytes(
        UTF_8)).bytes();

    assertThat(cluster.client(1, SALT_APP).octets("/v1/cipher/decrypt", blob).body()).isEqualTo("a text");
    assertThat(cluster.client(1, PEPPER_APP).octets("/v1/cipher/decrypt", blob).status()).isEqualTo(400);
    assertThat(pilot.octets("/v1/cipher/decrypt", blob).status()).as("the system tenant").isEqualTo(400);
  }
}
