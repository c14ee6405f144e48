package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ReadMetadataResponse;
import io.spike.api.Routes;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.Objects;

/** A new tenant whose secret {@code app/db} has a rule with a target, and the requests of its controller. */
record ManagedSecret(ExposureTenant tenant) {
  static final String DB = "app/db";
  static final String PENDING = "spike-rotator/" + DB;
  static final String RULE = "'rule':{'target':'db','keys':['password'],'userKey':'user','length':32}";

  static ManagedSecret create(TestCluster cluster, String name) throws Exception {
    ManagedSecret secret = new ManagedSecret(ExposureTenant.create(cluster, name));
    secret.tenant.put(DB, "{'user':'a','password':'first'}");
    secret.send(200, secret.pilot(), RotationEndpoints.SET_ROTATION, DB, RULE);
    secret.allow("controller", "'read','write','execute'");
    return secret;
  }

  /** Adds the secret {@code env}, with the derived key {@code URL}. */
  void derive() throws Exception {
    tenant.put("env", "{'LOG':'info'}");
    send(200, pilot(), RotationEndpoints.SET_ROTATION, DB,
        RULE.replace("}", ",'derivedKeys':[{'path':'env','key':'URL','template':'{{password|url}}'}]}"));
  }

  AuditCaller pilot() {
    return tenant.pilot();
  }

  AuditCaller controller() {
    return tenant.workload("controller");
  }

  AuditCaller allow(String workload, String permissions) throws Exception {
    pilot().ok(Routes.POLICIES,
        "{'name':'" + workload + "','spiffeidPattern':'^" + tenant.id(workload).replace(".", "[.]")
            + "$','pathPattern':'^" + tenant.path(".*") + "$','permissions':[" + permissions + "]}");
    return tenant.workload(workload);
  }

  /** Returns the body of a success, or the message of an error. */
  String send(int status, AuditCaller caller, Endpoint<?, ?> endpoint, String secret, String fields) throws Exception {
    RawHttps.Response response = caller.post(endpoint.target(),
        "{'path':'" + tenant.path(secret) + "'," + fields + "}");
    String text = response.status() == 200 ? response.body() : String.valueOf(response.header("X-Spike-Message"));
    assertThat(response.status()).as(text).isEqualTo(status);
    return text;
  }

  String vault(int status, AuditCaller caller, String method, String path, String body) throws Exception {
    RawHttps.Response response = VaultCalls.call(caller.client(), status, method, tenant.name() + "/secret/" + path,
        body.replace('\'', '"'));
    return status == 204 ? String.valueOf(response.header("X-Spike-Message")) : response.body();
  }

  String patch(int status, AuditCaller caller, String secret, String data) throws Exception {
    return send(status, caller, SecretEndpoints.WRITE_JSON, secret, "'patch':true,'data':" + data);
  }

  String binding() {
    return "'attributes':{'type':'workload','spiffeId':'" + tenant.id("controller") + "'}";
  }

  void start() throws Exception {
    send(200, pilot(), RotationEndpoints.ROTATE_SECRET, DB, "'revoke':true");
    report("start");
  }

  void report(String event) throws Exception {
    ReadMetadataResponse now = PeopleFixture.call(controller(), SecretEndpoints.READ_METADATA,
        "{'path':'" + tenant.path(DB) + "'}");
    send(200, controller(), RotationEndpoints.REPORT_ROTATION, DB, "'event':'" + event + "','id':'"
        + Objects.requireNonNull(now.rotation()).id() + "','version':" + now.currentVersion());
  }

  void storePending(int status, int length) throws Exception {
    send(status, controller(), SecretEndpoints.WRITE_TYPED, PENDING, binding() + ",'data':" + password(length));
  }

  void rotate() throws Exception {
    start();
    storePending(200, 600);
    assertThat(patch(200, controller(), DB, password(600))).doesNotContain("warning");
    report("finish");
    send(200, controller(), SecretEndpoints.DESTROY_VERSIONS, PENDING, "'all':true");
  }

  static String password(int length) {
    return "{'password':'" + "x".repeat(length) + "'}";
  }
}
