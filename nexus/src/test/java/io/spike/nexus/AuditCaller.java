package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditPage;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.wire.AuditQueryCodecs;
import io.spike.api.wire.AuditUseCodecs;
import io.spike.api.wire.Codec;
import io.spike.nexus.RawHttps.Response;

/** Sends one identity's requests in audit tests; {@code '} in a body stands for a double quote. */
record AuditCaller(TestCluster cluster, RawHttps client) {

  static final String SCOPED = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  AuditCaller(TestCluster cluster, String id) {
    this(cluster, cluster.client(0, id));
  }

  Response post(String route, String body) throws Exception {
    return client.post(route, body.replace('\'', '"'));
  }

  Response ok(String route, String body) throws Exception {
    Response response = post(route, body);
    assertThat(response.status()).as("%s %s", route, response.header("X-Spike-Message")).isEqualTo(200);
    return response;
  }

  <T> T call(String route, String body, Codec<T> codec) throws Exception {
    return codec.decode(ok(route, body).body().getBytes(UTF_8));
  }

  AuditPage query(String body) throws Exception {
    return call("/v1/audit/query", body, AuditQueryCodecs.PAGE);
  }

  SecretUsesAnswer uses(String body) throws Exception {
    return AuditUseCodecs.USES_ANSWER.decode(usesResponse(body).bytes());
  }

  Response usesResponse(String body) throws Exception {
    return usesResponse(client, body.replace('\'', '"'));
  }

  /** On a busy machine, the first page stays empty until the node has read the values. */
  static Response usesResponse(RawHttps client, String json, String... headers) throws Exception {
    Response response;
    do {
      response = client.post("/v1/audit/uses", json, headers);
      assertThat(response.status()).as(response.toString()).isEqualTo(200);
    } while (AuditUseCodecs.USES_ANSWER.decode(response.bytes()).next().endsWith("\0"));
    return response;
  }

  /** Returns the position of the write. */
  String put(String path, String values) throws Exception {
    return ok("/v1/store/secrets", "{'path':'" + path + "','values':" + values + "}").header("X-Spike-Position");
  }

  void tenant(String action, String name) throws Exception {
    ok("/v1/tenants?action=" + action, "{'name':'" + name + "'}");
  }

  void allowRead(String policy, String id, String path) throws Exception {
    ok("/v1/acl/policy", "{'name':'" + policy + "','spiffeidPattern':'^" + id + "$','pathPattern':'^" + path
        + "$','permissions':['read']}");
  }

  /** Returns once the read is in the log. */
  void read(String path) throws Exception {
    ok("/v1/store/secrets?action=get", "{'path':'" + path + "'}");
    TestCluster.await("the read is in the log", () -> cluster.node(0).journalBacklog().bytes() == 0);
  }
}
