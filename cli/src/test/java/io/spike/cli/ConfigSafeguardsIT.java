package io.spike.cli;

import static io.spike.cli.ConfigCommandsIT.appRole;
import static io.spike.cli.ConfigCommandsIT.policy;
import static io.spike.cli.ConfigCommandsIT.run;
import static io.spike.cli.ConfigCommandsIT.tenant;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.spike.api.DeleteTenantPolicyRequest;
import io.spike.api.IssuerRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutTenantPolicyRequest;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.TransitKeyRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.testkit.InProcessCluster;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What {@code spike config} must refuse, announce or leave alone. */
@ExtendWith(RealNexus.Shared.class)
class ConfigSafeguardsIT {

  private final RealNexus nexus;

  ConfigSafeguardsIT(RealNexus nexus) {
    this.nexus = nexus;
  }

  @Test
  void keepsTheGrantOfAnUnchangedDerivedKey() {
    nexus.run("secret put tenants/author/a password=x", "secret put tenants/author/app url=x");
    config(0, "apply", rule("author", "a"));
    ReadMetadataRequest path = new ReadMetadataRequest("tenants/author/a");
    var grants = nexus.admin.call(RotationEndpoints.DERIVED_KEY_GRANTS, path).grants();
    nexus.run("secret put tenants/author/a password=y --yes");
    config(0, "apply", rule("author", "a").replace("name: a,", "name: a, length: 40,"));
    assertThat(nexus.admin.call(RotationEndpoints.DERIVED_KEY_GRANTS, path).grants()).hasSize(1).isEqualTo(grants);
  }

  @Test
  void refusesToPruneATenantThatTheFilesOmit() {
    config(0, "apply", tenant("omitted") + policy("omitted", "web", "read"));
    assertThat(config(1, "apply --prune --yes --tenant omitted", tenant("wrong"))).contains("kind: Tenant");
    assertThat(config(1, "plan --prune --system", tenant("wrong"))).contains("no object of the system tenant");
    config(0, "plan --prune --system --kind Scope", "{kind: NonSecretKeys}");
    assertThat(config(0, "apply --prune --yes --tenant omitted --kind Policy", tenant("omitted")))
        .contains("1 to remove");
  }

  @Test
  void opensATenantOnlyExplicitlyAndAfterConfirmation() {
    Shell pilot = nexus.shell("spike/pilot/scope/tenants/ajar");
    config(0, "apply", "{kind: Tenant, name: ajar, closedToOperator: true}");
    assertThat(run(pilot, 0, "apply --yes", "{kind: Tenant, name: ajar}")).contains("No changes");
    String open = "{kind: Tenant, name: ajar, closedToOperator: false}";
    assertThat(run(pilot, 1, "apply", open)).contains("--yes");
    run(pilot, 0, "apply --yes", open);
    run(pilot, 0, "plan", open);
    assertThat(nexus.admin.tenants().get("ajar").closedToOperator()).isFalse();
  }

  @Test
  void waitsForTheSecretOfADerivedKey() {
    nexus.run("secret put tenants/awaited/a password=x");
    assertThat(config(4, "apply", rule("awaited", "a"))).contains("tenants/awaited/app does not exist");
  }

  @Test
  void namesTheCommandThatReleasesADerivedKey() {
    nexus.run("secret put tenants/handover/a password=x", "secret put tenants/handover/b password=x",
        "secret put tenants/handover/app url=x");
    config(0, "apply", rule("handover", "a"));
    String release = "secret rotation set tenants/handover/a --remove-derived ";
    String moved = rule("handover", "b") + "- {kind: Rotation, keys: [password], tenant: handover, name: a}";
    assertThat(config(5, "plan --prune --tenant handover", rule("handover", "b"))).contains(release);
    assertThat(config(5, "plan", moved)).contains(release, "tenants/handover/app#url");
    nexus.run(release + "tenants/handover/app#url");
    config(0, "apply", moved);
    config(0, "apply", "- {kind: Rotation, keys: [password], tenant: handover, name: b}\n" + rule("handover", "a"));
  }

  @Test
  void namesTheCommandThatRemovesAnOverlappingAlias() {
    String files = tenant("overlap") + "- {kind: Mount, tenant: overlap, name: kv, folder: a}";
    config(0, "apply", files);
    assertThat(config(1, "plan --prune --tenant overlap", files.replace("kv", "kv/team")))
        .contains("spike mount delete --tenant overlap");
  }

  @Test
  void announcesTheEffectsOfRemovals() {
    nexus.run("secret put tenants/effects/a password=x username=u", "secret put tenants/effects/app url=x");
    config(0, "apply", appRole("effects", "apps") + rule("effects", "a").replace("name: a,", "name: a, target: db,"));
    assertThat(config(10, "plan --prune --tenant effects", tenant("effects"))).contains(
        "tokens and secret IDs become invalid", "nothing was revoked at target db", "no longer updated");
  }

  @Test
  @Tag("slow")
  void auditsARefusedWriteWithThePolicyName(@TempDir Path data) throws Exception {
    ByteArrayOutputStream audit = new ByteArrayOutputStream();
    try (RealNexus own = new RealNexus(data, Map.of(), true, audit::write);
        SpikeClient pilot = own.client("spike/pilot/scope/tenants/refused")) {
      assertThatThrownBy(() -> pilot.call(PolicyEndpoints.PUT_TENANT_POLICY, new PutTenantPolicyRequest("refused",
          new PutPolicyRequest("put", "^spiffe://a/b$", "^b$", List.of("read"), OptionalLong.empty()))))
          .isInstanceOf(SpikeException.class);
      assertThatThrownBy(() -> pilot.call(PolicyEndpoints.DELETE_TENANT_POLICY,
          new DeleteTenantPolicyRequest("refused", "delete", OptionalLong.empty())))
          .isInstanceOf(SpikeException.class);
      for (String name : List.of("put", "delete")) {
        InProcessCluster.await("the policy is named", () -> audit.toString(UTF_8).contains("tenants/refused/" + name));
      }
    }
  }

  @Test
  @Tag("nightly")
  void failsOnTransitKeysInLiteMode(@TempDir Path data) throws Exception {
    try (RealNexus lite = new RealNexus(data, Map.of("SPIKE_NEXUS_BACKEND_STORE", "lite"), true)) {
      assertThatThrownBy(() -> lite.admin.call(CipherEndpoints.LIST_TRANSIT_KEYS, new TransitKeyRequest("", "")))
          .hasMessageContaining("unknown route");
      run(lite.shell(), 1, "plan", "{kind: TransitKey, name: a}");
    }
  }

  @Test
  @Tag("slow")
  void revokesTheCallersTokenLastAndAfterConfirmation(@TempDir Path data) throws Exception {
    KeyPair key = TestJwts.generateKey();
    String issuer = """
        - {kind: Issuer, name: ci, issuer: 'https://127.0.0.1', audiences: [a], keys: '%s',
           roles: [{name: ci, spiffeId: /spike/pilot/role/superuser, boundClaims: {sub: [me]}}]}
        """.formatted(TestJwts.keySet(key));
    try (RealNexus own = new RealNexus(data)) {
      run(own.shell(), 0, "apply", tenant("logout") + issuer + policy("logout", "stray", "read"));
      String jwt = TestJwts.sign(key, Map.of("iss", "https://127.0.0.1", "aud", "a", "sub", "me"));
      String login = own.sendVault("POST", "auth/ci/login", "{'role':'ci','jwt':'" + jwt + "'}", "").body();
      Shell caller = own.shellWithToken(login.replaceFirst("(?s).*\"client_token\":\"([^\"]+)\".*", "$1"));
      String changed = issuer.replace("[me]", "[you]") + appRole("logout", "later");
      assertThat(run(caller, 1, "apply", changed)).contains("--yes");
      assertThat(run(caller, 0, "apply --prune --all --yes", changed)).containsSubsequence("logout created",
          "logout removed", "Issuer 'ci' updated");
    }
  }

  @Test
  @Tag("nightly")
  void writesAndKeepsAClientSecretFromAFile(@TempDir Path directory) throws Exception {
    String keys = TestJwts.keySet(TestJwts.generateKey());
    HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String url = "http://127.0.0.1:" + provider.getAddress().getPort();
    provider.createContext("/", exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write((exchange.getRequestURI().getPath().equals("/keys")
            ? keys
            : "{\"issuer\":\"%1$s\",\"jwks_uri\":\"%1$s/keys\"}".formatted(url)).getBytes(UTF_8));
      }
    });
    provider.start();
    try (RealNexus own = new RealNexus(directory)) {
      Path file = Files.writeString(directory.resolve("secret"), "hunter2\n");
      for (String field : List.of("clientSecretFile: '" + file + "'", "scopes: [openid, email]")) {
        // Only a public client secret can be read back.
        assertThat(run(own.shell(), 0, "apply --allow-secret-file " + file, """
            {kind: Issuer, name: sso, issuer: '%1$s', discoveryUrl: '%1$s/', audiences: [a], clientId: a,
             clientSecretPublic: true, %2$s}""".formatted(url, field))).doesNotContain("hunter2", "No changes");
        assertThat(own.admin.call(AuthEndpoints.LOGIN_OPTIONS, new IssuerRequest("", "sso")).clientSecret())
            .isEqualTo("hunter2");
      }
    } finally {
      provider.stop(0);
    }
  }

  private String config(int exitCode, String command, String files) {
    return run(nexus.shell(), exitCode, command, files);
  }

  private static String rule(String tenant, String name) {
    return "- {kind: Rotation, keys: [password], tenant: %s, name: %s, derivedKeys: [{path: app, key: url, template: '{{password|url}}'}]}\n"
        .formatted(tenant, name);
  }
}
