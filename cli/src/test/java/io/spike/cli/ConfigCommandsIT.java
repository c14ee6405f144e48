package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.AppRoleLoginRequest;
import io.spike.api.BlockLoginRequest;
import io.spike.api.CreateTransitKeyRequest;
import io.spike.api.DeleteTenantPolicyRequest;
import io.spike.api.IssuerRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutTenantPolicyRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(RealNexus.Shared.class)
@Tag("slow")
class ConfigCommandsIT {

  private static final String PILOT = "spike/pilot/scope/tenants/";

  private final RealNexus nexus;

  ConfigCommandsIT(RealNexus nexus) {
    this.nexus = nexus;
  }

  @Test
  void anExportRecreatesTheConfigurationInAnEmptyCluster(@TempDir Path data) throws Exception {
    String files = "\ufeff"
        + (tenant("code") + policy("code", "web", "read, list") + appRole("code", "apps") + jwtIssuer("code")
            + """
                - {kind: Policy, tenant: code, name: narrow, group: 'sso:dev', pathPattern: '^.*$',
                   excludePatterns: ['^prod/.*$', '^a/[^/]+/b\\.é$'], permissions: [get, delete, undelete]}
                - {kind: Scope, tenant: code, name: team, limits: {secrets: 5, bytes: 0}}
                - {kind: Mount, tenant: code, name: kv, folder: /}
                - {kind: TransitKey, tenant: code, name: sops, derived: True, autoRotateSeconds: 7200}
                ---
                - {kind: Audit, tenant: code, accessDays: 90, recording: full}
                - {kind: NonSecretKeys, tenant: code, keys: [b, a]}
                - {kind: Rotation, keys: [password], tenant: code, name: db, window: '01:00-02:00', derivedKeys: [{key: url, template: 'x:{{password|url}}'}]}
                """)
            .replace("\n", "\r\n");
    assertThat(run(4, "apply", files)).contains("Made 10 of 11", "tenants/code/db does not exist");
    nexus.run("secret put tenants/code/db password=hunter2");
    run(0, "apply", files);
    assertThat(run(0, "plan --prune --tenant code", files)).isEqualTo("No changes.\n");
    assertThat(run(1, "apply --yes", "{kind: Audit, tenant: code, accessDays: 7}")).contains("--allow-data-loss");
    String export = nexus.run("config export --tenant code").out();
    assertThat(export).contains("excludePatterns", "^prod/.*$", "undelete").doesNotContain("has-exclusions");
    Shell pilot = nexus.shell(PILOT + "code");
    run(pilot, 0, "plan --prune --all", pilot.run("config export").out());
    assertThat(run(pilot, 3, "plan", export)).contains("Audit in tenant code: only a superuser");

    try (RealNexus empty = new RealNexus(data)) {
      String all = export + """
          ---
          - {kind: AuditStorage, sizeLimit: 1000000000}
          - {kind: Audit, denialDays: 30, keepSummary: true}
          - {kind: TransitKey, name: root}
          - {kind: Policy, name: root, group: 'sso:ops', pathPattern: '^a$', permissions: [read]}
          """;
      run(empty.shell(), 4, "apply --allow-data-loss", all);
      empty.run("secret put tenants/code/db password=other");
      run(empty.shell(), 0, "apply", all);
      run(empty.shell(), 0, "plan --prune --all", all);
      run(empty.shell(), 0, "plan --prune --all", empty.run("config export --format json").out());
      assertThat(empty.run("config export --tenant code").out()).isEqualTo(export);
    }

    String defaults = """
        - {kind: Tenant, name: code}
        - {kind: Audit, tenant: code}
        - {kind: NonSecretKeys, tenant: code}
        - {kind: Rotation, keys: [password], tenant: code, name: db}
        - {kind: TransitKey, tenant: code, name: sops, derived: true}
        """;
    run(0, "apply --prune --tenant code --yes", defaults);
    run(0, "plan --prune --tenant code", defaults);
    assertThat(run(0, "apply --prune --tenant code --yes", tenant("code"))).contains("kept: TransitKey",
        "Rotation 'db' in tenant code removed");
  }

  @Test
  void mountsHaveTypesAndKeysOfTheirOwn() {
    String files = tenant("typed") + """
        - {kind: Mount, tenant: typed, name: secret, folder: /, type: kv1}
        - {kind: Mount, tenant: typed, name: kv, folder: a, type: kv2}
        - {kind: Mount, tenant: typed, name: team/sops, type: transit}
        - {kind: TransitKey, tenant: typed, name: team/sops/k, derived: true}
        - {kind: TransitKey, tenant: typed, name: k}
        """;
    run(0, "apply", files);
    run(0, "plan --prune --tenant typed", nexus.run("config export --tenant typed").out());
    nexus.run("mount put kv a --tenant typed --type kv1", "mount put team/sops --tenant typed --type transit");
    assertThat(run(0, "apply --yes", files)).contains("- type:", "1 to update");
    run(0, "plan --prune --tenant typed", files);
    assertThat(run(1, "plan", "{kind: Mount, tenant: typed, name: kv}")).contains("folder is required");
    assertThat(run(1, "plan", "{kind: Mount, tenant: typed, name: team, folder: a}")).contains("team/sops/",
        "spike mount delete --tenant typed");
  }

  @Test
  void switchOfKvVersionIsAnnounced() {
    run(0, "apply", tenant("switch"));
    String file = "{kind: Mount, tenant: switch, name: secret, folder: /, type: kv1}";
    assertThat(run(10, "plan", file)).contains("breaking: secret/ changes from KV version 2 to 1");
    assertThat(run(1, "apply", file)).contains("--yes");
    run(0, "apply --yes", file);
    assertThat(run(10, "plan --prune --tenant switch", tenant("switch"))).contains("version 1 to 2");
    assertThat(nexus.run("mount delete secret --tenant switch").err()).contains("version 1 to 2");
    assertThat(nexus.run("mount put secret / --type kv1 --tenant switch").err()).contains("version 2 to 1");
    assertThat(nexus.run("mount put secret / --type kv1 --tenant switch").err()).isEmpty();
    assertThat(nexus.run("mount put kv --type kv1 --tenant switch-new").err()).doesNotContain("KV version");
    assertThat(nexus.run("mount put kv --type kv2 --tenant switch-new").err()).contains("version 1 to 2");
  }

  @Test
  void showsChangedFieldsAndMarksWidening() throws Exception {
    run(0, "apply", tenant("drift") + policy("drift", "web", "read, list") + jwtIssuer("drift"));
    assertThat(run(10, "plan", policy("drift", "web", "read"))).contains("+ permissions: [\"read\"]", "0 may widen");
    assertThat(run(10, "plan", policy("drift", "web", "write") + jwtIssuer("drift").replace("main", "dev")))
        .contains("+ keys:", "+ roles[ci].boundClaims.ref:", "tokens of role 'ci'", "2 may widen");
  }

  @Test
  void marksARemovedExclusionAsWidening() {
    String files = tenant("except") + policy("except", "web", "get").replace("}", ", excludePatterns: [%s]}");
    run(0, "apply", files.formatted("/a$"));
    assertThat(run(0, "apply", files.formatted("/b$, /a$"))).contains("1 to update", "0 may widen");
    assertThat(run(1, "apply", files.formatted("/b$, ^c$"))).contains("^c$ matches no path");
    assertThat(run(0, "apply --yes", files.formatted("/b$, /c$"))).contains("1 may widen");
    assertThat(run(0, "apply --yes", files.formatted(""))).contains("1 may widen");
    run(0, "plan", files.formatted(""));
  }

  @Test
  void validatesEverythingFirstAndConvergesAfterAFailure() {
    String files = "- {kind: Tenant, name: half, limits: {policies: 1}}\n" + policy("half", "a", "read")
        + policy("half", "b", "read");
    run(1, "apply", files + appRole("half", "token"));
    run(1, "apply", files + policy("half", "c", "read").replace(".*", "("));
    run(1, "apply", files + "- {kind: Mount, tenant: half, name: sys, folder: a}");
    assertThat(nexus.shell().run("tenant get half").exitCode()).isEqualTo(4);
    assertThat(run(7, "apply", files)).contains("Made 2 of 3 changes, and stopped at Policy 'b'");
    assertThat(run(0, "apply", files.replace("policies: 1", "policies: 2"))).contains("1 to create, 1 to update");
  }

  @Test
  void readsAClientSecretOnlyToApplyItFromAnAllowedSource() {
    String files = "{kind: Issuer, name: code-sso, issuer: 'https://127.0.0.1', discoveryUrl: 'https://127.0.0.1', audiences: [a], clientId: a, %s}";
    assertThat(run(1, "plan", files.formatted("clientSecret: (stored)"))).contains("clientSecretFile");
    Shell shell = nexus.shell();
    shell.environment.put("SSO", "hunter2");
    for (String source : List.of("clientSecretEnv: UNSET", "clientSecretEnv: SSO", "clientSecretFile: missing")) {
      assertThat(run(shell, 10, "plan", files.formatted(source))).doesNotContain("hunter2");
      assertThat(run(shell, 1, "apply --allow-secret-file SSO --allow-secret-env missing", files.formatted(source)))
          .contains("Nothing was changed", "add --allow-secret-");
    }
    assertThat(run(1, "apply --allow-secret-env SSO", files.formatted("clientSecretEnv: SSO")))
        .contains("SSO is empty");
  }

  @Test
  void keepsBlocksSuspensionsAndTheCallersIssuer() {
    String own = appRole("trim", "own").replace("/tenant/trim/b", "/" + PILOT + "trim");
    run(0, "apply", tenant("trim") + appRole("trim", "blocked") + appRole("trim", "stray") + own);
    nexus.admin.call(AuthEndpoints.BLOCK, new BlockLoginRequest("trim", "blocked", "a"));
    run(0, "apply", appRole("trim", "blocked").replace("name: a,", "name: a, ttlSeconds: 60,"));
    String roleId = nexus.admin.call(AuthEndpoints.GET_ISSUER, new IssuerRequest("trim", "own")).issuers().getFirst()
        .roles().getLast().appRoleOrDefaults().roleId();
    nexus.callVault("POST", "trim/auth/own/role/b/custom-secret-id", "{'secret_id':'0123456789abcdef'}");
    Shell pilot = nexus.shellWithToken(nexus.admin
        .call(AuthEndpoints.APP_ROLE_LOGIN, new AppRoleLoginRequest("trim", "own", roleId, "0123456789abcdef"))
        .token());

    assertThat(run(pilot, 1, "apply --prune", tenant("trim"))).contains("needs a scope");
    assertThat(run(pilot, 1, "apply --prune --all", tenant("trim"))).contains("- Issuer 'stray'", "--yes");
    assertThat(run(pilot, 0, "apply --prune --all --yes", tenant("trim"))).contains("1 to remove", "holds login blocks",
        "you logged in through it");
    run(pilot, 5, "apply --yes", "{kind: Issuer, tenant: trim, name: own, type: approle}");

    nexus.run("tenant suspend trim");
    try {
      run(0, "apply", "{kind: Tenant, name: trim}");
      assertThat(nexus.admin.tenants().get("trim").state()).isEqualTo("suspended");
      run(6, "plan --prune --tenant trim", tenant("trim"));
    } finally {
      nexus.run("tenant resume trim");
    }
  }

  @Test
  void reportsWhatTheCallerCannotReadOrChange() {
    String policy = policy("shut", "web", "read");
    run(0, "apply", "{kind: Tenant, name: shut, closedToOperator: true}");
    run(3, "apply", policy);
    run(nexus.shell(PILOT + "shut"), 0, "apply", policy);
    run(0, "plan", policy);
    run(nexus.shell(PILOT + "shut"), 3, "plan", policy.replace("tenant: shut,", ""));
    run(nexus.shell(PILOT + "shut/team"), 3, "plan", policy);
    assertThat(nexus.shell().run("config export --tenant shut")).extracting(Shell.Result::exitCode, Shell.Result::out)
        .containsExactly(3, "");

    PutTenantPolicyRequest put = new PutTenantPolicyRequest("shut",
        new PutPolicyRequest("x", "^spiffe://a/b$", "^b$", List.of("read"), OptionalLong.empty()));
    DeleteTenantPolicyRequest delete = new DeleteTenantPolicyRequest("shut", "web", OptionalLong.empty());
    assertThatThrownBy(() -> nexus.admin.call(PolicyEndpoints.PUT_TENANT_POLICY, put))
        .hasMessageContaining("closed to operators");
    assertThatThrownBy(() -> nexus.admin.call(PolicyEndpoints.DELETE_TENANT_POLICY, delete))
        .hasMessageContaining("closed to operators");
    run(nexus.shell(PILOT + "shut"), 0, "apply --yes", "{kind: Tenant, name: shut, closedToOperator: false}");
    run(0, "apply", tenant("next-door"));
    try (SpikeClient other = nexus.client(PILOT + "next-door")) {
      assertThatThrownBy(() -> other.call(PolicyEndpoints.PUT_TENANT_POLICY, put))
          .hasMessageContaining("only a superuser");
      assertThatThrownBy(() -> other.call(PolicyEndpoints.DELETE_TENANT_POLICY, delete))
          .hasMessageContaining("only a superuser");
      assertThatThrownBy(
          () -> other.call(CipherEndpoints.CREATE_TRANSIT_KEY, new CreateTransitKeyRequest("shut", "x", false)))
          .isInstanceOfSatisfying(SpikeException.class,
              e -> assertThat(e.kind()).isEqualTo(SpikeException.Kind.DENIED));
    }

    nexus.admin.tenants().seal("shut");
    try {
      assertThat(run(6, "plan", policy)).contains("sealed").doesNotContain("No changes");
    } finally {
      nexus.admin.tenants().unseal("shut");
    }
  }

  private String run(int exitCode, String command, String files) {
    return run(nexus.shell(), exitCode, command, files);
  }

  static String run(Shell shell, int exitCode, String command, String files) {
    shell.input = files.getBytes(StandardCharsets.UTF_8);
    Shell.Result result = shell.run("config " + command + " -f -");
    assertThat(result.exitCode()).as("%s: %s%s", command, result.err(), result.out()).isEqualTo(exitCode);
    return result.out() + result.err();
  }

  static String tenant(String name) {
    return "- {kind: Tenant, name: %s, class: gold, labels: {id: '007'}, limits: {secrets: 50}}\n".formatted(name);
  }

  static String policy(String tenant, String name, String permissions) {
    return "- {kind: Policy, tenant: %s, name: %s, spiffeidPattern: '^spiffe://a/b$', pathPattern: '^tenants/%s/.*$', permissions: [%s]}\n"
        .formatted(tenant, name, tenant, permissions);
  }

  static String appRole(String tenant, String name) {
    return """
        - {kind: Issuer, tenant: %1$s, name: %2$s, type: approle,
           roles: [{name: b, spiffeId: /tenant/%1$s/b}, {name: a, spiffeId: /tenant/%1$s/a}]}
        """.formatted(tenant, name);
  }

  /** Has a new signing key each time. */
  private static String jwtIssuer(String tenant) throws Exception {
    return """
        - kind: Issuer
          tenant: %1$s
          name: ci
          issuer: https://ci.example.org
          audiences: [spike]
          roles: [{name: ci, spiffeId: /tenant/%1$s/ci, boundClaims: {ref: [main, beta]}}]
          keys: |
            -----BEGIN PUBLIC KEY-----
            %2$s
            -----END PUBLIC KEY-----
        """.formatted(tenant, Base64.getEncoder()
        .encodeToString(KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic().getEncoded()));
  }
}
