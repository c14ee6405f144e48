package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.VaultMove.Session;
import io.spike.testkit.process.KubeApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves six kinds of Vault installation, with a real Kubernetes API server, and counts the logins and reads that still work. */
@Tag("clients")
class VaultSetupsIT {
  private static final String ALL = " create read update delete list";

  private record Result(int identities, int keptIdentities, int reads, int keptReads, int steps) {}

  @Test
  void clusterWithKubernetesAndSingleSignOnKeepsAllReads(@TempDir Path directory) throws Exception {
    Result result = move(directory, List.of(Setup::homeCluster)).getFirst();
    assertThat(result.keptIdentities).isEqualTo(result.identities);
    assertThat(result.keptReads).isEqualTo(result.reads);
  }

  @Test
  @Tag("nightly")
  void nineInTenIdentitiesAndReadsCarryOver(@TempDir Path directory) throws Exception {
    List<Result> results = move(directory,
        List.of(Setup::homeCluster, Setup::regionalServices, Setup::buildFarm, Setup::springApplication,
            Setup::orchestratedApplication, Setup::pipelineServer));
    results.forEach(System.out::println);
    assertThat(results.stream().mapToInt(each -> 10 * each.keptIdentities - 9 * each.identities).sum())
        .as("%s", results).isNotNegative();
    assertThat(results.stream().mapToInt(each -> 10 * each.keptReads - 9 * each.reads).sum()).as("%s", results)
        .isNotNegative();
  }

  private static List<Result> move(Path directory, List<ThrowingConsumer<Setup>> setups) throws Exception {
    List<Result> results = new ArrayList<>();
    try (KubeApiServer kubernetes = new KubeApiServer(directory); TestProvider provider = new TestProvider()) {
      kubernetes.start();
      kubernetes.create("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
          {"metadata":{"name":"review"},"subjects":[{"kind":"Group","name":"system:serviceaccounts"}],
           "roleRef":{"kind":"ClusterRole","name":"system:auth-delegator"}}""");
      for (ThrowingConsumer<Setup> fill : setups) {
        Path home = Files.createTempDirectory(directory, "setup");
        try (RealNexus nexus = new RealNexus(home); VaultMove move = new VaultMove(nexus, "", home)) {
          Setup setup = new Setup(move, kubernetes, provider, new ArrayList<>(), new ArrayList<>());
          fill.accept(setup);
          results.add(setup.compare(setup.importWithManualSteps(home)));
        }
      }
    }
    assertThat(results).allMatch(result -> result.steps <= 3 && result.reads > 0);
    return results;
  }

  private record Setup(VaultMove move, KubeApiServer kubernetes, TestProvider provider, List<String> secrets,
      List<Function<Session, Optional<Session>>> logins) {

    void homeCluster() throws Exception {
      move.vault.write("sys/mounts/pki", "{'type':'pki'}");
      secrets("secret/data/home/", "cluster/argocd", "cluster/grafana", "cluster/postgres/users/app",
          "cluster/backup/s3", "cluster/dns",
          "cluster/mail/smtp", "infrastructure/router", "infrastructure/bmc/one", "github/deploy-key",
          "users/ann/notes");
      appRole("ansible", "secret/data/home/infrastructure/* read", "secret/metadata/home/infrastructure/* list");
      appRole("router", "secret/data/home/infrastructure/router read", "pki/issue/router update");
      String namespace = "{{identity.entity.aliases." + enableKubernetes() + ".metadata.service_account_namespace}}";
      pod("external-secrets", "external-secrets", "secret/data/* read list", "secret/data/home/users/* deny");
      pod("cert-manager", "cert-manager", "pki/sign/cluster create update", "secret/data/home/cluster/dns read");
      pod("argocd", "argocd", "secret/+/home/cluster/argocd* read");
      pod("backup", "backup", "secret/data/home/cluster/+/s3 read", "sys/storage/raft/snapshot read");
      pod("postgres", "post*", "secret/data/home/cluster/" + namespace + "/*" + ALL);
      pod("mail", "*", "secret/+/home/cluster/" + namespace + "/* read list");
      move.authMethod("terraform", "jwt", "{'oidc_discovery_url':'" + provider.url() + "'}");
      job("grafana", "secret/data/home/cluster/grafana" + ALL, "secret/metadata/home/cluster/grafana read list delete");
      job("github", "secret/data/home/github/* read");
      move.policy("person", "secret/+/home/users/{{identity.entity.aliases." + enableOidc() + ".name}}/*" + ALL);
      move.externalGroup("oidc", "admins", "secret/*" + ALL, "sys/* sudo" + ALL, "auth/*" + ALL);
      move.externalGroup("oidc", "readers", "secret/data/home/cluster/* read", "secret/metadata/* list");
      Map.of("ann", "family", "bob", "admins", "eve", "readers")
          .forEach((user, group) -> logins.add(side -> provider.logIn(side, user, group)));
    }

    void regionalServices() {
      move.mount("eu/jwtkeys", 2);
      move.vault.write("sys/mounts/pki-regional", "{'type':'pki'}");
      secrets("secret/data/", "registry/docker", "cloudlet/berlin/openrc", "eu/accounts/influx", "accounts/chef",
          "keys/ssh");
      secrets("eu/jwtkeys/data/", "dme");
      appRole("controller", "secret/data/registry/* read", "secret/data/cloudlet/* create update delete read",
          "secret/data/eu/accounts/* read");
      appRole("crm", "secret/data/registry/* read", "secret/data/cloudlet/* read", "secret/data/keys/ssh read",
          "secret/data/accounts/chef read");
      appRole("dme", "eu/jwtkeys/data/dme read", "eu/jwtkeys/metadata/dme read");
      appRole("rotator", "eu/jwtkeys/data/* create update read", "eu/jwtkeys/metadata/* read");
      appRole("autoprov", "secret/data/+/accounts/influx read");
      appRole("cluster-svc", "pki-regional/issue/eu read update", "auth/approle/login create read");
      appRole("manager", "secret/data/registry/* create read update delete", "secret/data/accounts/* read");
    }

    void buildFarm() throws Exception {
      move.mount("kv", 2);
      secrets("kv/data/", "platform/github", "platform/quay", "selfservice/one/token", "selfservice/two/token",
          "personal/ann/key");
      enableKubernetes();
      pod("bootstrap", "bootstrap", "kv/data/* read", "kv/metadata/* list");
      pod("generator", "generator", "kv/data/platform/* create update read", "kv/metadata/platform/* list");
      pod("collections", "collections", "kv/+/selfservice/*" + ALL, "identity/group/*" + ALL);
      String user = "{{identity.entity.aliases." + enableOidc() + ".name}}";
      move.policy("person", "kv/data/personal/" + user + "/*" + ALL, "kv/metadata/personal/" + user + "/* list");
      Map.of("ann", "one", "bob", "two").forEach((member, team) -> {
        move.policy(team, "kv/data/selfservice/" + team + "/* create update read",
            "kv/metadata/selfservice/" + team + "/* list delete");
        move.vault.write("identity/group", "{'name':'" + team + "','policies':['" + team + "'],'member_entity_ids':['"
            + move.withAlias("entity", "{'name':'" + member + "'}", "oidc", member) + "']}");
      });
      move.policy("admin", "* sudo" + ALL);
      move.withAlias("entity", "{'name':'eve','policies':['admin']}", "oidc", "eve");
      Stream.of("ann", "bob", "eve").forEach(name -> logins.add(side -> provider.logIn(side, name, "staff")));
    }

    void springApplication() {
      Stream.of("transit", "database")
          .forEach(type -> move.vault.write("sys/mounts/" + type, "{'type':'" + type + "'}"));
      move.vault.write("transit/keys/sample", "{}");
      secrets("secret/data/", "application", "config-client", "config-client/cloud", "custom/one", "custom/two");
      appRole("config-client", "secret/data/application read", "secret/data/config-client* read",
          "secret/+/custom/*" + ALL,
          "transit/+/sample update", "database/creds/client read");
    }

    void orchestratedApplication() {
      move.mount("kv-v2", 2);
      move.vault.write("sys/mounts/database", "{'type':'database'}");
      secrets("kv-v2/data/", "api-key");
      appRole("app", "kv-v2/data/api-key read update", "database/creds/readonly read");
      move.policy("orchestrator", "auth/approle/role/app/secret-id update");
      String token = VaultMove
          .json(move.vault.write("auth/token/create", "{'policies':['orchestrator']}"), "auth", "client_token").text();
      logins.add(
          side -> Optional.of(side.withToken(token)).filter(session -> session.read("auth/token/lookup-self") == 200));
    }

    void pipelineServer() {
      move.mount("concourse", 1);
      secrets("concourse/", "main/token", "main/deploy/key");
      appRole("concourse", "concourse/* read");
      move.vault.write("auth/approle/role/concourse", "{'token_period':'1h'}");
    }

    private void secrets(String folder, String... names) {
      Stream.of(names).forEach(name -> {
        move.put(folder + name);
        secrets.add(folder + name);
      });
    }

    private void appRole(String name, String... rules) {
      move.appRole(name, rules);
      logins.add(side -> side.logInWithAppRole(name));
    }

    private String enableKubernetes() throws IOException {
      return move.authMethod("kubernetes", "kubernetes",
          "{'kubernetes_host':'" + kubernetes.url() + "','disable_local_ca_jwt':true,'kubernetes_ca_cert':"
              + VaultMove.quote(kubernetes.caBundle()) + "}");
    }

    private String enableOidc() {
      String accessor = move.authMethod("oidc", "oidc",
          "{'oidc_discovery_url':'" + provider.url()
              + "','oidc_client_id':'vault','oidc_client_secret':'hush','default_role':'person'}");
      move.vault.write("auth/oidc/role/person",
          "{'user_claim':'sub','groups_claim':'groups','allowed_redirect_uris':'http://localhost:8250/oidc/callback','token_policies':'person'}");
      return accessor;
    }

    private void pod(String name, String namespaces, String... rules) throws Exception {
      move.policy(name, rules);
      move.vault.write("auth/kubernetes/role/" + name,
          "{'bound_service_account_names':'app','bound_service_account_namespaces':'" + namespaces
              + "','token_policies':'" + name + "'}");
      String jwt = kubernetes.serviceAccountToken(name, "app", kubernetes.url());
      String otherJwt = kubernetes.serviceAccountToken("not-" + name, "app",
          namespaces.equals("*") ? "another-service" : kubernetes.url());
      logins.add(side -> {
        assertThat(side.logIn("kubernetes", name, otherJwt)).isEmpty();
        return side.logIn("kubernetes", name, jwt);
      });
    }

    private void job(String name, String... rules) {
      move.policy(name, rules);
      move.vault.write("auth/terraform/role/" + name,
          "{'role_type':'jwt','user_claim':'sub','bound_audiences':'vault','bound_claims_type':'glob',"
              + "'bound_claims':{'sub':'workspace:" + name + ":*'},'token_policies':'" + name + "'}");
      logins.add(side -> {
        assertThat(side.logIn("terraform", name, provider.jwt("workspace:other:plan", Map.of()))).isEmpty();
        return side.logIn("terraform", name, provider.jwt("workspace:" + name + ":plan", Map.of()));
      });
    }

    /** Follows the report's instructions, and returns their number. */
    int importWithManualSteps(Path home) throws Exception {
      Shell.Result first = move.run();
      List<String> steps = Stream.concat(VaultMove.rows(first, "manualSteps").stream(),
          VaultMove.rows(first, "notCarried").stream().filter(row -> row.startsWith("transit key"))).toList();
      List<String> flags = new ArrayList<>();
      for (String step : steps) {
        switch (step.substring(0, step.indexOf(" | "))) {
          case "auth method kubernetes/" -> flags.addAll(List.of("--issuer", "kubernetes=" + kubernetes.url(), "--keys",
              "kubernetes=" + Files.writeString(home.resolve("jwks.json"),
                  kubernetes.send("GET", "/openid/v1/jwks", "").body())));
          case "client secret of auth method oidc/" ->
            move.runInTenant("auth issuer update oidc --yes --client-secret-file "
                + Files.writeString(home.resolve("client-secret"), "hush"));
          case "transit key transit/sample" -> move.vault.write("transit/keys/sample/config", "{'exportable':true}");
          default -> throw new AssertionError(step);
        }
      }
      assertThat(VaultMove.rows(move.run(flags.toArray(String[]::new)), "manualSteps")).isEmpty();
      flags.add("--verify");
      assertThat(VaultMove.rows(move.run(flags.toArray(String[]::new)), "differences"))
          .allMatch(row -> row.startsWith("narrower"));
      return steps.size();
    }

    Result compare(int steps) {
      int identities = 0;
      int reads = 0;
      int keptReads = 0;
      for (Function<Session, Optional<Session>> login : logins) {
        List<String> there = readable(login.apply(move.vault).orElseThrow());
        Optional<List<String>> here = login.apply(move.spike).map(this::readable);
        assertThat(here.orElse(List.of())).isSubsetOf(there);
        identities += here.isPresent() ? 1 : 0;
        reads += there.size();
        keptReads += here.orElse(List.of()).size();
      }
      return new Result(logins.size(), identities, reads, keptReads, steps);
    }

    private List<String> readable(Session login) {
      return secrets.stream().filter(path -> login.send("GET", path, "").body().contains("\"v\":\"" + path + '"'))
          .toList();
    }
  }
}
