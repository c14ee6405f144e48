package io.spike.cli;

import static io.spike.cli.VaultMove.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.VaultMove.Session;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What the policies from a real Vault grant, also after mounts are added and the tenant moves. */
@ExtendWith(RealNexus.Shared.class)
@Tag("clients")
class VaultImportedPoliciesIT {
  private static final String ALL = " create read update delete list";
  private static final String VALUE = "{'data':{'v':'1'}}";

  @Test
  void firstImportReachesNoLaterMount(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "isolated", home)) {
      move.mount("team", 2);
      move.put("secret/data/db", "secret/data/team/db", "team/data/db");
      move.appRole("editor", "secret/+/*" + ALL);
      move.runCleanly("--dry-run");
      move.runCleanly();
      move.put("secret/data/later");
      move.runCleanly("--prune", "--yes");
      move.runCleanly("--verify");

      assertThat(move.applyMount("payroll").out()).doesNotContain("vault/approle");
      move.mount("payroll", 2);
      for (Session side : List.of(move.vault, move.spike)) {
        side.write("payroll/data/db", "{'data':{'v':'salary'}}");
        side.write("secret/config", "{'max_versions':5}");
        Session editor = side.logInWithAppRole("editor").orElseThrow();
        editor.write("secret/data/payroll/db", VALUE);
        assertThat(side.call("GET", "payroll/data/db", "")).contains("salary");
        assertThat(List.of(editor.read("payroll/data/db"), editor.read("team/data/db"))).containsOnly(403);
        assertThat(editor.call("LIST", "secret/metadata", "")).contains("[\"db\",\"later\",\"payroll/\",\"team/\"]");
      }
      assertThat(upgradeFindings(nexus, "isolated")).isEmpty();
      assertThat(move.runInTenant("mount delete secret").err()).contains("secret/ changes", "the whole tenant");
    }
  }

  @Test
  void aliasAddedByHandDoesNotMakePruneDestroyEarlierImport(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "by-hand", home)) {
      move.put("secret/data/db");
      move.runAfterEarlierImport();
      move.runInTenant("mount put secret secret --type kv2");
      Shell.Result report = move.run("--prune", "--yes", "--confirm-destroy", "by-hand");
      assertThat(nexus.run("secret get tenants/by-hand/db v").out()).contains("secret/data/db");
      assertThat(rows(report, "notCarried")).singleElement().asString().startsWith("mount alias secret/");
    }
  }

  @Test
  void importCreatesItsTenant(@TempDir Path data, @TempDir Path home) throws Exception {
    try (RealNexus nexus = new RealNexus(data, Map.of("SPIKE_NEXUS_AUTO_CREATE_TENANTS", "false"), true);
        VaultMove move = new VaultMove(nexus, "arriving", home)) {
      move.mount("old", 1);
      move.put("secret/data/web/db", "old/db");
      move.vault.write("secret/metadata/web/db", "{'custom_metadata':{'owner':'web'}}");
      move.vault.write("sys/mounts/transit", "{'type':'transit'}");
      move.vault.write("transit/keys/files", "{'exportable':true}");
      move.appRole("web", "secret/data/web/* read");
      move.runCleanly("--dry-run");
      assertThat(nexus.run("tenant list").out()).doesNotContain("arriving");

      move.runCleanly();
      assertThat(move.spike.logInWithAppRole("web").orElseThrow().read("secret/data/web/db")).isEqualTo(200);
    }
  }

  @Test
  void policyLimitDoesNotStopImport(RealNexus nexus, @TempDir Path home) throws Exception {
    nexus.run("tenant create few-policies --limit policies=1");
    try (VaultMove move = new VaultMove(nexus, "few-policies", home)) {
      move.put("secret/data/web/db", "secret/data/api/db");
      move.appRole("web", "secret/data/web/* read", "secret/data/api/* read");
      assertThat(rows(move.run(), "warnings")).anyMatch(row -> row.contains("system policy"));
      Session web = move.spike.logInWithAppRole("web").orElseThrow();
      assertThat(List.of(web.read("secret/data/web/db"), web.read("secret/data/api/db"))).containsOnly(200);
      move.policy("web", "secret/data/* deny");
      move.runCleanly("--prune", "--yes");
      assertThat(List.of(web.read("secret/data/web/db"), web.read("secret/data/api/db"))).containsOnly(403);
    }
  }

  @Test
  void mountIsRefusedWhileEarlierImportsWildcardReachesIt(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "reaching", home)) {
      move.put("secret/data/web/db");
      move.appRole("all", "secret/data/* read");
      move.appRole("web", "secret/data/web/* read");
      move.runAfterEarlierImport();
      Shell pilot = nexus.shell("spike/pilot/scope/tenants/reaching");
      assertThat(List.of(move.applyMount("payroll"), pilot.run("mount put payroll"))).allSatisfy(refused -> {
        assertThat(refused.exitCode()).as(refused.toString()).isNotZero();
        assertThat(refused.err()).contains("vault/approle/all", "^tenants/reaching/payroll/.*$", "--prune")
            .doesNotContain("approle/web");
      });
      assertThat(move.runInTenant("mount list").out()).doesNotContain("payroll");
      assertThat(upgradeFindings(nexus, "reaching")).singleElement().asString()
          .contains("import-reaches-mounts", "vault/approle/all");
      move.runInTenant("mount put everything /");

      nexus.run("policy create --name operators-own --spiffeid-pattern ^spiffe://spike\\.ist/backup$"
          + " --path-pattern ^tenants/reaching/.*$ --permissions get");
      move.mount("payroll", 2);
      move.put("payroll/data/db");
      move.runCleanly("--prune", "--dry-run");
      assertThat(rows(move.run("--prune", "--yes"), "warnings"))
          .filteredOn(row -> row.startsWith("mount alias payroll/")).singleElement().asString()
          .contains("operators-own").doesNotContain("approle/all");
      assertThat(nexus.run("secret get tenants/reaching/web/db v").out()).contains("secret/data/web/db");
      assertThat(move.spike.read("payroll/data/db")).isEqualTo(200);
      assertThat(move.spike.logInWithAppRole("all").orElseThrow().read("payroll/data/db")).isEqualTo(403);
      assertThat(pilot.run("mount put wages payroll").err()).contains("system policies")
          .doesNotContain("operators-own");
      assertThat(move.runInTenant("mount put wages payroll").err()).as("nothing changes").isEmpty();
    }
  }

  @Test
  void mountIsRefusedInFolderThatEarlierImportsPolicyNames(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "named", home)) {
      move.mount("team", 2);
      move.appRole("clerk", "secret/data/payroll/* read", "team/data/* read");
      move.runAfterEarlierImport();
      assertThat(upgradeFindings(nexus, "named")).isEmpty();

      assertThat(nexus.shell().run("mount put payroll payroll --tenant named").err())
          .contains("would also grant access", "vault/approle/clerk");

      move.runInTenant("mount delete team");
      move.runInTenant("mount put team team");
      // As in a release without that refusal.
      String policy = "tenants/named/payroll/*";
      String saved = move.runInTenant("config export --kind Policy").out();
      nexus.shell("spike/pilot/scope/tenants/named").run("policy", "delete", "vault/approle/clerk " + policy, "--yes");
      move.runInTenant("mount put payroll payroll");
      nexus.run("config apply --yes -f " + Files.writeString(home.resolve("policies.yaml"), saved));
      assertThat(upgradeFindings(nexus, "named")).singleElement().asString().contains("import-reaches-mounts", policy);
    }
  }

  @Test
  void mountIsRefusedInFolderOfImportedPolicyWithoutReceipt(RealNexus nexus, @TempDir Path home) throws Exception {
    nexus.run("tenant create moved");
    Path policy = Files.writeString(home.resolve("policy.yaml"), """
        {kind: Policy, tenant: moved, name: vault/clerk, permissions: [get],
          spiffeidPattern: '^spiffe://spike\\.ist/tenant/moved/clerk$', pathPattern: '^tenants/moved/payroll/.*$'}""");
    nexus.run("config apply --yes -f " + policy);

    assertThat(nexus.shell().run("mount put payroll --tenant moved").err()).contains("would also grant access");
    assertThat(nexus.run("mount list --tenant moved").out()).doesNotContain("payroll");
  }

  @Test
  void mountsThatShareFolderAfterEarlierImportStayApart(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "overlapping", home)) {
      move.mount("prod", 2);
      move.put("secret/data/prod/app", "prod/data/root");
      move.appRole("shop", "secret/data/prod/* read");
      move.appRole("dba", "prod/data/* read");
      move.runAfterEarlierImport("--mount", "secret");
      assertThat(move.run("--mount", "prod").out()).contains("vault/approle/shop");
      Session shop = move.spike.logInWithAppRole("shop").orElseThrow();
      assertThat(shop.read("secret/data/prod/app")).isEqualTo(200);
      assertThat(List.of(shop.read("secret/data/prod/root"),
          move.spike.logInWithAppRole("dba").orElseThrow().read("secret/data/prod/app"))).doesNotContain(200);
    }
  }

  @Test
  void firstImportHidesNoExistingSecret(RealNexus nexus, @TempDir Path home) throws Exception {
    nexus.run("tenant create occupied");
    try (VaultMove move = new VaultMove(nexus, "occupied", home)) {
      move.put("secret/data/db");
      move.spike.write("secret/data/db", VALUE);
      assertThat(move.runUnchecked().err()).contains("would hide", "tenants/occupied/db", "--to-tenant",
          "spike mount put secret secret --type kv2 --tenant occupied");
      move.runInTenant("mount put secret secret --type kv2");
      move.runCleanly();
      assertThat(move.spike.call("GET", "secret/data/db", "")).contains("secret/data/db");
    }
  }

  @Test
  void rootNamespaceIsNotImportedBesideTenants(RealNexus nexus, @TempDir Path home) throws Exception {
    nexus.run("tenant create beside");
    try (VaultMove move = new VaultMove(nexus, "", home)) {
      assertThat(move.runUnchecked("--dry-run").err()).contains("would hide the tenants", "--to-tenant");
    }
  }

  @Test
  void importedTenantMovesWithItsPolicies(RealNexus nexus, @TempDir Path home, @TempDir Path data) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "moving", home);
        RealNexus destination = new RealNexus(data);
        HttpClient http = destination.httpClient();
        TestProvider provider = new TestProvider()) {
      move.put("secret/data/web/db", "secret/data/other");
      addJobRole(move, provider, "secret/data/web/* read");
      move.runCleanly();
      Path file = home.resolve("moving.tenant");
      Shell.Result export = nexus
          .run("tenant export moving --for " + destination.admin.tenants().importKey() + " --output " + file);
      Path configuration = Files.writeString(home.resolve("moving.yaml"), move.runInTenant("config export").out());
      destination.shell().run("tenant import " + file);
      destination.run("config apply --yes -f " + configuration, "tenant import " + file);

      Session job = new Session(http, destination.tokenListener(), "moving", "")
          .logIn("nomad", "job", provider.jwt("web", Map.of())).orElseThrow();
      assertThat(List.of(job.read("secret/data/web/db"), job.read("secret/data/other"))).containsExactly(200, 403);
      assertThat(export.toString()).contains("spike config export");
    }
  }

  @Test
  void systemPoliciesOfEarlierImportStayUntilRepaired(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "earlier", home)) {
      move.put("secret/data/web/db", "secret/data/api/db");
      move.appRole("web", "secret/data/web/* read", "secret/data/api/* read");
      // As 0.3.0 wrote it.
      nexus.admin.putPolicy(new PutPolicyRequest("vault/approle/web tenants/earlier/web/*",
          "^spiffe://spike\\.ist/tenant/earlier/workload/approle/web$", "^tenants/earlier/web/.*$", List.of("get"),
          OptionalLong.empty()));
      move.runCleanly();
      move.runCleanly("--prune", "--yes");
      assertThat(move.runInTenant("config export").toString()).contains("only with --system: 2")
          .doesNotContain("kind: Policy");
      assertThat(upgradeFindings(nexus, "earlier")).hasSize(2).allMatch(row -> row.startsWith("import-system-policy"));

      String copies = Stream.of(nexus.run("config export --system --kind Policy").out().split("---\n", -1))
          .filter(policy -> policy.contains("tenants/earlier/")).map(policy -> policy + "tenant: earlier\n")
          .collect(Collectors.joining("---\n"));
      nexus.run("config apply --yes -f " + Files.writeString(home.resolve("policies.yaml"), copies));
      nexus.admin.deletePolicy("vault/approle/web tenants/earlier/web/*", OptionalLong.empty());
      move.policy("web", "secret/data/web/* read");
      move.runCleanly("--prune", "--yes");
      Session web = move.spike.logInWithAppRole("web").orElseThrow();
      assertThat(web.read("secret/data/api/db")).as("both copies are revoked").isEqualTo(403);
      assertThat(web.read("secret/data/web/db")).isEqualTo(200);
      assertThat(upgradeFindings(nexus, "earlier")).isEmpty();
    }
  }

  @Test
  void closedTenantKeepsImportedAccessAndGetsNoMore(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "closing", home)) {
      move.put("secret/data/web/db", "secret/data/other");
      move.appRole("web", "secret/data/web/* read");
      move.runCleanly();
      Session web = move.spike.logInWithAppRole("web").orElseThrow();
      Shell.Result closed = nexus.shell("spike/pilot/scope/tenants/closing").run("tenant close closing");
      assertThat(closed.exitCode()).as(closed.toString()).isZero();
      move.policy("web", "secret/data/* read");
      Shell.Result refused = move.runUnchecked();
      assertThat(refused.exitCode()).as(refused.toString()).isEqualTo(3);
      assertThat(List.of(web.read("secret/data/web/db"), web.read("secret/data/other"))).containsExactly(200, 403);
    }
  }

  @Test
  void controlOfMetadataCarriesOverOnlyWithUndelete(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "pushing", home)) {
      move.put("secret/data/app/db", "secret/data/app/kept");
      move.appRole("push", "secret/data/app/*" + ALL, "secret/metadata/app/*" + ALL, "secret/undelete/app/db update");
      Shell.Result report = move.run();
      assertThat(rows(move.run("--verify"), "differences")).allMatch(row -> row.startsWith("narrower"));
      for (Session side : List.of(move.vault, move.spike)) {
        Session push = side.logInWithAppRole("push").orElseThrow();
        push.write("secret/metadata/app/db", "{'custom_metadata':{'managed-by':'external-secrets'}}");
        push.call("DELETE", "secret/metadata/app/db", "");
        assertThat(push.send("POST", "secret/undelete/app/kept", "{'versions':[1]}").statusCode()).isEqualTo(403);
      }
      assertThat(report.out()).contains("it loses all or part of", "secret/metadata/app/");
    }
  }

  @Test
  void templateCoversNamesWithUnderscoreAndAtSign(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "templated", home); TestProvider provider = new TestProvider()) {
      List<String> jobs = List.of("web", "my_job", "my_5fjob", "ann@example.org", "ann_40example.org");
      jobs.forEach(job -> move.put("secret/data/jobs/" + job + "/db"));
      addJobRole(move, provider, "secret/data/jobs/NAME/* read");
      move.run();
      assertThat(rows(move.run("--verify"), "differences")).isEmpty();
      for (Session side : List.of(move.vault, move.spike)) {
        for (String job : jobs) {
          Session login = side.logIn("nomad", "job", provider.jwt(job, Map.of())).orElseThrow();
          assertThat(jobs).filteredOn(folder -> login.read("secret/data/jobs/" + folder + "/db") == 200)
              .containsExactly(job);
        }
      }
      assertThat(rows(move.run("--prune", "--yes"), "changed")).isEmpty();
    }
  }

  @Test
  void reportListsLostAccessFirstAndEachPolicyOnce(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "ordered", home)) {
      move.put("secret/data/db");
      move.policy("unassigned", "secret/data/db read");
      move.appRole("monitor", "sys/health read", "auth/token/create update");
      move.appRole("web", "secret/data/db create read", "sys/audit read", "sys/metrics read");
      assertThat(rows(move.run(), "notCarried")).satisfiesExactly(
          row -> assertThat(row).startsWith("access of role approle/web"),
          row -> assertThat(row).startsWith("policy unassigned"),
          row -> assertThat(row).contains("policy web", "sys/audit", "sys/metrics"));
    }
  }

  /** In the rule, NAME stands for the template of the job's name. */
  private static void addJobRole(VaultMove move, TestProvider provider, String rule) {
    String accessor = move.authMethod("nomad", "jwt", provider.staticConfig());
    move.policy("job", rule.replace("NAME", "{{identity.entity.aliases." + accessor + ".name}}"));
    move.vault.write("auth/nomad/role/job",
        "{'role_type':'jwt','user_claim':'sub','bound_audiences':'vault','token_policies':'job'}");
  }

  private static List<String> upgradeFindings(RealNexus nexus, String tenant) {
    return rows(nexus.shell().run("operator upgrade check -f json"), "findings").stream()
        .filter(row -> row.startsWith("import-") && row.contains(" tenants/" + tenant + "/")).toList();
  }
}
