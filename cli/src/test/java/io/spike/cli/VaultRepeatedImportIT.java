package io.spike.cli;

import static io.spike.cli.VaultMove.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.cli.VaultMove.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Pruning, verification and review of imports from a real Vault that keeps changing. */
@ExtendWith(RealNexus.Shared.class)
@Tag("clients")
class VaultRepeatedImportIT {
  private static final String OMITTED = "notCarried";
  private static final String JWT_ROLE = "{'role_type':'jwt','user_claim':'sub','bound_audiences':'vault','token_policies':'web'";

  @Test
  void pruneRevokesWhatVaultRevokedAndDestroysOnlyOnRequest(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "revoked-in-vault", home); TestProvider provider = new TestProvider()) {
      move.mount("old", 1);
      move.put("secret/data/web/db", "secret/data/web/db", "secret/data/web/admin", "secret/data/gone", "old/x");
      move.appRole("web", "secret/data/web/* read");
      move.appRole("retired", "secret/data/* read");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + "}");
      move.runCleanly();
      move.runCleanly("--verify");
      Session web = move.spike.logInWithAppRole("web").orElseThrow();
      Session retired = move.spike.logInWithAppRole("retired").orElseThrow();

      move.policy("web", "secret/data/web/* read", "secret/data/web/admin deny");
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + ",'bound_subject':'main'}");
      move.vault.write("secret/data/web/admin", "{'data':{'v':'rotated'}}");
      Stream
          .of("auth/approle/role/retired", "sys/policies/acl/retired", "secret/metadata/gone", "secret/data/web/db",
              "sys/mounts/old")
          .forEach(path -> move.vault.call("DELETE", path, ""));
      assertThat(move.run().out()).contains("AppRole role approle/retired", "role jwt/ci", "secret secret/gone",
          "mount alias old/", "it grants more than the source");
      assertThat(web.call("GET", "secret/data/web/admin", "")).as("no new value under a revoked policy")
          .doesNotContain("rotated");
      assertThat(rows(move.run("--prune", "--dry-run"), "changed")).contains("secret secret/gone | delete version 1");
      assertThat(retired.read("secret/data/gone")).isEqualTo(200);

      assertThat(rows(move.run("--prune", "--yes"), OMITTED)).hasSize(2)
          .allMatch(row -> row.contains("--confirm-destroy"));
      assertThat(List.of(retired.read("secret/data/web/admin"), web.read("secret/data/web/admin"))).containsOnly(403);
      assertThat(List.of(web.read("secret/data/web/db"), web.read("secret/data/web/db?version=1"),
          move.spike.read("secret/data/gone"))).containsExactly(404, 200, 404);
      assertThat(move.spike.logIn("jwt", "ci", provider.jwt("fork", Map.of()))).isEmpty();
      assertThat(move.spike.logIn("jwt", "ci", provider.jwt("main", Map.of()))).isPresent();
      assertThat(move.spike.call("GET", "secret/metadata/gone", "")).contains("\"destroyed\":false");

      move.runCleanly("--prune", "--yes", "--confirm-destroy", "revoked-in-vault");
      assertThat(move.spike.call("GET", "secret/metadata/gone", "")).contains("\"destroyed\":true");
      move.runCleanly("--verify");
    }
  }

  @Test
  void pruneKeepsLocalChangesOtherSourcesAndWhatTheTokenCannotList(RealNexus nexus, @TempDir Path home,
      @TempDir Path otherHome) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "not-pruned", home);
        VaultMove other = new VaultMove(nexus, "not-pruned", otherHome)) {
      String[] prune = {"--prune", "--yes", "--confirm-destroy", "not-pruned"};
      move.put("secret/data/edited", "secret/data/hidden/db");
      move.appRole("web", "secret/data/hidden/* read");
      move.runCleanly();
      other.put("secret/data/others");
      other.runCleanly(prune);
      Session web = move.spike.logInWithAppRole("web").orElseThrow();

      move.spike.write("secret/data/edited", "{'data':{'v':'local'}}");
      move.vault.call("DELETE", "secret/metadata/edited", "");
      assertThat(rows(move.run(prune), OMITTED)).isNotEmpty()
          .allMatch(row -> row.startsWith("secret secret/edited") && row.contains("changed here"));

      move.policy("importer", "* read list sudo", "secret/metadata/hidden* deny");
      move.useToken(VaultMove
          .json(move.vault.write("auth/token/create", "{'policies':['importer']}"), "auth", "client_token").text());
      assertThat(move.run(prune).out()).contains("contents of secret/metadata/hidden/", "--prune needs a token");
      assertThat(move.run("--verify").exitCode()).isEqualTo(5);
      assertThat(List.of(web.read("secret/data/hidden/db"), move.spike.read("secret/data/others"),
          move.spike.read("secret/data/edited?version=1"))).containsOnly(200);
    }
  }

  @Test
  void verifyFindsChangedValuesAndWiderAccess(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "verified", home); TestProvider provider = new TestProvider()) {
      move.put("secret/data/web/db", "secret/data/pay/db");
      move.appRole("web", "secret/data/web/* read");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + "}");
      assertThat(move.run("--verify").exitCode()).as("before the import").isEqualTo(5);
      assertThat(move.run("--config-output", "review.yaml").out()).contains("spike config apply -f review.yaml");
      assertThat(move.spike.logInWithAppRole("web")).isEmpty();
      assertThat(rows(move.run("--verify"), "differences")).anyMatch(row -> row.startsWith("missing | Issuer 'jwt'"));
      nexus.run("config apply --yes -f " + home.resolve("review.yaml"));
      assertThat(nexus.run("config export --tenant verified").err()).contains("secret/config")
          .doesNotContain("--system");
      String tokens = move.vault.call("LIST", "auth/token/accessors", "");
      Shell.Result equal = move.run("--verify");
      assertThat(equal.exitCode()).as(equal.out()).isZero();
      assertThat(VaultMove.json(equal.out(), "callersAskedOfVault").text()).isEqualTo("2");
      assertThat(move.vault.call("LIST", "auth/token/accessors", "")).contains(VaultMove.json(tokens, "data").text());

      move.vault.write("secret/data/web/db", "{'data':{'v':'rotated'}}");
      move.policy("web", "secret/data/web/* read create update");
      nexus.run(
          "policy create --name one-job --spiffeid-pattern ^spiffe://spike\\.ist/tenant/verified/vault/jwt/ci/nightly$"
              + " --path-pattern ^tenants/verified/secret/pay/.*$ --permissions get");
      Shell.Result changed = move.run("--verify");
      assertThat(rows(changed, "differences"))
          .contains("different | secret secret/web/db | the values of the latest version | []",
              "narrower | role approle/web | update | [\"secret/data/web/db\"]")
          .filteredOn(row -> row.startsWith("wider")).singleElement().asString()
          .contains("role jwt/ci", "one-job", "secret/data/pay/db");
      assertThat(changed.toString()).doesNotContain("rotated");
    }
  }

  @Test
  void loginsThatVaultRejectsAreRejectedHere(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "rejected", home); TestProvider provider = new TestProvider()) {
      move.put("secret/data/db");
      move.policy("web", "secret/data/db read");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/staff", JWT_ROLE + ",'groups_claim':'groups'}");
      move.vault.write("auth/jwt/role/other", JWT_ROLE.replace("'vault'", "'other'") + "}");
      move.vault.write("auth/jwt/role/star", JWT_ROLE + ",'bound_claims':{'sub':'*'}}");
      move.withAlias("entity", "{'name':'left','disabled':true}", "jwt", "bob");
      Map<String, Object> staff = Map.of("groups", List.of("staff"));
      assertThat(rows(move.run(), "manualSteps")).singleElement().asString()
          .contains("spike auth block tenants/rejected/jwt:SUBJECT", "bob");
      assertThat(move.spike.logIn("jwt", "staff", provider.jwt("bob", staff))).isEmpty();
      nexus.run("auth block tenants/rejected/jwt:bob");
      assertThat(rows(move.run(), OMITTED)).singleElement().asString().contains("role jwt/star");

      for (Session side : List.of(move.vault, move.spike)) {
        assertThat(side.logIn("jwt", "staff", provider.jwt("ann", staff)).orElseThrow().read("secret/data/db"))
            .isEqualTo(200);
        assertThat(List.of(side.logIn("jwt", "staff", provider.jwt("bob", staff)),
            side.logIn("jwt", "staff", provider.jwt("eve", Map.of())),
            side.logIn("jwt", "other", provider.jwt("ann", staff)),
            side.logIn("jwt", "star", provider.jwt("ann", staff)))).allMatch(Optional::isEmpty);
      }
    }
  }

  @Test
  void versionOneAtSecretFollowsChangedValuesBesideVersionTwo(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "version-one", home)) {
      move.vault.call("DELETE", "sys/mounts/secret", "");
      move.mount("secret", 1);
      move.mount("kv", 2);
      move.vault.write("secret/db", "{'password':'first'}");
      move.runCleanly();
      move.vault.write("secret/db", "{'password':'second'}");
      move.put("kv/data/new");
      move.vault.write("kv/metadata/new", "{'custom_metadata':{'owner':'web'}}");
      move.runCleanly();
      move.runCleanly();
      move.runCleanly("--verify");
      assertThat(VaultMove.json(move.spike.call("GET", "secret/db", ""), "data", "password").text())
          .isEqualTo("second");
      assertThat(move.spike.call("GET", "kv/metadata/new", "")).contains("\"owner\":\"web\"");

      move.spike.write("secret/db", "{'password':'local'}");
      assertThat(move.run().exitCode()).isEqualTo(5);
      assertThat(move.spike.call("GET", "secret/db", "")).contains("local");
    }
  }

  @Test
  void appRoleKeepsItsLimitsAndReachesOnlyItsOwnMount(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "confined", home)) {
      move.spike.write("secret/data/local", "{'data':{'v':'1'}}");
      move.mount("team", 2);
      move.put("secret/data/db", "team/data/db");
      move.appRole("web", "secret/* read list", "secret/data/secret-id:approle/web create update");
      move.vault.write("auth/approle/role/web", "{'secret_id_num_uses':3}");
      move.vault.write("auth/approle/role/web/secret-id", "{}");
      move.vault.write("auth/approle/role/bound", "{'token_bound_cidrs':'10.0.0.0/8'}");
      assertThat(move.runAfterEarlierImport("--mount", "secret").out()).contains("secret IDs of role approle/web",
          "it sets token_bound_cidrs", "confined/local' would also grant");
      Session web = move.spike.logInWithAppRole("web").orElseThrow();
      assertThat(move.run("--mount", "team").out()).doesNotContain("secret IDs of role");

      assertThat(move.spike.call("GET", "auth/approle/role/web", "")).contains("\"secret_id_num_uses\":3");
      assertThat(List.of(web.read("secret/data/db"), move.spike.read("team/data/db"))).containsOnly(200);
      assertThat(List.of(web.read("secret/data/local"), web.read("team/data/db"), web.read("secret/data/team/db")))
          .containsOnly(403);
      assertThat(List.of(web.logInWithAppRole("web"), move.spike.logInWithAppRole("bound")))
          .allMatch(Optional::isEmpty);
    }
  }

  @Test
  void pruneKeepsSecretsAndLoginsThatVaultStillHas(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "upgraded", home); TestProvider provider = new TestProvider()) {
      move.mount("team", 1);
      move.put("team/db");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/ci", "{'role_type':'jwt','user_claim':'sub','bound_subject':'ci'}");
      move.runCleanly("--audience", "jwt=vault");
      SoftAssertions softly = new SoftAssertions();
      softly.assertThat(move.run("--prune", "--yes").out()).contains("--audience jwt");
      softly.assertThat(move.spike.logIn("jwt", "ci", provider.jwt("ci", Map.of()))).as("a flag is omitted")
          .isPresent();

      move.vault.write("sys/mounts/team/tune", "{'options':{'version':'2'}}");
      await().atMost(Duration.ofMinutes(1)).until(() -> move.vault.read("team/data/db") == 200);
      move.run("--prune", "--yes", "--confirm-destroy", "upgraded", "--audience", "jwt=vault");
      softly.assertThat(move.spike.read("team/data/db")).as("the mount became version 2").isEqualTo(200);
      softly.assertAll();
    }
  }

  @Test
  void partialPruneNeverCombinesOldAndNewAccess(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "partial", home); TestProvider provider = new TestProvider()) {
      move.mount("team", 2);
      move.put("secret/data/db", "team/data/db");
      move.policy("web", "secret/data/db read", "team/data/db read");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + ",'bound_subject':'old'}");
      move.runCleanly();
      move.policy("web", "secret/data/db read create update");
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + ",'bound_subject':'new'}");

      assertThat(move.run("--prune", "--yes", "--mount", "secret").exitCode()).isEqualTo(5);
      assertThat(move.spike.logIn("jwt", "ci", provider.jwt("new", Map.of()))).as("it would read team/db").isEmpty();
      assertThat(move.spike.logIn("jwt", "ci", provider.jwt("old", Map.of())).orElseThrow()
          .send("POST", "secret/data/db", "{'data':{}}").statusCode()).isEqualTo(403);
      move.runCleanly("--prune", "--yes");
      assertThat(move.spike.logIn("jwt", "ci", provider.jwt("new", Map.of())).orElseThrow().read("team/data/db"))
          .isEqualTo(403);
    }
  }

  @Test
  void localSettingsSecretsAndDeletedKeysStayOutOfReach(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "local", home)) {
      move.put("secret/data/app/db");
      move.vault.write("sys/mounts/transit", "{'type':'transit'}");
      move.vault.write("transit/keys/erased", "{'exportable':true}");
      move.appRole("admin", "secret/+/* create read update delete list");
      move.appRole("browser", "secret/+/app/* list");
      move.run();
      move.spike.write("secret/data/app/local", "{'data':{'v':'1'}}");
      move.spike.write("transit/keys/erased/config", "{'deletion_allowed':true}");
      move.spike.call("DELETE", "transit/keys/erased", "");
      move.policy("browser", "secret/+/app/* read list");
      move.run("--prune", "--yes");

      assertThat(List.of(
          move.spike.logInWithAppRole("admin").orElseThrow().send("POST", "secret/config", "{'max_versions':9}")
              .statusCode(),
          move.spike.logInWithAppRole("browser").orElseThrow().read("secret/data/app/local"),
          move.spike.read("transit/keys/erased"))).containsExactly(403, 403, 404);
      move.run("--recreate-keys");
      assertThat(move.spike.read("transit/keys/erased")).isEqualTo(200);
    }
  }

  @Test
  void tokenForSecretsAloneStillCopiesNewVersions(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "limited", home)) {
      move.put("secret/data/db");
      move.appRole("web", "secret/* read list");
      move.runCleanly();
      move.put("secret/data/db");
      move.useToken(move.vault.logInWithAppRole("web").orElseThrow().token());
      assertThat(move.run("--mount", "secret").out()).contains("contents of sys/auth");
      assertThat(move.spike.read("secret/data/db?version=2")).isEqualTo(200);
    }
  }

  @Test
  void verifyFindsLocalChangesThatEndLoginsOrGroups(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "filtered", home); TestProvider provider = new TestProvider()) {
      move.put("secret/data/db");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/staff", JWT_ROLE + ",'groups_claim':'groups'}");
      move.runCleanly();
      move.runInTenant("auth role update jwt staff --groups-filter nothing --yes");
      move.runInTenant("auth issuer update jwt --audience other --yes");
      assertThat(move.run("--verify").out()).contains("groups of role jwt/staff", "audiences of issuer jwt");
    }
  }

  @Test
  void verifyFindsLoginThatIsBlockedOnlyHere(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "blocked-here", home); TestProvider provider = new TestProvider()) {
      move.put("secret/data/db");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + "}");
      move.runCleanly();
      nexus.shell().run("auth block tenants/blocked-here/jwt:ann");

      assertThat(move.vault.logIn("jwt", "ci", provider.jwt("ann", Map.of()))).isPresent();
      assertThat(move.spike.logIn("jwt", "ci", provider.jwt("ann", Map.of()))).isEmpty();
      assertThat(rows(move.run("--verify"), "differences")).singleElement().asString()
          .startsWith("narrower | login tenants/blocked-here/jwt:ann");

      move.withAlias("entity", "{'name':'left','disabled':true}", "jwt", "Ann");
      move.runCleanly("--verify");
    }
  }

  @Test
  void verifyOnlyWarnsOfDeletedVersionsThatNeitherSideServes(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "soft-deleted", home)) {
      move.put("secret/data/db", "secret/data/db", "secret/data/db");
      move.vault.write("secret/delete/db", "{'versions':[1,3]}");
      move.run();

      Shell.Result verified = move.run("--verify");
      assertThat(verified.exitCode()).as(verified.out()).isZero();
      assertThat(rows(verified, "warnings")).filteredOn(row -> row.contains("only Vault can undelete")).hasSize(2);

      // A client's next check-and-set would fail here.
      move.put("secret/data/db");
      move.vault.write("secret/delete/db", "{'versions':[4]}");
      assertThat(rows(move.run("--verify"), "differences")).singleElement().asString().contains("version 4");
      move.run();

      move.vault.write("secret/undelete/db", "{'versions':[1]}");
      move.vault.write("secret/delete/db", "{'versions':[2]}");
      assertThat(rows(move.run("--verify"), "differences")).satisfiesExactly(
          row -> assertThat(row).startsWith("wider").contains("version 2"),
          row -> assertThat(row).startsWith("missing").contains("version 1"));
    }
  }

  /** Vault identifies the entity by a common name, which a certificate with any SPIFFE ID may have. */
  @Test
  void disabledCertificateEntityIsNamedAndRevokesItsMethodsPolicies(RealNexus nexus, @TempDir Path home)
      throws Exception {
    try (VaultMove move = new VaultMove(nexus, "disabled-cert", home)) {
      move.put("secret/data/db");
      move.policy("web", "secret/data/db read");
      move.authMethod("cert", "cert", "{}");
      move.vault.write("auth/cert/certs/web",
          "{'token_policies':'web','allowed_uri_sans':'spiffe://spike.ist/cert-web',"
              + "'certificate':" + VaultMove.quote(Files.readString(home.resolve("ca.pem"))) + "}");
      move.runCleanly();
      String entity = move.withAlias("entity", "{'name':'left','disabled':true}", "cert", "old.example.org");

      Shell.Result plan = move.run("--prune", "--dry-run");
      assertThat(rows(plan, "changed")).isNotEmpty().allMatch(row -> row.endsWith("delete it"));
      assertThat(rows(plan, OMITTED)).anyMatch(row -> row.contains("old.example.org"));

      move.vault.call("DELETE", "identity/entity/id/" + entity, "");
      move.runCleanly("--verify");
    }
  }

  @Test
  void loginThatNeedsSecondFactorIsNotImported(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "mfa", home); TestProvider provider = new TestProvider()) {
      move.put("secret/data/db");
      move.appRole("web", "secret/data/db read");
      List<String> methods = List.of("by-method", "by-group", "by-entity");
      for (String method : methods) {
        move.authMethod(method, "jwt", provider.staticConfig());
        move.vault.write("auth/" + method + "/role/ops", JWT_ROLE + "}");
      }
      String parent = move.vault.write("identity/group",
          "{'member_group_ids':['" + move.withAlias("group", "{'type':'external'}", "by-group", "sre") + "']}");
      move.vault.write("identity/mfa/login-enforcement/people",
          "{'mfa_method_ids':['%s'],'auth_method_accessors':['%s'],'identity_group_ids':['%s'],'identity_entity_ids':['%s']}"
              .formatted(
                  VaultMove.json(move.vault.write("identity/mfa/method/totp", "{'issuer':'test'}"), "data", "method_id")
                      .text(),
                  move.accessor("by-method"), VaultMove.json(parent, "data", "id").text(),
                  move.withAlias("entity", "{'name':'ann'}", "by-entity", "ann")));

      assertThat(rows(move.run(), OMITTED)).filteredOn(row -> row.contains("MFA")).hasSameSizeAs(methods);
      assertThat(methods).allMatch(method -> move.spike.logIn(method, "ops", provider.jwt("ann", Map.of())).isEmpty());
      assertThat(move.spike.logInWithAppRole("web")).isPresent();
    }
  }

  @Test
  void changedRulesApplyToLaterWritesOnBothSides(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "later", home); TestProvider provider = new TestProvider()) {
      move.put("secret/data/app/db");
      move.appRole("web", "secret/data/app/* read");
      move.authMethod("jwt", "jwt", provider.staticConfig());
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + "}");
      move.runCleanly("--issuer", "jwt=" + provider.url());
      Session web = move.spike.logInWithAppRole("web").orElseThrow();
      SoftAssertions softly = new SoftAssertions();

      move.spike.write("secret/data/app/local", "{'data':{'v':'1'}}");
      move.policy("web", "secret/data/app/* read create update");
      move.run("--prune", "--yes", "--issuer", "jwt=" + provider.url());
      softly.assertThat(web.read("secret/data/app/local")).as("an added permission takes nothing away").isEqualTo(200);
      softly.assertThat(move.run("--prune", "--yes").out()).as("a flag without effect can be dropped")
          .doesNotContain("--issuer");

      move.policy("web", "secret/data/app/* create update delete");
      move.vault.write("auth/jwt/role/ci", JWT_ROLE + ",'bound_subject':'new'}");
      softly
          .assertThat(rows(move.run("--prune", "--dry-run", "--issuer", "jwt=" + provider.url()), "changed").getFirst())
          .as("old access ends before new callers are admitted").startsWith("policy");
      move.vault.write("secret/data/app/db", "{'data':{'v':'rotated'}}");
      move.appRole("importer", "* read list", "identity/mfa/* deny");
      move.useToken(move.vault.logInWithAppRole("importer").orElseThrow().token());
      softly.assertThat(move.run().out()).contains("may need MFA");
      softly.assertThat(web.call("GET", "secret/data/app/db", "")).as("an unreadable path ends no withholding")
          .doesNotContain("rotated");
      softly.assertAll();
    }
  }
}
