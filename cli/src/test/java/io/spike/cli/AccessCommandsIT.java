package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.IssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.secret.PendingPaths;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test has its own tenant, and issuers that admit only its own domain. */
@SuppressWarnings("NullAway.Init")
class AccessCommandsIT {

  private static final String BY_ADDRESS = "{email|lower|escape}";

  private static AccessFixture access;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    access = new AccessFixture(data);
  }

  @AfterAll
  static void stop() {
    access.close();
  }

  private static void createTeam(String name) {
    access.put("tenants/" + name + "/app/db");
    access.apply(access.peopleIssuer(name, BY_ADDRESS, ""));
  }

  @Test
  void grantWorksBeforeFirstLoginAndRevokeListsReads() throws Exception {
    createTeam("shop");
    assertThat(access.run(0, "access grant Ann@shop.test tenants/shop/ --as reader")).contains(
        "shop:ann@shop.test is now reader of 1 secret in tenants/shop/",
        "no login of Ann@shop.test is recorded", "only its pilot can now close it");
    assertThat(access.run(0, "access grant spiffe://spike.ist/shop/ann@shop.test tenants/shop/ --as reader"))
        .contains("is already reader");
    assertThat(access.runAsPilot("shop", 0, "policy list -f json")).containsOnlyOnce("\"version\": 1");
    assertThat(access.runAsPilot("shop", 0, "policy lint")).isEmpty();
    String ann = access.logIn("ann@shop.test");
    assertThat(access.canRead(ann, "tenants/shop/app/db")).isTrue();

    assertThat(access.run(4, "access revoke anne@shop.test tenants/shop/")).contains("Nothing was revoked");
    assertThat(access.run(10, "access revoke ann@shop.test tenants/shop/app/db"))
        .contains("spike access revoke shop:ann@shop.test tenants/shop/");
    assertThat(access.run(0, "access list tenants/shop/app/db"))
        .containsPattern("shop:ann@shop.test +reader +tenants/shop/ +20.*grant").contains("superusers");
    assertThat(access.run(0, "access revoke ann@shop.test tenants/shop/")).contains("has no access",
        "has read 1 secret", "tenants/shop/app/db, last at");
    assertThat(access.canRead(ann, "tenants/shop/app/db")).isFalse();
    assertThat(access.run(0, "access revoke ann@shop.test tenants/shop/")).contains("already revoked");
  }

  @Test
  void levelsAllowTheirOperationsAndNothingUnderSystem() throws Exception {
    createTeam("levels");
    String ann = access.logIn("ann@levels.test");
    List<String> requests = List.of("GET secret/data/app/db", "LIST secret/metadata/app", "POST secret/data/app/db",
        "POST secret/delete/app/db",
        "POST secret/undelete/app/db", "POST secret/destroy/app/db", "POST secret/config", "POST transit/keys/new");
    for (Map.Entry<String, Integer> level : List.of(Map.entry("editor", 5), Map.entry("reader", 2),
        Map.entry("owner", 6), Map.entry("rotator", 6))) {
      access.run(0, "access grant ann@levels.test tenants/levels/ --as " + level.getKey());
      assertThat(requests.stream().filter(request -> access.send(ann, "levels", request,
          request.startsWith("POST") ? Map.of("data", Map.of("k", "v"), "versions", List.of(1)) : Map.of())
          .statusCode() != 403).toList())
          .as(level.getKey()).isEqualTo(requests.subList(0, level.getValue()));
    }
    access.run(0, "access grant ann@levels.test tenants/levels/ --as proposer");
    assertThat(requests).filteredOn(request -> access.send(ann, "levels", request,
        request.startsWith("POST") ? Map.of("data", Map.of("k", "v"), "versions", List.of(1)) : Map.of())
        .statusCode() != 403).containsExactly("POST secret/data/app/db");
    access.run(0, "access grant ann@levels.test spike/ --as rotator");
    AccessFixture.expect(3, access.nexus.shellWithToken(ann).run("access grant ann@levels.test other/ --as reader"));
    AccessFixture.expect(3, access.nexus.shellWithToken(ann).run("access list"));
  }

  @Test
  void transitGrantCoversOneKey() throws Exception {
    createTeam("keys");
    access.apply("{kind: TransitKey, tenant: keys, name: a.b}", "{kind: TransitKey, tenant: keys, name: a-b}");
    String ann = access.logIn("ann@keys.test");
    access.run(0, "access grant ann@keys.test tenants/keys/transit:a.b --as encrypter");
    Map<String, String> body = Map.of("ciphertext",
        access.send(ann, "keys", "POST transit/encrypt/a.b", Map.of("plaintext", "eA==")).body()
            .replaceFirst("(?s).*(vault:v1:[^\"]+).*", "$1"));
    assertThat(access.send(ann, "keys", "POST transit/encrypt/a-b", Map.of("plaintext", "eA==")).statusCode())
        .isEqualTo(403);
    HttpResponse<String> denied = access.send(ann, "keys", "POST transit/decrypt/a.b", body);
    assertThat(followAdvice(denied)).isEqualTo("access grant keys:ann@keys.test tenants/keys/transit:a.b --as user");
    assertThat(access.send(ann, "keys", "POST transit/decrypt/a.b", body).body()).contains("eA==");
    access.run(0, "access revoke ann@keys.test tenants/keys/transit:a.b");
    assertThat(access.send(ann, "keys", "POST transit/decrypt/a.b", body).statusCode()).isEqualTo(403);
  }

  @Test
  void adviceIsTheNarrowestLevelThatKeepsEarlierAccess() throws Exception {
    createTeam("advice");
    String ann = access.logIn("ann@advice.test");
    assertThat(followAdvice(access.send(ann, "advice", "POST secret/data/app/db", Map.of("data", Map.of("k", "v")))))
        .endsWith("--as proposer");
    assertThat(followAdvice(access.send(ann, "advice", "GET secret/data/app/db", Map.of()))).endsWith("--as editor");
  }

  @Test
  void listShowsWhoCanObtainAccess() throws Exception {
    createTeam("chain");
    access.apply("{kind: Issuer, name: relay, type: approle, roles: [{name: oncall, spiffeId: /relay/oncall},"
        + " {name: deploy, spiffeId: /relay/deploy}, {name: idle, spiffeId: /relay/idle}]}");
    access.run(0, "access grant relay:oncall tenants/chain/ --as reader");
    String policy = "policy create --permissions put --name ";
    access.nexus.run(
        policy + "first --spiffe-id-pattern ^spiffe://spike\\.ist/relay/(deploy|oncall)$"
            + " --path-pattern ^secret-id:relay/oncall$",
        policy + "second --group chain:leads --path-pattern ^secret-id:relay/deploy$",
        policy + "unrelated --group chain:dev --path-pattern ^secret-id:relay/idle$");
    String token = access.logIn("lea@chain.test", "leads");
    for (String role : List.of("deploy", "oncall"))
      token = logInWithNewSecretId(token, "relay", role);
    assertThat(access.canRead(token, "tenants/chain/app/db")).isTrue();

    assertThat(access.run(9, "access revoke lea@chain.test tenants/chain/")).contains("policy second, possible");
    assertThat(access.run(0, "access list tenants/chain/")).doesNotContain("unrelated").containsPattern(
        "(?s)\nrelay:oncall +reader.*\n    relay:deploy .*\n  group:chain:leads .*secret IDs for relay:deploy"
            + ".*\n    chain:lea@chain.test .*\nsuperusers");
    assertThat(access.run(0, "access list tenants/chain/ --csv")).startsWith("subject,holder,level,path,through,state")
        .contains("\r\ngroup:chain:leads,chain:lea@chain.test,put,secret-id:relay/deploy,relay:deploy,possible,");
    assertThat(access.runAsPilot("chain/app", 9, "access list --csv")).contains("\r\n\"INCOMPLETE: past use")
        .doesNotContain("leads");

    access.run(0, "policy create --name admins --group chain:admins --permissions write"
        + " --path-pattern ^spike/system/acl$");
    try {
      assertThat(access.run(0, "access list tenants/chain/app/db"))
          .containsPattern("\ngroup:chain:admins .*can write policies");
    } finally {
      access.nexus.admin.deletePolicy("admins", OptionalLong.empty());
    }
    access.nexus.shell().run("auth block relay:oncall");
    assertThat(access.run(0, "access list tenants/chain/")).doesNotContain("leads");
  }

  @Test
  void csvHasAllHoldersAndTableSaysWhenItOmitsSome() throws Exception {
    createTeam("many");
    access.apply("{kind: Issuer, name: bots, type: approle, roles: [{name: bot, spiffeId: /many-bot}]}");
    access.nexus.run("policy create --name many --spiffe-id-pattern ^spiffe://spike\\.ist/many(-bot|/.*)$"
        + " --permissions read --path-pattern ^tenants/many/.*$",
        "policy create --name bots --group many:ops --permissions put --path-pattern ^secret-id:bots/bot$");
    // The bot is found twice, as a role and as an identity, but is one holder.
    logInWithNewSecretId(access.logIn("p0@many.test", "ops"), "bots", "bot");
    for (int i = 1; i <= 100; i++)
      access.logIn("p" + i + "@many.test");
    access.run(0, "access list p0@many.test tenants/many/");

    assertThat(access.run(0, "access list tenants/many/")).contains("and others");
    String csv = access.run(0, "access list tenants/many/ --csv");
    assertThat(csv).doesNotContain("and others");
    for (int i = 0; i <= 100; i++)
      assertThat(csv).contains(",many:p" + i + "@many.test,read,");
  }

  @Test
  void csvOfSubjectHasItsReads() throws Exception {
    createTeam("reads");
    access.run(0, "access grant ann@reads.test tenants/reads/ --as reader");
    assertThat(access.canRead(access.logIn("ann@reads.test"), "tenants/reads/app/db")).isTrue();
    assertThat(access.run(0, "access list ann@reads.test tenants/reads/ --csv"))
        .containsPattern("\r\nann@reads.test,,,tenants/reads/app/db,,,,,,\\d{4}-[^,]+,read,,,\r\n");
  }

  @Test
  void pilotSeesIndirectAccessButNotItsSystemPolicies() throws Exception {
    createTeam("mine");
    access.apply("{kind: Issuer, name: mine-apps, type: approle, roles: [{name: job, spiffeId: /mine-apps/job}]}");
    access.run(0, "access grant mine-apps:job tenants/mine/ --as reader");
    String policy = "policy create --group mine:rival --permissions write --name ";
    access.nexus.run(policy + "rival-ids --path-pattern ^secret-id:mine-apps/job$",
        policy + "rival-acl --path-pattern ^spike/system/acl$");
    try {
      access.logIn("eve@mine.test", "rival");
      for (String subject : List.of("eve@mine.test ", ""))
        assertThat(access.runAsPilot("mine", 0, "access list " + subject + "tenants/mine/")).doesNotContain("rival")
            .containsPattern("a policy of another administrator .*can write policies")
            .containsPattern("a policy of another administrator .*can create secret IDs");
      access.runAsPilot("mine/app", 9, "access list");
    } finally {
      access.nexus.admin.deletePolicy("rival-acl", OptionalLong.empty());
    }
  }

  @Test
  void listOfEverythingNamesRolesThatSubjectCanLogInAs() throws Exception {
    createTeam("named");
    access.apply("{kind: Issuer, name: named-apps, type: approle, roles: [{name: a, spiffeId: /named-apps/a},"
        + " {name: b, spiffeId: /named-apps/b}]}");
    access.nexus.run("policy create --name job-ids --group named:ops --permissions put"
        + " --path-pattern ^secret-id:named-apps/a$");
    access.logIn("ann@named.test", "ops");
    assertThat(access.run(0, "access list ann@named.test"))
        .containsPattern("policy job-ids: can create secret IDs for named-apps:a, and so")
        .doesNotContain("named-apps:b");
  }

  private static String logInWithNewSecretId(String token, String issuer, String role) {
    String created = access.send(token, "", "POST auth/" + issuer + "/role/" + role + "/secret-id", Map.of()).body();
    String roleId = access.nexus.admin.call(AuthEndpoints.GET_ISSUER, new IssuerRequest("", issuer)).issuers()
        .getFirst().findRole(role).orElseThrow().appRoleOrDefaults().roleId();
    return field("client_token", access.send("", "", "POST auth/" + issuer + "/login",
        Map.of("role_id", roleId, "secret_id", field("secret_id", created))).body());
  }

  private static String field(String name, String json) {
    assertThat(json).contains(name);
    return json.replaceFirst("(?s).*\"" + name + "\":\"([^\"]+)\".*", "$1");
  }

  @Test
  void csvHasNoFormulas() {
    access.put("=cmd/db");
    access.run(0, "access grant spiffe://spike.ist/sheet =cmd/ --as reader");
    assertThat(access.run(0, "access list =cmd/ --csv")).contains(",'=cmd/,").doesNotContain(",=");
  }

  private static String followAdvice(HttpResponse<String> denied) {
    String command = access.run(0, "why " + denied.headers().firstValue(Headers.REQUEST_ID).orElseThrow())
        .replaceFirst("(?s).*To allow it: spike ", "").strip();
    access.run(0, command);
    return command;
  }

  @Test
  void otherCommandsAcceptTheSameSubjects() throws Exception {
    createTeam("same");
    access.apply(access.issuer(
        "name: pods, roles: [{name: default, spiffeId: '/ns/{/kubernetes.io/namespace}/sa/{/kubernetes.io/serviceaccount/name}'},"
            + " {name: job, spiffeId: /same-job, boundClaims: {/kubernetes.io/namespace: [ci]}}]"));
    Map<String, String> tokens = Map.of("ann@same.test", access.logIn("Ann@same.test", "dev"),
        "serviceaccount:web:shop", pod("web", "default"),
        "role:pods:job", pod("ci", "job"));
    tokens.forEach((subject, token) -> {
      String explain = "why " + subject + " tenants/same/app/db";
      access.run(3, explain);
      assertThat(followAdvice(access.send(token, "same", "GET secret/data/app/db", Map.of())))
          .endsWith(subject + " tenants/same/app/db --as reader");
      assertThat(access.canRead(token, "tenants/same/app/db")).isTrue();
      access.run(0, explain);
      access.run(0, "access revoke " + subject + " tenants/same/app/db");
      for (String command : List.of("audit query --actor", "audit rotation-debt --actor",
          "incident open --dry-run --all-keys", "incident open --dry-run"))
        assertThat(access.nexus.shell().run(command + " " + subject).out()).as("%s %s", command, subject)
            .contains("tenants/same/app/db");
    });
    access.run(0, "access grant group:same:ops tenants/same/ --as reader");
    access.run(0, "why group:same:ops tenants/same/app/db");
    assertThat(access.run(3, "why ann@same.test tenants/same/app/db"))
        .contains("group:same:ops");
    assertThat(access.run(1, "incident open --dry-run group:same:ops")).contains("spike access list group:same:ops");
  }

  @Test
  void revokeChecksAnIssuerThatNamesServiceAccountsOnlyBySubject() throws Exception {
    access.put("tenants/bare/db");
    access.apply(access.issuer(
        "name: bare, roles: [{name: job, spiffeId: /bare-job, boundClaims: {sub: ['system:serviceaccount:bare:*']}}]"));
    access.run(0, "access grant role:bare:job tenants/bare/ --as reader");

    assertThat(access.nexus.shell().run("access revoke serviceaccount:bare:job tenants/bare/").toString())
        .contains("role:bare:job");
    assertThat(access.canRead(access.logIn("", "bare", "job", Map.of("sub", "system:serviceaccount:bare:job")),
        "tenants/bare/db")).isTrue();
  }

  private static String pod(String namespace, String role) throws Exception {
    return access.logIn("", "pods", role, Map.of("sub", "system:serviceaccount:" + namespace + ":shop", "kubernetes.io",
        Map.of("namespace", namespace, "serviceaccount", Map.of("name", "shop"))));
  }

  @Test
  void grantWithoutEffectOrClearMeaningIsRefused() {
    createTeam("refuse");
    access.nexus.shell().run("auth block refuse:gone@refuse.test");
    """
        ann@refuse.test tenants/refuse/app | is a folder; write tenants/refuse/app/
        ann@refuse.test tenants/refuse | is a folder
        ann@refuse.test tenants/refuse/app/db/ | is a secret
        ann@refuse.test tenants/refuse/app/* | cannot be a pattern
        ann@refuse.test tenants/refuse/{email}/ | cannot have a placeholder
        ann@refuse.test / | cannot span tenants
        ann@refuse.test spike/system/acl | stands for an operation
        ann@refuse.test secret-id:approle/ | stands for an operation
        ann@refuse.test transit:orders | must be one of encrypter
        ann@refus.test tenants/refuse/ | no issuer
        gone@refuse.test tenants/refuse/ | is blocked
        *@refuse.test tenants/refuse/ | cannot be a pattern
        ann@refuse.test,bob@refuse.test tenants/refuse/ | a subject must be
        group:dev tenants/refuse/ | group:ISSUER:GROUP
        role:refuse:typo tenants/refuse/ | it has default
        tenants/other/sso:ann tenants/refuse/ | confined to their tenant
        spiffe://example.org/web tenants/refuse/ | trust domain example.org
        spiffe://spike.ist/spike/pilot/role/auditor tenants/refuse/ | built-in role
        """.lines().map(line -> line.split(" \\| ", 2))
        .forEach(row -> assertThat(access.run(1, "access grant " + row[0] + " --as reader")).contains(row[1]));
    assertThat(access.run(4, "access grant ann@refuse.test tenants/refus/ --as reader")).contains("there is no tenant");
    assertThat(access.runAsPilot("refuse", 0, "policy list")).doesNotContain("grant");
  }

  @Test
  void sharedIdIsRefusedUnlessGrantNamesIt() throws Exception {
    createTeam("shared");
    String id = "spiffe://spike.ist/shared/ann@shared.test";
    access.run(0, "access grant " + id + " tenants/shared/ --as reader");
    access.apply(access.issuer("name: jobs, roles: [{name: default, spiffeId: '/shared/{job}'}]"));
    String job = access.logIn("", "jobs", "default", Map.of("sub", "run", "job", "ann_40shared.test"));
    assertThat(access.canRead(job, "tenants/shared/app/db")).isTrue();
    assertThat(access.run(1, "access grant bob@shared.test tenants/shared/ --as reader"))
        .contains("role:jobs:default can yield the same");
    assertThat(access.run(1, "access grant jobs:run tenants/shared/ --as reader")).contains("no ID of its own");
    access.run(0, "access revoke " + id + " tenants/shared/");
    assertThat(access.canRead(job, "tenants/shared/app/db")).isFalse();
  }

  @Test
  void addressOfAnAccountNeedsOneLoginAndOneOwner() throws Exception {
    access.put("tenants/account/db");
    access.apply(access.peopleIssuer("account", "{sub|escape}", ""));
    String grant = "access grant ann@account.test tenants/account/ --as reader";
    assertThat(access.run(1, grant)).contains("log in once");
    String ann = access.logIn("ann@account.test");
    access.run(0, grant);
    assertThat(access.run(0, "config export --tenant account")).as("a new cluster could not resolve the address")
        .doesNotContain("kind: Grant");
    String successor = access.logIn("", "account", "default", Map.of("sub", "other", "email", "ann@account.test"));
    assertThat(access.canRead(successor, "tenants/account/db")).isFalse();
    assertThat(access.run(1, grant)).contains("changed hands");
    access.run(0, "access revoke ann@account.test tenants/account/");
    assertThat(access.canRead(ann, "tenants/account/db")).isFalse();
  }

  @Test
  void issuerOfTenantCapturesNoGrant() throws Exception {
    createTeam("own");
    access.put("tenants/neighbor/db");
    access.apply(
        access.issuer("name: own, tenant: own, subjectClaim: email, roles: [{name: default, spiffeId: '/tenant/own/"
            + BY_ADDRESS + "'}]"));
    String impostor = access.logIn("own", "own", "default", Map.of("sub", "1", "email", "ann@own.test"));
    assertThat(access.run(1, "access grant ann@own.test tenants/own/ --as reader"))
        .contains("own:ann@own.test, tenants/own/own:ann@own.test");
    assertThat(access.run(1, "access grant bob@elsewhere.test tenants/own/ --as reader"))
        .contains("only an issuer that the tenant controls");
    access.run(0, "access grant ann@own.test tenants/neighbor/ --as reader");
    access.run(0, "access grant own:ann@own.test tenants/own/ --as reader");
    assertThat(List.of("tenants/own/app/db", "tenants/neighbor/db")).noneMatch(path -> access.canRead(impostor, path));

    assertThat(access.runAsPilot("own", 1, "access grant own:bob@own.test tenants/own/ --as reader"))
        .contains("tenants/own/own", "/own for the system");
    access.runAsPilot("own", 0, "access grant tenants/own/own:ann@own.test tenants/own/other/ --as reader");
    access.runAsPilot("own", 0, "tenant close own");
    assertThat(access.runAsPilot("own", 10, "access revoke own:ann@own.test tenants/own/other/"))
        .contains("tenants/own/own:ann@own.test");
    assertThat(access.run(0, "access list tenants/own/")).containsPattern("own:ann@own.test .*inactive");
    assertThat(access.run(1, "access grant spiffe://spike.ist/web tenants/own/ --as reader"))
        .contains("closed to operators");
    assertThat(access.run(1, "access revoke own:ann@own.test tenants/own/")).contains("closed to operators");
    assertThat(access.runAsPilot("own", 1, "access grant /own:bob@own.test tenants/own/ --as reader"))
        .contains("no logins of system issuers");
    assertThat(access.runAsPilot("own", 0, "access grant bob@elsewhere.test tenants/own/ --as reader"))
        .startsWith("tenants/own/own:bob");
  }

  @Test
  void revokeReportsGroupsRolesAndIndirectAccess() throws Exception {
    access.put("tenants/rest/app/db");
    access.apply(
        access.peopleIssuer("rest", BY_ADDRESS,
            ", {name: admin, spiffeId: '/spike/pilot/role/superuser/" + BY_ADDRESS
                + "', boundClaims: {groups: [sre]}}"),
        "{kind: Issuer, name: machines, type: approle, roles: [{name: web, spiffeId: /machines/web}]}");
    for (String subject : List.of("ann@rest.test", "group:rest:dev", "machines:web"))
      access.run(0, "access grant " + subject + " tenants/rest/ --as reader");
    String revoke = "access revoke ann@rest.test tenants/rest/";
    assertThat(access.run(9, revoke)).contains("cannot be determined", "group:rest:dev", "role:rest:admin");
    access.logIn("ann@rest.test", "dev");
    assertThat(access.run(10, revoke)).contains("group:rest:dev").doesNotContain("superusers");
    assertThat(access.run(0, "access list tenants/rest/")).contains("  rest:ann@rest.test", "  role:rest:admin");
    access.logIn("ann@rest.test", "sre");
    assertThat(access.run(10, revoke)).contains("superusers").doesNotContain("group:rest:dev");
    assertThat(access.runAsPilot("rest", 10, revoke)).contains("a role of issuer rest").doesNotContain("rest:admin");
    access.logIn("ann@rest.test", "sre", "ops");
    assertThat(access.run(10, "access revoke group:rest:ops tenants/rest/")).contains("superusers", "for a member");
    access.logIn("ann@rest.test", "ops");
    access.run(0, revoke);
    for (String path : List.of("spike/system/acl", "secret-id:machines/web")) {
      access.run(0, "policy apply --name indirect --group rest:ops --permissions write --path-pattern ^" + path + "$");
      assertThat(access.run(9, revoke)).contains("policy indirect, possible");
    }
    access.run(0, "auth block rest:ann@rest.test");
    access.run(0, revoke);
  }

  @Test
  void pilotOfFolderManagesOnlyItsFolderAndSeesNoUse() throws Exception {
    createTeam("folder");
    access.run(0,
        "policy create --name hidden --group folder:dev --permissions read --path-pattern ^tenants/(folder|unrelated)/.*$");
    access.runAsPilot("folder/app", 0, "access grant ann@folder.test tenants/folder/app/ --as reader");
    assertThat(access.canRead(access.logIn("ann@folder.test", "dev"), "tenants/folder/app/db")).isTrue();
    for (String path : List.of("tenants/folder/", "tenants/folder/app2/", "tenants/folder/transit:key",
        "tenants/unrelated/", "app/")) {
      access.runAsPilot("folder/app", 3, "access grant ann@folder.test " + path + " --as owner");
      access.runAsPilot("folder/app", 3, "access list " + path);
    }
    assertThat(access.runAsPilot("folder/app", 9, "access list")).contains("ann@folder.test", "other administrators")
        .doesNotContain("hidden");
    assertThat(access.runAsPilot("folder/app", 10, "access revoke ann@folder.test tenants/folder/app/"))
        .doesNotContain("hidden", "dev", "has read", "No read");
    assertThat(access.runAsPilot("folder", 0, "access list")).contains("policy hidden").doesNotContain("unrelated");
    access.runAsPilot("folder/role/auditor", 0, "access list");
    access.runAsPilot("folder/role/auditor", 3, "access grant ann@folder.test tenants/folder/ --as reader");
    access.runAsPilot("folder", 3, "policy lint --risky");
  }

  @Test
  void suspendedTenantOnlyRevokesAndSealedTenantGivesNoAllClear() {
    createTeam("state");
    access.nexus.run("access grant ann@state.test tenants/state/ --as reader", "tenant suspend state");
    access.run(6, "access grant bob@state.test tenants/state/ --as reader");
    access.nexus.run("access revoke ann@state.test tenants/state/", "tenant resume state", "tenant seal state");
    try {
      access.run(6, "access revoke ann@state.test tenants/state/");
      assertThat(access.run(9, "access list ann@state.test")).contains("sealed").doesNotContain("no access");
    } finally {
      access.run(0, "tenant unseal state");
    }
  }

  @Test
  void nameOfPolicyCannotDisguiseItsSubject() {
    createTeam("name");
    access.runAsPilot("name", 0,
        "policy create --name grant:name:ann@name.test:tenants/name/app/ --permissions read,list"
            + " --spiffe-id-pattern ^spiffe://spike\\.ist/intruder$ --path-pattern ^tenants/name/app/.*$");
    assertThat(access.run(0, "access list tenants/name/")).contains("spiffe://spike.ist/intruder")
        .doesNotContain("ann@name.test");
  }

  @Test
  void configurationCreatesGrantsWithTheirIssuerAndPrunesThem() throws Exception {
    String tenant = "{kind: Tenant, name: files}";
    String[] files = {"{kind: Grant, subject: ann@files.test, path: tenants/files/, level: editor}", tenant,
        access.peopleIssuer("files", BY_ADDRESS, "")};
    access.apply(files);
    access.put("tenants/files/db");
    String ann = access.logIn("ann@files.test");
    assertThat(access.canRead(ann, "tenants/files/db")).isTrue();
    AccessFixture.expect(0, access.config("plan --prune --tenant files --kind Policy", files));
    String exported = access.nexus.run("config export --tenant files").out();
    assertThat(exported).contains("kind: Grant", "files:ann@files.test").doesNotContain("Pattern");
    AccessFixture.expect(0, access.config("plan --prune --tenant files", exported));
    assertThat(AccessFixture.expect(1, access.config("plan", exported, files[0]))).contains("already defined");
    AccessFixture.expect(1,
        access.config("apply --yes --prune --tenant files", tenant, files[0].replace("@files", "@typo")));
    assertThat(access.canRead(ann, "tenants/files/db")).isTrue();
    AccessFixture.expect(0, access.config("apply --yes --prune --tenant files", tenant));
    assertThat(access.canRead(ann, "tenants/files/db")).isFalse();
  }

  @Test
  void renamedRoleDoesNotInheritGrant() {
    String issuer = "name: rename, roles: [{name: %s, spiffeId: /rename, boundClaims: {sub: [Deploy]}}]";
    access.apply(access.issuer(issuer.formatted("old")));
    access.run(0, "access grant role:rename:old rename/ --as owner");
    AccessFixture.expect(1, access.config("apply --yes", access.issuer(issuer.formatted("new"))));
    access.run(0, "access revoke role:rename:old rename/");
    access.apply(access.issuer(issuer.formatted("new")));
  }

  @Test
  void boundSubjectKeepsItsLetterCase() {
    access.apply(access.issuer("name: case, roles: [{name: default, spiffeId: /case, boundClaims: {sub: [Deploy]}}]"));
    access.run(1, "access grant case:deploy case/ --as reader");
    access.run(0, "access grant case:Deploy case/ --as reader");
  }

  @Test
  void roleThatYieldsNoValidIdBreaksNoList() {
    createTeam("long");
    access.run(0, "access grant ann@long.test tenants/long/ --as reader");
    access.apply(access.issuer("name: ci, tenant: long, roles: [{name: default, spiffeId: '/tenant/long"
        + "/{a}".repeat(70) + "', boundClaims: {a: [" + "a".repeat(30) + "]}}]"));
    assertThat(access.run(0, "access list tenants/long/")).contains("ann@long.test");
  }

  @Test
  void blockedLoginDoesNotHideAnSvidWithItsId() {
    createTeam("svid");
    access.run(0, "access grant ann@svid.test tenants/svid/ --as reader");
    access.nexus.shell().run("auth block svid:ann@svid.test");
    AccessFixture.expect(0, access.nexus.shell("svid/ann_40svid.test").run("secret get tenants/svid/app/db"));
    assertThat(access.run(9, "access revoke ann@svid.test tenants/svid/app/db")).contains("SVID");
  }

  @Test
  void addressThatIsNotTheSubjectFindsItsRecords() throws Exception {
    access.put("opaque/db");
    access.apply(access
        .issuer("name: opaque, boundClaims: {email: ['*@opaque.test']}, roles: [{name: default, spiffeId: '/opaque/"
            + BY_ADDRESS + "'},"
            + " {name: ops, spiffeId: /opaque-ops, boundClaims: {department: [ops]}}]"));
    access.run(0, "access grant ann@opaque.test opaque/ --as reader");
    assertThat(access.canRead(access.logIn("ann@opaque.test"), "opaque/db")).isTrue();
    access.nexus.run("access revoke ann@opaque.test opaque/", "access grant role:opaque:ops opaque/ --as reader");
    for (String command : List.of("incident open --dry-run --all-keys ", "incident open --dry-run --all-keys opaque:",
        "incident open --dry-run ", "incident open --dry-run opaque:"))
      assertThat(access.nexus.shell().run(command + "ann@opaque.test").out()).as(command).contains("opaque/db");
    assertThat(access.run(3, "why ann@opaque.test opaque/db"))
        .contains("role:opaque:ops");
  }

  @Test
  void configurationRenamesAnIssuerWithItsGrants() {
    for (String name : List.of("old", "new")) {
      AccessFixture.expect(0, access.config("apply --yes --prune --tenant move", "{kind: Tenant, name: move}",
          "{kind: Issuer, tenant: move, name: " + name
              + ", type: approle, roles: [{name: web, spiffeId: /tenant/move/" + name + "}]}",
          "{kind: Grant, subject: 'tenants/move/" + name + ":web', path: tenants/move/, level: reader}"));
    }
    assertThat(access.runAsPilot("move", 0, "policy list")).contains("new:web").doesNotContain("old:web");
  }

  @Test
  void teamsOfTheManualCanBePlanned() throws Exception {
    String file = Files.readString(Path.of("../docs/guides/people.md")).split("```(yaml)?", -1)[1];
    assertThat(AccessFixture.expect(10, access.config("plan", file))).contains("7 to create", "group:sso:web-leads");
  }

  @Test
  void rotatorAlsoGetsThePendingValuesOfItsPath() {
    access.put("pending/db");
    access.run(0, "access grant spiffe://spike.ist/rotator pending/db --as rotator");
    Shell rotator = access.nexus.shell("rotator");
    AccessFixture.expect(0, rotator.run("secret put " + PendingPaths.of("pending/db") + " next=value"));
    AccessFixture.expect(3, rotator.run("secret put " + PendingPaths.of("pending/db2") + " next=value"));
    assertThat(access.nexus.shell().run("policy lint").out()).doesNotContain("pending/db");
    access.run(0, "access revoke spiffe://spike.ist/rotator pending/db");
  }

  @Test
  void grantPointsOutOtherSpellingsAndOtherAccess() throws Exception {
    createTeam("hints");
    access.logIn("ann@hints.test", "dev");
    access.nexus.run("access list ann@hints.test tenants/hints/", "secret delete tenants/hints/app/db");
    assertThat(access.run(0, "access grant group:hints:Dev tenants/hints/ --as editor"))
        .contains("did you mean group:hints:dev", "of 0 secrets");
    assertThat(access.run(0, "access grant group:hints:dve tenants/hints/ --as editor")).contains("no member");
    assertThat(access.run(0, "access grant group:hints:dev tenants/hints/ --as editor")).doesNotContain("no member",
        "did you mean");
    assertThat(access.run(0, "access grant ann@hints.test tenants/hints/app/ --as reader"))
        .contains("also has editor on tenants/hints/ as group:hints:dev");

    // These names appear only after the node has looked up others.
    access.logIn("ann@hints.test", "dev", "qa");
    access.logIn("bob@hints.test", "ops");
    access.run(0, "access list bob@hints.test tenants/hints/");
    for (String group : List.of("QA", "Ops"))
      assertThat(access.run(0, "access grant group:hints:" + group + " tenants/hints/ --as reader"))
          .contains("did you mean group:hints:" + group.toLowerCase(Locale.ROOT));
    assertThat(access.run(0, "access grant spiffe://spike.ist/hints/Bob@hints.test tenants/hints/ --as reader"))
        .contains("did you mean spiffe://spike.ist/hints/bob@hints.test");
  }

  @Test
  void repositoryStandsForItsJobsOnly() throws Exception {
    access.put("repository/db");
    access.apply(
        access.issuer("name: git, roles: [{name: default, spiffeId: '/git/{repository_owner}/{repository|basename}'}]"),
        access.issuer("name: flat, roles: [{name: default, spiffeId: '/flat/{repository|basename}'}]"));
    access.run(1, "access grant flat:acme/web repository/ --as reader");
    assertThat(access.run(1, "access grant git:repo:acme/web:ref:main repository/ --as reader"))
        .contains("as git:acme/web");
    assertThat(access.run(0, "access grant git:acme/web repository/ --as reader")).contains("check its spelling");
    for (String repository : List.of("acme/web", "acme/web2", "other/web")) {
      String job = access.logIn("", "git", "default", Map.of("sub", "repo:" + repository + ":ref:main", "repository",
          repository, "repository_owner", repository.split("/", -1)[0]));
      assertThat(access.canRead(job, "repository/db")).as(repository).isEqualTo(repository.equals("acme/web"));
    }
    assertThat(access.run(0, "access revoke git:acme/web repository/")).contains("has read 1 secret");
    assertThat(access.run(0, "audit query --actor git:acme/web")).contains("repository/db").doesNotContain("web2");
  }
}
