package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two deployments whose identities one SPIRE server signs are isolated only by their SPIFFE ID paths. */
@ExtendWith(SharedCluster.class)
class DedicatedDeploymentIT {

  private static final String PEPSI = "spiffe://spike.ist/tenant/pepsi";

  /** The roles of tenant pepsi's dedicated deployment, with its trust root spelled as {@code root}. */
  private static Roles pepsi(String root) {
    Map<String, String> environment = new HashMap<>(Map.of("SPIKE_TRUST_ROOT", "spike.ist"));
    for (Role role : Role.values()) {
      environment.put(role.variable(), root);
    }
    return Roles.from(environment);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tenant/pepsi", "spike.ist/tenant/pepsi", "spiffe://spike.ist/tenant/pepsi"})
  void equivalentTrustRootFormatsAcceptSameSpiffeIds(String root) {
    Roles roles = pepsi(root);
    for (Role role : Role.values()) {
      assertThat(roles.has(SpiffeId.parse(PEPSI + role.path()), role)).isTrue();
      assertThat(roles.has(SpiffeId.parse("spiffe://spike.ist" + role.path()), role)).isFalse();
      assertThat(roles.has(SpiffeId.parse("spiffe://spike.ist/tenant/coca" + role.path()), role)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/spike/pilot/role/superuser", "/spike/pilot/role/auditor",
      "/spike/pilot/scope/tenants/pepsi",
      "/spike/nexus"})
  void adminOfAnotherDeploymentIsDenied(String path, TestCluster cluster) throws Exception {
    RawHttps foreign = cluster.client(0, PEPSI + path);
    assertThat(foreign.post("/v1/store/secrets?action=list", "{}").status()).isEqualTo(401);
    assertThat(foreign.post("/v1/store/secrets?action=get", "{\"path\":\"tenants/pepsi/db\"}").status()).isEqualTo(401);
    assertThat(foreign.post("/v1/acl/policy?action=list", "{}").status()).isEqualTo(401);
    assertThat(foreign.get("/v1/cluster").status()).isEqualTo(401);
  }

  @Test
  void foreignDeploymentFailsTlsHandshake(TestCluster cluster) {
    RawHttps node = cluster.keeperClient(0, PEPSI + "/spike/nexus");
    assertThatThrownBy(() -> node.post("/v1/store/shard", "{}")).as("a Keeper rejects the foreign node")
        .isInstanceOf(IOException.class);
    RawHttps pilot = new RawHttps(cluster.identity(PEPSI + "/spike/pilot/role/superuser"),
        pepsi("tenant/pepsi")::isNexus,
        cluster.port(0));
    assertThatThrownBy(() -> pilot.get("/health")).as("the foreign pilot rejects this node")
        .isInstanceOf(IOException.class);
  }
}
