package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.wire.RawJson;
import io.spike.cli.VaultMove.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Compares the logins of imported auth methods with those of a real Vault, also after later changes. */
@Tag("clients")
@ExtendWith(RealNexus.Shared.class)
class ImportedLoginsIT {
  private static final String JWT_ROLE = "{'role_type':'jwt','user_claim':'sub','bound_audiences':'vault'}";
  private static final String EKS_AUDIENCE = "https://kubernetes.default.svc";

  @AutoClose
  private static TestProvider provider;

  private final RealNexus nexus;

  @TempDir
  Path directory;

  ImportedLoginsIT(RealNexus nexus) {
    this.nexus = nexus;
  }

  @BeforeAll
  static void startProvider() throws Exception {
    provider = new TestProvider();
  }

  private VaultMove start(RealNexus destination, String tenant) throws Exception {
    destination.run("tenant create " + tenant);
    return new VaultMove(destination, tenant, directory);
  }

  private void enableCi(VaultMove move) {
    move.authMethod("ci", "jwt", configWithDefaultRole("deploy"));
    move.vault.write("auth/ci/role/deploy", JWT_ROLE);
  }

  private String configWithDefaultRole(String role) {
    return provider.staticConfig().replace("{", "{'default_role':'" + role + "',");
  }

  private boolean canLogIn(Session side, String branch) {
    return side.logIn("ci", "", provider.jwt("job", Map.of("ref", branch))).isPresent();
  }

  private static String warnings(Shell.Result report) {
    return String.join("\n", VaultMove.rows(report, "warnings"));
  }

  private static boolean canCreateToken(Session side, String role) {
    return side.logInWithAppRole(role).orElseThrow().send("POST", "auth/token/create", "{}").statusCode() == 200;
  }

  @Test
  void narrowedOrDeletedDefaultRoleEndsLogins() throws Exception {
    try (VaultMove move = start(nexus, "default-role")) {
      enableCi(move);
      move.runCleanly();
      assertThat(canLogIn(move.spike, "feature")).isTrue();

      move.runInTenant("auth role update ci deploy --bound-claim ref=main");
      assertThat(canLogIn(move.spike, "feature")).isFalse();
      assertThat(canLogIn(move.spike, "main")).isTrue();

      move.vault.write("auth/ci/role/default", JWT_ROLE);
      move.vault.call("DELETE", "auth/ci/role/deploy", "");
      move.runInTenant("auth role delete ci deploy --yes");
      move.runCleanly();
      assertThat(List.of(move.vault, move.spike)).noneMatch(side -> canLogIn(side, "main"));

      move.vault.write("auth/ci/config", configWithDefaultRole("default"));
      move.runCleanly("--prune", "--yes");
      assertThat(List.of(move.vault, move.spike)).allMatch(side -> canLogIn(side, "main"));
    }
  }

  @Test
  void roleCreatesTokensOnlyIfVaultAllowsIt() throws Exception {
    try (VaultMove move = start(nexus, "child-tokens")) {
      move.appRole("reader", "secret/data/* read");
      move.appRole("terraform", "auth/token/create update");
      move.appRole("admin", "auth/* update");
      move.appRole("denied", "auth/* update", "auth/token/create* deny");
      move.appRole("orphans", "auth/token/create-orphan update");
      move.appRole("batch", "auth/token/create update");
      move.vault.write("auth/approle/role/batch", "{'token_type':'batch'}");
      move.appRole("entity", "secret/data/* read");
      move.withAlias("entity", "{'name':'entity','policies':['terraform']}", "approle", "entity");

      Shell.Result report = move.run();

      // Vault's API does not know the restriction, and must keep it.
      move.spike.write("auth/approle/role/reader", "{'secret_id_ttl':0}");
      for (Session side : List.of(move.vault, move.spike)) {
        assertThat(List.of("reader", "terraform", "admin", "denied", "orphans", "batch", "entity"))
            .filteredOn(role -> canCreateToken(side, role)).containsExactly("terraform", "admin", "entity");
      }
      assertThat(VaultMove.rows(report, "warnings")).filteredOn(row -> row.contains("create-orphan")).singleElement()
          .asString().endsWith(": approle/admin, approle/orphans");

      move.policy("terraform", "secret/data/* read");
      assertThat(VaultMove.rows(move.run(), "notCarried"))
          .anyMatch(row -> row.startsWith("token creation of role approle/terraform"));
      move.runInTenant("auth role update approle reader --token-creation allow --yes");
      move.run("--prune", "--yes");
      assertThat(canCreateToken(move.spike, "terraform")).isFalse();
      assertThat(canCreateToken(move.spike, "reader")).as("a local decision stays").isTrue();
    }
  }

  private String podToken(Instant warnAfter) {
    return provider.jwt("system:serviceaccount:web:app", Map.of("aud", EKS_AUDIENCE, "kubernetes.io",
        Map.of("namespace", "web", "serviceaccount", Map.of("name", "app"), "warnafter", warnAfter.getEpochSecond())));
  }

  private static void enableKubernetes(VaultMove move) {
    move.authMethod("eks", "kubernetes", "{'kubernetes_host':'" + Shell.UNREACHABLE + "','disable_local_ca_jwt':true}");
    move.vault.write("auth/eks/role/web",
        "{'bound_service_account_names':'app','bound_service_account_namespaces':'web'}");
  }

  @Test
  void podTokenExpiresAtWarnAfter() throws Exception {
    try (VaultMove move = start(nexus, "pod-tokens")) {
      enableKubernetes(move);
      String[] flags = {"--issuer", "eks=" + provider.url(), "--keys", "eks=" + provider.url() + "/keys", "--audience",
          "eks=" + EKS_AUDIENCE};
      String stale = podToken(Instant.now().minusSeconds(120));

      move.runCleanly(flags);

      assertThat(move.spike.logIn("eks", "web", podToken(Instant.now().plusSeconds(600)))).isPresent();
      assertThat(move.spike.logIn("eks", "web", stale)).isEmpty();

      move.runInTenant("auth issuer update eks --expiry-claim exp --yes");
      move.run(flags);
      assertThat(move.spike.logIn("eks", "web", stale)).as("an existing issuer keeps its logins").isPresent();
    }
  }

  @Test
  void kubernetesIssuerAloneMeansDiscovery() throws Exception {
    try (VaultMove move = start(nexus, "discovery")) {
      enableKubernetes(move);
      assertThat(VaultMove.rows(move.run(), "manualSteps")).singleElement().asString().contains("--audience eks=");
      assertThat(warnings(move.run("--issuer", "eks=" + provider.url(), "--dry-run"))).contains("--audience eks=");

      move.runCleanly("--issuer", "eks=" + provider.url(), "--audience", "eks=" + EKS_AUDIENCE);

      assertThat(move.spike.logIn("eks", "web", podToken(Instant.now().plusSeconds(600)))).isPresent();
    }
  }

  @Test
  void nomadLogsInWithoutIssAfterOptIn() throws Exception {
    try (VaultMove move = start(nexus, "nomad")) {
      move.authMethod("nomad", "jwt", "{'jwks_url':'" + provider.url() + "/keys'}");
      move.vault.write("auth/nomad/role/job", JWT_ROLE);
      enableCi(move);
      String jwt = provider.jwt("job", Collections.singletonMap("iss", null));
      assertThat(VaultMove.rows(move.run(), "manualSteps")).singleElement().asString()
          .contains("--allow-missing-iss nomad");

      move.runCleanly("--allow-missing-iss", "nomad");

      for (Session side : List.of(move.vault, move.spike)) {
        assertThat(side.logIn("nomad", "job", jwt)).isPresent();
        assertThat(side.logIn("ci", "deploy", jwt)).isEmpty();
      }
      assertThat(move.spike.logIn("nomad", "job", provider.jwt("job", Map.of()))).as("with an unknown 'iss'").isEmpty();
    }
  }

  @Test
  void reportNamesUnverifiedEmailAndShorterLifetimes() throws Exception {
    try (VaultMove move = start(nexus, "login-warnings")) {
      enableCi(move);
      move.vault.write("auth/ci/role/person", JWT_ROLE.replace("sub", "email"));
      move.vault.write("auth/ci/role/brief", JWT_ROLE.replace("}", ",'token_ttl':'5m','token_max_ttl':'1h'}"));

      assertThat(VaultMove.rows(move.run(), "warnings"))
          .satisfiesOnlyOnce(row -> assertThat(row).contains("ci/person", "email_verified"))
          .satisfiesOnlyOnce(
              row -> assertThat(row).contains("token lifetimes", "768h", "ci/deploy").doesNotContain("ci/brief"));
    }
  }

  @Test
  void upgradeReplacesOnlyUnchangedCopyOfDefaultRole() throws Exception {
    try (RealNexus held = RealNexus.atFeatureLevel(directory, 7); VaultMove move = start(held, "held")) {
      for (String issuer : List.of("changed", "same")) {
        move.authMethod(issuer, "jwt", provider.staticConfig());
        move.vault.write("auth/" + issuer + "/role/deploy", JWT_ROLE);
      }
      move.runCleanly();
      for (String role : List.of("changed deploy", "changed default", "same deploy", "same default")) {
        move.runInTenant("auth role put " + role + " --bound-claim /aud=vault --token-type service"
            + " --spiffe-id spiffe://spike.ist/tenant/held/vault/ci/deploy/{sub|escape} --yes");
      }
      move.runInTenant("auth role update changed default --bound-claim ref=main");
      String jwt = provider.jwt("job", Map.of("ref", "main"));
      assertThat(move.spike.logIn("same", "default", jwt)).isPresent();
      held.upgradeWithHold();

      held.run("operator upgrade finalize --yes");

      await().atMost(Duration.ofMinutes(1)).until(() -> move.spike.logIn("same", "default", jwt).isEmpty());
      assertThat(move.spike.logIn("same", "", jwt)).isPresent();
      assertThat(move.spike.logIn("changed", "default", jwt)).isPresent();
      assertThat(held.shell().run("operator upgrade check").out()).containsOnlyOnce("issuer-copied-default-role")
          .contains("differ in boundClaims", "role delete changed default");
    }
  }

  @Test
  void verifyReportsLoginsThatNeedRepair() throws Exception {
    try (VaultMove move = start(nexus, "unrepaired")) {
      enableCi(move);
      enableKubernetes(move);
      move.vault.write("auth/ci/config", provider.staticConfig());
      String eks = "eks=" + provider.url();
      move.runCleanly("--issuer", eks);
      move.vault.write("auth/ci/config", configWithDefaultRole("deploy"));
      move.runInTenant("auth role put ci default --bound-claim /aud=vault --token-type service"
          + " --spiffe-id spiffe://spike.ist/tenant/unrepaired/vault/ci/deploy/{sub|escape}");
      move.runInTenant("auth issuer update eks --expiry-claim exp --yes");

      Shell.Result report = move.run("--issuer", eks, "--verify");

      assertThat(report.exitCode()).isEqualTo(5);
      assertThat(VaultMove.rows(report, "differences")).satisfiesExactly(
          row -> assertThat(row).startsWith("wider | pod tokens of issuer eks"),
          row -> assertThat(row).startsWith("wider | token creation of role ci/default"),
          row -> assertThat(row).startsWith("different | default role of auth method ci/"));

      move.runInTenant("auth issuer update eks --expiry-claim warnafter");
      move.runInTenant("auth issuer update ci --default-role deploy");
      move.runInTenant("auth role delete ci default --yes");
      move.runCleanly("--issuer", eks, "--verify");
    }
  }

  @Test
  void repeatedImportMaintainsCopiedDefaultRoleUntilRepair() throws Exception {
    try (VaultMove move = start(nexus, "copied")) {
      enableCi(move);
      move.vault.write("auth/ci/config", provider.staticConfig());
      move.runCleanly();
      move.vault.write("auth/ci/config", configWithDefaultRole("deploy"));
      move.runInTenant("auth role put ci default --bound-claim /aud=vault --token-type service"
          + " --spiffe-id spiffe://spike.ist/tenant/copied/vault/ci/deploy/{sub|escape}");
      Session login = move.spike.logIn("ci", "", provider.jwt("job", Map.of())).orElseThrow();

      move.runCleanly("--prune", "--yes");
      assertThat(warnings(move.run("--prune", "--yes"))).contains("--default-role deploy");
      assertThat(login.read("auth/token/lookup-self")).isEqualTo(200);

      move.runInTenant("auth issuer update ci --default-role deploy");
      move.runInTenant("auth role delete ci default --yes");
      move.runCleanly();
      assertThat(canLogIn(move.spike, "main")).isTrue();
      assertThat(move.spike.logIn("ci", "default", provider.jwt("job", Map.of()))).isEmpty();
    }
  }

  @Test
  void verifyListsUntestedRolesAndTriesSampleJwts() throws Exception {
    try (VaultMove move = start(nexus, "verified-logins")) {
      enableCi(move);
      move.vault.write("auth/ci/role/people", JWT_ROLE.replace("'sub'", "'email'"));
      move.vault.write("auth/approle/role/web", "{'role_id':'web'}");
      move.runCleanly();
      assertThat(untestedRoles(move.run("--verify"))).containsExactly("approle/web", "ci/deploy", "ci/people");

      String unverified = provider.jwt("ann", Map.of("email", "ann@example.org", "email_verified", false));
      Files.writeString(directory.resolve("ann.jwt"), unverified);
      Files.writeString(directory.resolve("job.jwt"), provider.jwt("job", Map.of()) + "\r\n");
      assertThat(move.vault.logIn("ci", "people", unverified)).isPresent();
      Shell.Result sampled = move.run("--verify", "--sample-jwt", "ci=job.jwt", "--sample-jwt", "ci/people=ann.jwt");
      assertThat(sampled.exitCode()).isEqualTo(5);
      assertThat(sampled.out()).contains("login ci/people", "email_verified").doesNotContain("job.jwt", unverified);
      assertThat(untestedRoles(sampled)).containsExactly("approle/web");
      assertThat(move.runUnchecked("--verify", "--sample-jwt", "ci=" + unverified).err()).contains("name of a file")
          .doesNotContain(unverified);

      assertThat(move.spike.logInWithAppRole("web")).isPresent();
      await().atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(untestedRoles(move.run("--verify"))).containsExactly("ci/people"));
      move.runInTenant("auth role update ci deploy --ttl 10m");
      assertThat(untestedRoles(move.run("--verify"))).contains("ci/deploy");
    }
  }

  private static List<String> untestedRoles(Shell.Result report) {
    return VaultMove.json(report.out(), "untestedRoles").elements().stream().map(RawJson::text).toList();
  }
}
