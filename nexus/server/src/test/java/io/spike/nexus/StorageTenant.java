package io.spike.nexus;

import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.wire.TenantCodecs;
import io.spike.nexus.RawHttps.Response;

/** A tenant with the secret {@code db}, a transit key, and a role with single-use secret IDs that may read. */
final class StorageTenant {

  static final String ROLE = "auth/approle/role/web";

  final TestCluster cluster;
  final String name;
  final AuditCaller admin;
  final AuditCaller pilot;

  StorageTenant(TestCluster cluster, String name) throws Exception {
    this.cluster = cluster;
    this.name = name;
    admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    pilot = new AuditCaller(cluster, AuditCaller.SCOPED + name);
    admin.put("tenants/" + name + "/db", "{'password':'p'}");
    post(204, "sys/auth/approle", "{'type':'approle'}");
    post(204, ROLE, "{'role_id':'web-id','token_type':'service','secret_id_num_uses':1}");
    post(200, "transit/keys/k", "");
    pilot.ok(Routes.POLICIES, policy("^d[^/]*(/.*)?$"));
  }

  Response vault(RawHttps client, int status, String method, String path, String body) throws Exception {
    return VaultCalls.call(client, status, method, name + "/" + path, body.replace('\'', '"'));
  }

  Response post(int status, String path, String body) throws Exception {
    return vault(pilot.client(), status, "POST", path, body);
  }

  String newSecretId() throws Exception {
    return text(post(200, ROLE + "/secret-id", ""), "data", "secret_id");
  }

  Response setLimit(AuditCaller caller, long bytes) throws Exception {
    return caller.post(Routes.TENANTS + "?action=update",
        "{'name':'" + name + "','limits':{'stored-bytes':" + bytes + "}}");
  }

  void limit(long bytes) throws Exception {
    assertThat(setLimit(admin, bytes).status()).isEqualTo(200);
  }

  long used(String limit) throws Exception {
    return pilot.call(Routes.TENANTS + "?action=get", "{'name':'" + name + "'}", TenantCodecs.ANSWER).tenants()
        .getFirst().use().getOrDefault(limit, -1L);
  }

  RawHttps logIn(String secretId) throws Exception {
    return cluster.tokenClient(0, text(vault(cluster.tokenClient(0, ""), 200, "POST", "auth/approle/login",
        "{'role_id':'web-id','secret_id':'" + secretId + "'}"), "auth", "client_token"));
  }

  static String policy(String path) {
    return PeopleFixture.policy("web", "^spiffe://spike[.]ist/tenant/.*$", path, "read");
  }

}
