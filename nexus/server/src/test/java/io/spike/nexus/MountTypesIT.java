package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditRecord;
import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.MountsAnswer;
import io.spike.api.Routes;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.api.secret.TransitPaths;
import io.spike.api.wire.Codecs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/** Mount aliases for KV version 1 and transit. */
@ExtendWith(SharedCluster.class)
class MountTypesIT {
  private static final String PUT = MountEndpoints.PUT_MOUNT.target();
  private static final String APP = TestCluster.OUTSIDER + "/mount-types";
  private static final String VALUE = "{\"v\":\"1\"}";
  private static final String PLAINTEXT = "{\"plaintext\":\"aGk=\"}";

  private final TestCluster cluster;
  private final AuditCaller admin;
  private final RawHttps follower;
  private final RawHttps app;

  MountTypesIT(TestCluster cluster) {
    this.cluster = cluster;
    this.admin = new AuditCaller(cluster, cluster.client(cluster.leader(), TestCluster.SUPERUSER));
    this.follower = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    this.app = cluster.client(cluster.follower(), APP);
  }

  private static String alias(String tenant, String path, String folder, String type) {
    return "{'tenant':'%s','path':'%s','folder':'%s','type':'%s'}".formatted(tenant, path, folder, type);
  }

  private void delete(String tenant, String path) throws Exception {
    admin.ok(MountEndpoints.DELETE_MOUNT.target(), "{'tenant':'%s','path':'%s'}".formatted(tenant, path));
  }

  /** Replaces the tenant's one policy. */
  private void grant(String tenant, String pattern, String permission) throws Exception {
    new AuditCaller(cluster, TransitCaller.pilotId(tenant)).ok("/v1/acl/policy",
        "{'name':'p','spiffeidPattern':'^%s$','pathPattern':'^tenants/%s/%s$','permissions':['%s']}".formatted(APP,
            tenant, pattern, permission));
  }

  private String capabilities(String tenant, String path) throws Exception {
    return text(call(app, 200, "POST", tenant + "/sys/capabilities-self", "{\"path\":\"" + path + "\"}"),
        "capabilities");
  }

  @Test
  void versionOneNeedsPermissionsOfVersionTwoAndDeletesSoftly() throws Exception {
    admin.ok(PUT, alias("kv1", "old", "apps", "kv1"));
    admin.put("tenants/kv1/apps/db", "{}");
    grant("kv1", "apps/.*", "put");
    call(app, 204, "POST", "kv1/old/db", VALUE);
    call(app, 403, "GET", "kv1/old/db", "");
    call(app, 403, "DELETE", "kv1/old/db", "");
    assertThat(capabilities("kv1", "old/db")).isEqualTo("[\"create\",\"update\"]");
    grant("kv1", "apps/.*", "list");
    assertThat(text(call(app, 200, "LIST", "kv1/old", ""), "data", "keys")).isEqualTo("[\"db\"]");
    assertThat(capabilities("kv1", "old/")).isEqualTo("[\"list\"]");
    grant("kv1", "apps/.*", "read");
    assertThat(text(call(app, 200, "GET", "kv1/old/db", ""), "data")).isEqualTo(VALUE);
    assertThat(text(call(app, 200, "GET", "kv1/sys/mounts", ""), "old/", "options", "version")).isEqualTo("1");
    String mounts = call(follower, 200, "GET", "kv1/sys/mounts", "").body();
    assertThat(JsonMapper.shared().readTree(mounts).get("data").propertyNames()).as("a tenant without keys")
        .containsExactlyInAnyOrder("secret/", "old/");

    call(follower, 204, "DELETE", "kv1/old/db", "");
    assertThat(admin.post("/v1/store/secrets?action=get", "{'path':'tenants/kv1/apps/db'}").status()).isEqualTo(404);
    call(follower, 204, "POST", "kv1/secret/undelete/apps/db", "{\"versions\":[1]}");
    call(follower, 404, "LIST", "kv1/old", "");
    call(follower, 204, "POST", "kv1/secret/undelete/apps/db", "{\"versions\":[2]}");
    call(app, 200, "GET", "kv1/old/db", "");
  }

  @Test
  void versionOneAtSecretNeverReportsExistingSecretAsMissing() throws Exception {
    String header = "X-Vault-Namespace: kv1-secret";
    admin.put("tenants/kv1-secret/data/db", "{}");
    for (int i = 0; i < 5; i++) {
      admin.ok(PUT, alias("kv1-secret", "secret", "/", "kv1"));
      assertThat(follower.text("GET", "/v1/secret/data/db", "", header).status()).isIn(200, 503);
      delete("kv1-secret", "secret");
      assertThat(follower.text("GET", "/v1/secret/data/data/db", "", header).status()).isIn(200, 503);
    }
    admin.ok(PUT, alias("kv1-secret", "secret", "/", "kv1"));
    admin.ok(PUT, alias("kv1-secret", "old", "/", "kv1"));
    assertThat(text(call(follower, 200, "GET", "sys/internal/ui/mounts/kv1-secret/secret/x", ""), "data", "options",
        "version")).isEqualTo("1");
    call(follower, 200, "GET", "kv1-secret/secret/data/db", "");

    admin.tenant("seal", "kv1-secret");
    try {
      for (String path : List.of("secret/db", "secret?list=true", "old/auth/db", "sys/internal/ui/mounts/secret/db")) {
        call(follower, 503, "GET", path, "", header);
        call(app, 403, "GET", path, "", header);
      }
    } finally {
      admin.tenant("unseal", "kv1-secret");
    }
  }

  @Test
  void routeInAuditStreamOmitsSecretName() throws Exception {
    admin.ok(PUT, alias("kv1-stream", "streamed", "/", "kv1"));
    call(follower, 204, "POST", "streamed/private-name", VALUE, "X-Vault-Namespace: kv1-stream");
    TestCluster.await("its line", () -> cluster.auditLines.stream().anyMatch(line -> line.contains("/v1/streamed")));
    assertThat(cluster.auditLines).noneMatch(line -> line.contains("/v1/streamed/"));
  }

  @Test
  void systemAliasIsNotTakenForNamespace() throws Exception {
    admin.ok(PUT, alias("", "typed-kv", "/", "kv1"));
    admin.ok(PUT, alias("", "typed-team/transit", "", "transit"));
    try {
      call(admin.client(), 204, "POST", "typed-kv/secret/data/x", VALUE);
      admin.read("secret/data/x");
      call(admin.client(), 400, "GET", "typed-kv/tenants/kv1/apps/db", "");
      call(admin.client(), 200, "POST", "typed-team/transit/encrypt/k", PLAINTEXT);
      admin.ok(CipherEndpoints.GET_TRANSIT_KEY.target(), "{'name':'typed-team/transit/k'}");
    } finally {
      delete("", "typed-kv");
      delete("", "typed-team/transit");
    }
  }

  @Test
  void builtInPathsOfTenantWinOverSystemAlias() throws Exception {
    admin.ok(PUT, alias("", "late-tenant", "captured", "kv1"));
    try {
      admin.ok(Routes.TENANTS, "{'name':'late-tenant'}");
      call(admin.client(), 200, "POST", "late-tenant/secret/data/db", "{\"data\":" + VALUE + "}");
      admin.read("tenants/late-tenant/db");
      grant("late-tenant", "db", "get");
      call(app, 200, "GET", "late-tenant/secret/data/db", "");
      assertThat(text(call(app, 200, "POST", "sys/capabilities-self", "{\"path\":\"late-tenant/secret/data/db\"}"),
          "capabilities")).isEqualTo("[\"read\"]");
      assertThat(call(admin.client(), 400, "POST", "late-tenant/auth/jwt/login", "{}").body())
          .contains("missing token");
      assertThat(text(call(follower, 200, "GET", "sys/internal/ui/mounts/late-tenant/secret/db", ""), "data", "path"))
          .isEqualTo("late-tenant/secret/");
      call(follower, 204, "POST", "late-tenant/db", VALUE);

      admin.ok(PUT, alias("", "late-tenant", "captured", "kv2"));
      assertThat(admin.post(PUT, alias("", "late-tenant", "captured", "kv1")).status()).isEqualTo(400);
    } finally {
      delete("", "late-tenant");
    }
  }

  @Test
  void callerWithoutAccessCannotTellTenantState() throws Exception {
    List<String> absent = responsesToOutsider("discreet");
    admin.put("tenants/discreet/db", "{}");
    assertThat(responsesToOutsider("discreet")).isEqualTo(absent);
    admin.ok(PUT, alias("discreet", "secret", "/", "kv1"));
    List<String> active = responsesToOutsider("discreet");
    admin.tenant("seal", "discreet");
    try {
      assertThat(responsesToOutsider("discreet")).isEqualTo(absent).isEqualTo(active);
    } finally {
      admin.tenant("unseal", "discreet");
    }
  }

  private List<String> responsesToOutsider(String tenant) throws Exception {
    List<String> responses = new ArrayList<>();
    for (String path : List.of("sys/internal/ui/mounts/secret/x", "sys/mounts/secret", "sys/mounts", "secret/db",
        "secret/data/db", "old/auth/db")) {
      RawHttps.Response response = app.text("GET", "/v1/" + path, "", "X-Vault-Namespace: " + tenant);
      responses.add(path + " " + response.status() + " " + response.body().replaceAll("[0-9a-f-]{36}", ""));
    }
    return responses;
  }

  @Test
  void transitMountHasItsOwnKeysPoliciesAndAuditPaths() throws Exception {
    admin.ok(PUT, alias("mounted", "sops", "", "transit"));
    call(follower, 200, "POST", "mounted/transit/keys/orders", "");
    String body = "{\"ciphertext\":\""
        + text(call(follower, 200, "POST", "mounted/sops/encrypt/orders", PLAINTEXT), "data", "ciphertext") + "\"}";
    call(follower, 400, "POST", "mounted/transit/decrypt/orders", body);

    grant("mounted", "(.*|spike/system/transit/(decrypt[^/]*(/.*)?|.*/orders|.*/sops[^/]*(/.*)?|[^/]+))", "execute");
    call(app, 403, "POST", "mounted/sops/decrypt/orders", body);
    call(app, 403, "POST", "mounted/transit/decrypt/sops%2Forders", body);
    call(follower, 400, "POST", "mounted/transit/decrypt/sops%2Forders", body);
    assertThat(call(app, 200, "GET", "mounted/sys/mounts", "").body()).doesNotContain("sops");
    assertThat(
        new AuditCaller(cluster, app).ok(CipherEndpoints.LIST_TRANSIT_KEYS.target(), "{'tenant':'mounted'}").body())
        .contains("[\"orders\"]");

    grant("mounted", "spike/system/transit/@sops/(decrypt:orders|list)", "execute");
    call(app, 403, "POST", "mounted/transit/decrypt/orders", body);
    assertThat(capabilities("mounted", "sops/decrypt/orders")).isEqualTo("[\"update\"]");
    assertThat(text(call(app, 200, "GET", "mounted/sys/mounts", ""), "sops/", "type")).isEqualTo("transit");
    assertThat(admin.ok("/v1/acl/explain", "{'spiffeid':'" + APP + "','action':'execute','path':'tenants/mounted/"
        + TransitPaths.policyPath("sops", "decrypt", "orders") + "'}").body()).contains("\"allowed\":true");
    assertThat(admin.query("{'path':'tenants/mounted/spike/system/transit/@sops/manage:orders'}").records())
        .extracting(AuditRecord::operation).containsExactly("transit key change");

    delete("mounted", "sops");
    call(app, 403, "POST", "mounted/sops/decrypt/orders", body);
    admin.ok(PUT, alias("mounted", "sops", "", "transit"));
    call(app, 200, "POST", "mounted/sops/decrypt/orders", body);
  }

  @Test
  void typeIsValidatedAndKeptIfOmitted() throws Exception {
    for (String invalid : List.of(alias("typed", "secret", "x", "kv1"), alias("typed", "secret", "", "transit"),
        alias("typed", "secret/x", "", "kv1"), alias("typed", "transit", "", "kv1"),
        alias("typed", "x", "x", "transit"),
        alias("typed", "x", "x", "pki"))) {
      assertThat(admin.post(PUT, invalid).status()).as(invalid).isEqualTo(400);
    }
    admin.ok(PUT, alias("typed", "x", "x", "kv1"));
    admin.ok(Routes.MOUNTS, "{'tenant':'typed','path':'x','folder':'y'}");
    assertThat(
        admin.call(MountEndpoints.LIST_MOUNTS.target(), "{'tenant':'typed'}", Codecs.of(MountsAnswer.class)).mounts())
        .containsExactly(new Mount("x/", "y/", MountType.KV1));
  }
}
