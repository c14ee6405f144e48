package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Issuer;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.nexus.RawHttps.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The requests of Terraform's Vault provider, whose plan is empty only if it reads back what it wrote. */
@ExtendWith(SharedCluster.class)
class TerraformResourcesIT {
  private static final String EXPLICIT_LIMIT = "\"token_explicit_max_ttl\":3600";
  private static final String DEFAULT_POLICY = "\"token_policies\":[\"default\"]";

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
  void roleIsReadBackAndKeepsLowerLimit() throws Exception {
    String role = "auth/roles/role/web";
    send(204, "POST", "sys/auth/roles", "{'type':'approle'}");
    send(204, "POST", role, "{'token_max_ttl':3600}");
    Issuer plain = nativeIssuer("roles");
    send(204, "POST", role, "{'token_max_ttl':0,'token_explicit_max_ttl':3600,'token_policies':['default']}");
    assertThat(send(200, "GET", role, "").body()).contains("\"token_max_ttl\":0", EXPLICIT_LIMIT, DEFAULT_POLICY);
    assertThat(nativeIssuer("roles")).isEqualTo(plain);

    send(204, "POST", role, "{'token_max_ttl':7200}");
    assertThat(nativeIssuer("roles")).isEqualTo(plain);
    send(204, "POST", role, "{'token_explicit_max_ttl':0,'token_policies':[]}");
    assertThat(nativeIssuer("roles").roles().getFirst().maxTtlSeconds()).isEqualTo(7200);

    send(204, "POST", role, "{'token_period':600,'token_max_ttl':3600,'token_explicit_max_ttl':0}");
    send(204, "POST", role, "{'token_period':0}");
    assertThat(nativeIssuer("roles").roles().getFirst().maxTtlSeconds()).isEqualTo(3600);
  }

  @Test
  void nativeWriteKeepsVaultFieldsUnlessItChangesTheLimit() throws Exception {
    String role = "auth/mixed/role/web";
    send(204, "POST", "sys/auth/mixed", "{'type':'approle'}");
    send(204, "POST", role, "{'token_explicit_max_ttl':3600,'token_policies':['default'],'secret_id_num_uses':7}");
    AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    String definition = "{'issuer':"
        + new String(Codecs.of(Issuer.class).encode(nativeIssuer("mixed")), StandardCharsets.UTF_8) + "}";

    admin.ok(Routes.ISSUERS, definition.replace("Uses\":7", "Uses\":8"));
    admin.ok(AuthEndpoints.BLOCK_LOGIN.target(), "{'tenant':'terraform','issuer':'mixed','subject':'web'}");
    assertThat(send(200, "GET", role, "").body()).contains("\"secret_id_num_uses\":8", EXPLICIT_LIMIT, DEFAULT_POLICY);
    admin.ok(Routes.ISSUERS, definition.replace("Seconds\":3600", "Seconds\":1800"));
    assertThat(send(200, "GET", role, "").body()).contains("\"token_max_ttl\":1800", "\"token_explicit_max_ttl\":0",
        DEFAULT_POLICY);

    send(204, "DELETE", role, "");
    admin.ok(Routes.ISSUERS, definition);
    assertThat(send(200, "GET", role, "").body()).doesNotContain(EXPLICIT_LIMIT, DEFAULT_POLICY);
  }

  /** Without its version, and parsed strictly, as released clients do. */
  private Issuer nativeIssuer(String name) throws Exception {
    Response response = new AuditCaller(cluster, TestCluster.SUPERUSER).ok(AuthEndpoints.GET_ISSUER.target(),
        "{'tenant':'terraform','name':'" + name + "'}");
    Issuer issuer = Codecs.of(Issuer.class).decode(
        RawJson.parse(text(response, "issuers").getBytes(StandardCharsets.UTF_8)).elements().getFirst().bytes());
    return issuer.with(issuer.roles(), 0);
  }

  @Test
  void transitMountIsReadBack() throws Exception {
    send(204, "POST", "sys/mounts/transit", "{'type':'transit','description':''}");
    assertThat(text(send(200, "GET", "sys/mounts/transit", ""), "data", "description")).isEmpty();
  }
}
