package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The requests of Terraform's Vault provider, whose plan is empty only if it reads back what it wrote. */
@ExtendWith(SharedCluster.class)
class TerraformResourcesIT {
  private final TestCluster cluster;

  TerraformResourcesIT(TestCluster cluster) throws Exception {
    this.cluster = cluster;
    new AuditCaller(cluster, TestCluster.SUPERUSER).put("tenants/terraform/x", "{}");
  }

  private Response send(int status, String method, String path, String body) throws Exception {
    return call(cluster.client(0, TestCluster.SUPERUSER), status, method, "terraform/" + path, body.replace('\'', '"'));
  }

  @Test
  void authMethodIsReadBack() throws Exception {
    assertThat(send(400, "GET", "sys/auth/team/apps", "").body()).contains("No auth engine at team/apps/");
    assertThat(send(400, "GET", "sys/mounts/auth/team/apps", "").body())
        .contains("No secret engine mount at auth/team/apps/");
    send(204, "POST", "sys/auth/team/apps", "{'type':'approle','description':''}");
    for (String path : List.of("sys/auth/team/apps", "sys/mounts/auth/team/apps")) {
      assertThat(text(send(200, "GET", path, ""), "data")).contains("\"type\":\"approle\"", "\"description\":\"\"");
      send(200, "GET", path + "/tune", "");
      assertThat(send(400, "POST", path + "/tune", "{'max_lease_ttl':'1m'}").body()).contains("on its roles");
      // Terraform would take 400 as a deletion.
      call(cluster.client(0, TestCluster.OUTSIDER), 403, "GET", "terraform/" + path, "");
    }
  }

  @Test
  void transitMountIsReadBack() throws Exception {
    send(204, "POST", "sys/mounts/transit", "{'type':'transit','description':''}");
    assertThat(text(send(200, "GET", "sys/mounts/transit", ""), "data", "description")).isEmpty();
  }
}
