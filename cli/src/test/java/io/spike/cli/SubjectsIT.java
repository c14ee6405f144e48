package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.BlockLoginRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.ResolveSubjectRequest;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.testkit.InProcessCluster;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crosses every kind of subject with every command that takes one, and checks each result by logging in and reading. */
@SuppressWarnings("NullAway.Init")
class SubjectsIT {
  private static final String SHOP = "tenants/shop/";
  private static final String PUBLIC = SHOP + "public";
  private static final String ID = "spiffe://spike.ist/";

  private static AccessFixture access;
  private static List<Session> bystanders;

  /** One way in which a subject authenticates. */
  private record Credential(String idPath, Callable<Optional<Session>> logIn) {}

  /** @param token empty for a certificate */
  private record Session(String idPath, String token) {
    boolean canRead(String path) {
      return token.isEmpty()
          ? access.nexus.shell(idPath).run("secret get " + path).exitCode() == ExitCode.OK
          : access.canRead(token, path);
    }
  }

  /** What the commands must do with a spelling. */
  private enum Kind {
    /** Every command works. */
    IDENTITY,
    /** The same, except that a grant cannot tell which issuer is meant. */
    AT_SEVERAL_ISSUERS,
    /** Only grants and the checks of access work. */
    MANY
  }

  /** A grant must reach the first credential. */
  private record Row(String subject, Kind kind, List<Credential> credentials) {
    Row(String subject, Kind kind, Credential... credentials) {
      this(subject, kind, List.of(credentials));
    }

    @Override
    public String toString() {
      return subject;
    }
  }

  static Stream<Row> subjects() {
    return Stream.of(
        new Row("sso:lena@corp.test", Kind.IDENTITY, person("sso", "lena"), person("team", "lena"),
            person("opaque", "lena")),
        new Row("ann@corp.test", Kind.AT_SEVERAL_ISSUERS, person("sso", "ann"), person("team", "ann"),
            person("opaque", "ann")),
        new Row("tenants/shop/team:tom@corp.test", Kind.IDENTITY, person("team", "tom"), person("opaque", "tom")),
        new Row("tenants/shop/opaque:u-olga", Kind.IDENTITY, person("opaque", "olga")),
        new Row("github:acme/shop", Kind.IDENTITY, job("default", "shop", "acme/shop:ref:refs/heads/main"),
            job("default", "shop", "acme@1/shop@2:environment:prod"),
            job("release", "shop", "acme@1/shop@2:ref:refs/tags/v1")),
        new Row("gitlab:acme/tools/cli", Kind.IDENTITY, pipeline("cli", "77", "main"), pipeline("cli", "77", "next")),
        new Row("serviceaccount:web:shop", Kind.AT_SEVERAL_ISSUERS, pod("pods", "shop"), pod("mesh", "shop"),
            certificate("ns/web/sa/shop")),
        new Row("pods:serviceaccount:web:cart", Kind.IDENTITY, pod("pods", "cart")),
        new Row("approle:web", Kind.IDENTITY, appRole("web", "apps/web")),
        new Row("role:github:deploy", Kind.IDENTITY, job("deploy", "site", "acme/site:ref:refs/heads/main")),
        new Row("person:bob", Kind.IDENTITY, certificate("person/bob"), certificate("spike/pilot/role/superuser/bob")),
        new Row("workload:billing", Kind.IDENTITY, certificate("workload/billing"),
            appRole("billing", "workload/billing")),
        new Row(ID + "apps/batch", Kind.IDENTITY, appRole("batch", "apps/batch"), certificate("apps/batch")),
        new Row("group:sso:pay", Kind.MANY, person("sso", "paul", "pay"), person("sso", "pia", "pay")),
        new Row("role:gitlab:default", Kind.MANY, pipeline("one", "1", "main"), pipeline("two", "2", "main")));
  }

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    access = new AccessFixture(data);
    access.run(0, "secret put " + PUBLIC + " password=" + UUID.randomUUID());
    access.nexus.admin.audit().recording("shop", "strict");
    access.apply(
        access.issuer("name: sso, subjectClaim: email, roles: [{name: default, groupsClaim: groups,"
            + " spiffeId: '/people/{sub|escape}'}]"),
        access.issuer("name: team, tenant: shop, subjectClaim: email, roles: [{name: default,"
            + " spiffeId: '/tenant/shop/team/{sub|escape}'}]"),
        access.issuer("name: opaque, tenant: shop, boundClaims: {sub: ['u-*']}, roles: [{name: default,"
            + " spiffeId: '/tenant/shop/opaque/{sub|escape}'}]"),
        access.issuer("name: github, boundClaims: {repository_owner: [acme]}, roles: ["
            + "{name: default, spiffeId: '/github/{repository_owner}/{repository|basename}'},"
            + " {name: release, spiffeId: /release, boundClaims: {repository: [acme/shop, acme/other]}},"
            + " {name: deploy, spiffeId: /deploy, boundClaims: {repository: [acme/site]}}]"),
        access.issuer("name: gitlab, roles: [{name: default, spiffeId: '/gitlab/{project_id}'}]"),
        access.issuer("name: pods, roles: [{name: default,"
            + " spiffeId: '/ns/{/kubernetes.io/namespace}/sa/{/kubernetes.io/serviceaccount/name}'}]"),
        access.issuer("name: mesh, boundClaims: {sub: ['system:*']}, roles: [{name: default, groupsClaim: groups,"
            + " spiffeId: '/mesh/{sub|escape}'}]"),
        "{kind: Issuer, name: approle, type: approle, roles: [" + Stream
            .of("apps/web", "apps/batch", "workload/billing")
            .map(
                id -> "{name: %1$s, spiffeId: /%2$s, appRole: {roleId: role-%1$s}}".formatted(id.split("/", -1)[1], id))
            .collect(Collectors.joining(", ")) + "]}");
    bystanders = new ArrayList<>();
    for (Credential credential : List.of(person("sso", "eve"), person("opaque", "eve"), certificate("person/eve"),
        job("release", "other", "acme@1/other@3:ref:refs/tags/v1"), pod("pods", "other"))) {
      allow(credential, PUBLIC);
      bystanders.add(logIn(credential));
    }
  }

  @AfterAll
  static void stop() {
    access.close();
  }

  @ParameterizedTest
  @MethodSource("subjects")
  void noCommandUnderstatesAccessOrReads(Row row) throws Exception {
    String who = row.subject;
    String folder = SHOP + Integer.toHexString(who.hashCode()) + "/";
    Map<String, Session> byPath = new LinkedHashMap<>();
    for (Credential credential : row.credentials) {
      String path = folder + "s" + byPath.size() + "-db";
      access.run(0, "secret put " + path + " password=" + UUID.randomUUID());
      allow(credential, path);
      byPath.put(path, logIn(credential));
    }
    byPath.forEach((path, session) -> assertThat(session.canRead(path)).as(path).isTrue());
    List<String> paths = List.copyOf(byPath.keySet());
    InProcessCluster.await("the reads are recorded", () -> allRead(folder, paths));

    checkGrant(row, folder + "granted", byPath.values().iterator().next());
    for (String path : paths) {
      Shell.Result revoked = run("access revoke " + who + " " + path);
      assertThat(revoked.exitCode()).as("%s", revoked).isIn(ExitCode.CHANGES, ExitCode.INCOMPLETE);
      Shell.Result why = run("why " + who + " " + path);
      assertThat(row.kind == Kind.MANY || why.out().matches("(?s)(Allowed|.*may be allowed).*")).as("%s", why).isTrue();
    }
    assertThat(run("access revoke -f json " + who + " " + folder).out().replaceFirst("(?s).*\"reads\"", ""))
        .contains(paths);
    List<String> reports = List.of("audit query --operation secret --actor", "incident open --dry-run",
        "incident open --dry-run --all-keys");
    if (row.kind == Kind.MANY) {
      for (String command : Stream.concat(reports.stream(), Stream.of("auth block", "auth revoke-tokens")).toList())
        assertThat(access.run(ExitCode.USAGE, command + " " + who)).contains("has several");
      return;
    }
    for (String report : reports)
      assertThat(run(report + " " + who + " -f json").out()).as(report)
          .contains(paths).doesNotContain(PUBLIC);

    access.run(0, "auth revoke-tokens " + who);
    byPath.forEach((path, session) -> assertThat(session.canRead(path)).as(path).isEqualTo(session.token.isEmpty()));
    checkBlock(row, paths);
  }

  private static boolean allRead(String folder, List<String> paths) {
    String out = access.nexus.shell().run("audit", "query", "--operation", "secret get", "--prefix", folder).out();
    return paths.stream().allMatch(out::contains);
  }

  private static void checkGrant(Row row, String path, Session first) {
    access.put(path);
    String grant = "access grant " + row.subject + " " + path + " --as reader";
    if (row.kind == Kind.AT_SEVERAL_ISSUERS && run(grant).exitCode() != ExitCode.OK) {
      assertThat(access.run(ExitCode.USAGE, grant)).contains("several issuers admit");
      return;
    }
    access.run(0, grant);
    assertThat(first.canRead(path)).isTrue();
    assertThat(bystanders).noneMatch(session -> session.canRead(path));
    run("access revoke " + row.subject + " " + path);
    assertThat(first.canRead(path)).isFalse();
  }

  private static void checkBlock(Row row, List<String> paths) throws Exception {
    List<Session> sessions = new ArrayList<>();
    for (Credential credential : row.credentials)
      sessions.add(logIn(credential));
    assertThat(access.run(0, "auth block " + row.subject)).contains(paths);
    for (int i = 0; i < paths.size(); i++) {
      String path = paths.get(i);
      assertThat(sessions.get(i).canRead(path)).as(path).isFalse();
      assertThat(row.credentials.get(i).logIn.call().filter(session -> session.canRead(path))).as(path).isEmpty();
    }
    assertThat(bystanders).allMatch(session -> session.canRead(PUBLIC));
    assertThat(run("audit rotation-debt --actor " + row.subject).out()).contains(paths);

    access.run(0, "auth unblock " + row.subject);
    for (int i = 0; i < paths.size(); i++)
      assertThat(logIn(row.credentials.get(i)).canRead(paths.get(i))).as(paths.get(i)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "sso:acme/shop", "sso:serviceaccount:web:shop", "sso:eve", "sso:*", "github:shop", "github:eve@corp.test",
      "pods:web/shop", "approle:nobody", "role:github:nothing", "person:a/b"})
  void nameOfNoLoginIsNeverReportedAsBlocked(String who) {
    for (String command : List.of("auth block ", "auth revoke-tokens ", "incident open "))
      assertThat(access.run(ExitCode.USAGE, command + who)).doesNotContain("is blocked", "are revoked");
    assertThat(who.contains("*") || run("audit query --actor " + who).exitCode() != ExitCode.OK).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"sso, sso:eve@corp.test", "sso, acme/shop", "sso, *", "pods, serviceaccount:web:other"})
  void apiRefusesLoginThatIsSpelledForAnotherField(String issuer, String subject) {
    assertThatThrownBy(() -> access.nexus.admin.call(AuthEndpoints.BLOCK, new BlockLoginRequest("", issuer, subject)))
        .isInstanceOfSatisfying(SpikeException.class, e -> assertThat(e.kind()).isEqualTo(SpikeException.Kind.INVALID));
  }

  @Test
  void accessThroughUnusedLoginOrOtherRoleIsNotRuledOut() throws Exception {
    String path = SHOP + "unused";
    access.put(path);
    Credential idle = pod("mesh", "idle");
    Credential job = job("default", "site", "acme/site:ref:refs/heads/main");
    Credential lea = person("sso", "lea");
    for (Credential credential : List.of(idle, job, lea))
      allow(credential, path);
    logIn(person("team", "lea"));

    for (String who : List.of("serviceaccount:web:idle", "role:github:deploy", "tenants/shop/team:lea@corp.test"))
      assertThat(run("access revoke " + who + " " + path).exitCode()).as(who).isIn(ExitCode.CHANGES,
          ExitCode.INCOMPLETE);
    assertThat(run("access list " + path + " -f json").out()).doesNotContain("role:sso:default", "role:github:default");
    assertThat(logIn(idle).canRead(path)).isTrue();
  }

  @Test
  void laterRoleOrIssuerCannotInheritGrant() throws Exception {
    String path = SHOP + "inherited";
    access.put(path);
    logIn(person("sso", "gina"));
    String roles = "{name: deploy, spiffeId: /later/deploy, boundClaims: {repository: [acme/%s]}}";
    access.apply(access.issuer("name: later, roles: [" + roles.formatted("app") + "]"));
    for (String who : List.of("sso:gina@corp.test", "role:later:deploy", "workload:gina"))
      access.run(0, "access grant " + who + " " + path + " --as reader");
    access.run(0, "access grant later:acme/app " + SHOP + "later/ --as reader");

    for (String fields : List.of("name: second, roles: [{name: default, spiffeId: '/people/{sub|escape}'}]",
        "name: second, roles: [{name: default, spiffeId: '/workload/{sub}'}]",
        "name: later, roles: [" + roles.formatted("*") + "]",
        "name: later, roles: [" + roles.formatted("app") + ", " + roles.formatted("app").replace("deploy,", "preview,")
            .replace("/later/preview", "/later/deploy") + "]")) {
      assertThat(AccessFixture.expect(ExitCode.USAGE, access.config("apply --yes", access.issuer(fields))))
          .contains("could yield the SPIFFE ID of");
    }
    assertThat(access.tryLogIn("", "second", "default", Map.of("sub", "u-gina")).statusCode()).isNotEqualTo(200);

    access.run(0, "auth role put sso long --spiffe-id /people/{sub|escape} --ttl 5m");
    access.run(0, "auth role delete sso long --yes");
    access.run(0, "access grant " + ID + "shared/app " + path + " --as reader");
    access.run(0, "auth role put later shared --spiffe-id /shared/app --bound-claim repository=acme/shared");
  }

  @Test
  void administratorCannotBlockOwnLogin() throws Exception {
    access.apply(access.issuer("name: admins, subjectClaim: email, roles: [{name: default,"
        + " spiffeId: /spike/pilot/role/superuser, boundClaims: {email: [root@corp.test]}}]"));
    Shell root = access.nexus
        .shellWithToken(access.logIn("", "admins", "default", Map.of("sub", "u-root", "email", "root@corp.test")));

    assertThat(AccessFixture.expect(ExitCode.USAGE, root.run("auth block sso:root@corp.test"))).contains("your own");

    AccessFixture.expect(0, root.run("auth issuer delete admins --yes"));
  }

  @Test
  void deletedPodsTokenEndsUnlessIssuerIgnoresWarnAfter() throws Exception {
    Map<String, ?> stale = Map.of("sub", "system:serviceaccount:web:gone", "kubernetes.io", Map.of("namespace", "web",
        "serviceaccount", Map.of("name", "gone"), "warnafter", Instant.now().minusSeconds(600).getEpochSecond()));
    assertThat(access.tryLogIn("", "pods", "default", stale).body()).contains("has expired");
    access.run(0, "auth issuer update pods --expiry-claim exp --yes");
    access.logIn("", "pods", "default", stale);
  }

  @Test
  void olderClientGetsOnlyFiltersThatItUnderstands() {
    assertThat(resolveAsOlderClient("workload:old").body()).contains("\"actor\":\"" + ID + "workload/old");
    HttpResponse<String> project = resolveAsOlderClient("github:acme/shop");
    // The CLI of 0.4.0 takes 400 and 404 for a node without this route, and then queries the name as a login.
    assertThat(project.statusCode()).isEqualTo(409);
    assertThat(project.body() + project.headers()).contains("upgrade");
  }

  private static HttpResponse<String> resolveAsOlderClient(String who) {
    return access.nexus.sendVault("POST", "acl/access?action=resolve", "{'subject':'" + who + "'}", "");
  }

  @Test
  void renamedProjectStaysBlocked() throws Exception {
    logIn(pipeline("before", "88", "main"));
    run("auth block gitlab:acme/tools/before");
    assertThat(pipeline("after", "88", "main").logIn.call()).isEmpty();
    logIn(pipeline("unrelated", "89", "main"));
    access.run(0, "auth unblock gitlab:acme/tools/before");
    logIn(pipeline("after", "88", "main"));
  }

  @Test
  void blockOfPathCoversOnlyItsLatestProject() throws Exception {
    logIn(pipeline("reused", "90", "main"));
    logIn(pipeline("reused", "91", "main"));
    run("auth block gitlab:acme/tools/reused");
    logIn(pipeline("legacy", "90", "main"));

    // A new project under the blocked path does not take over the block.
    assertThat(pipeline("reused", "92", "main").logIn.call()).isEmpty();
    assertThat(pipeline("moved", "91", "main").logIn.call()).isEmpty();

    access.run(0, "auth unblock gitlab:acme/tools/reused");
    logIn(pipeline("reused", "90", "main"));
    run("auth block gitlab:acme/tools/reused");
    assertThat(pipeline("legacy", "90", "main").logIn.call()).isEmpty();
    logIn(pipeline("moved", "91", "main"));
    access.run(0, "auth unblock gitlab:acme/tools/reused");
  }

  @Test
  void recreatedIssuerDoesNotBlockNewOwnerOfAddress() throws Exception {
    access.run(0, "tenant create again");
    String issuer = access.issuer(
        "name: team, tenant: again, subjectClaim: email, roles: [{name: default, spiffeId: '/tenant/again/{sub}'}]");
    Map<String, ?> leaver = Map.of("sub", "u-ada", "email", "ada@corp.test");
    Map<String, ?> newOwner = Map.of("sub", "u-ben", "email", "info@corp.test");
    access.apply(issuer);
    access.logIn("again", "team", "default", leaver);
    access.logIn("again", "team", "default", Map.of("sub", "u-ada", "email", "info@corp.test"));
    run("auth block tenants/again/team:ada@corp.test");
    access.run(0, "auth unblock tenants/again/team:info@corp.test");
    access.logIn("again", "team", "default", newOwner);

    access.run(0, "auth issuer delete --tenant again --yes team");
    access.apply(issuer);

    access.logIn("again", "team", "default", newOwner);
    assertThat(access.tryLogIn("again", "team", "default", leaver).body()).contains("blocked");
    access.run(0, "auth issuer delete --tenant again --yes team");
  }

  @Test
  void incidentBlocksPersonWhoseListedIdsAreBlocked() throws Exception {
    Session unused = logIn(certificate("spike/pilot/scope/tenants/shop/role/pilot/dora"));
    assertThat(run("incident open person:dora").out()).contains("spike auth block person:dora")
        .doesNotContain("spike auth block " + ID);
    for (String id : access.nexus.admin.call(PolicyEndpoints.RESOLVE_SUBJECT, new ResolveSubjectRequest("person:dora"))
        .spiffeIds())
      run("auth block " + id);

    run("incident open person:dora --block");

    assertThat(unused.canRead(PUBLIC)).isFalse();
    access.run(0, "auth unblock person:dora");
  }

  @Test
  void issuerCannotHidePersonsBlock() {
    run("auth block person:emil");
    assertThat(access.run(ExitCode.USAGE, "auth issuer create person --approle")).contains("person:NAME");
    access.run(0, "auth unblock person:emil");
  }

  @Test
  void incidentShowsTenantNoAccountOfSystemLogin() throws Exception {
    access.apply(access.issuer(
        "name: bysub, boundClaims: {sub: ['u-*']}, roles: [{name: default, spiffeId: '/bysub/{sub|escape}'}]"));
    try {
      for (String issuer : List.of("sso", "bysub"))
        access.logIn("", issuer, "default", Map.of("sub", "u-hidden", "email", "chief@corp.test"));
      String command = "incident open bysub:chief@corp.test --dry-run";
      assertThat(run(command).out()).contains("u-hidden");

      assertThat(
          AccessFixture.expect(ExitCode.USAGE, access.nexus.shell("spike/pilot/scope/tenants/shop").run(command)))
          .doesNotContain("u-hidden");
    } finally {
      access.run(0, "auth issuer delete bysub --yes");
    }
  }

  @Test
  void addressIsNotReportedAsBlockedWhereItIsNoSubject() {
    access.apply(access.issuer("name: bymail, boundClaims: {email: ['*@mail.test']},"
        + " roles: [{name: default, spiffeId: '/bymail/{email|lower|escape}'}]").replace("provider.test", "mail.test"));
    try {
      assertThat(access.run(ExitCode.USAGE, "auth block bymail:new@mail.test")).doesNotContain("is blocked")
          .contains(ID + "bymail/new");
      assertThat(access.run(ExitCode.INCOMPLETE, "auth block new@mail.test")).contains("bymail:SUBJECT");
    } finally {
      access.run(0, "auth issuer delete bymail --yes");
    }
  }

  @Test
  void personsBlockCoversUnusedCertificatesOfTenantRoles() throws Exception {
    String pilot = "spike/pilot/scope/tenants/shop/role/pilot/";
    Session unused = logIn(certificate(pilot + "carl"));
    run("auth block person:carl");
    assertThat(unused.canRead(PUBLIC)).isFalse();
    assertThat(logIn(certificate(pilot + "carla")).canRead(PUBLIC)).isTrue();
    assertThat(access.run(ExitCode.USAGE, "auth unblock " + ID + pilot + "carl")).contains("person:carl");
    access.run(0, "auth unblock person:carl");
    assertThat(unused.canRead(PUBLIC)).isTrue();
  }

  @Test
  void earlierJwtsAreRefusedInBothFormsOfSubject() throws Exception {
    Map<String, ?> leaked = Map.of("sub", "repo:acme@1/leak@9:ref:refs/heads/main", "repository", "acme/leak",
        "repository_owner", "acme", "iat", Instant.now().minusSeconds(60).getEpochSecond());
    access.logIn("", "github", "default", leaked);
    access.run(0, "auth revoke-tokens github:repo:acme/leak:ref:refs/heads/main --refuse-earlier-jwts");
    assertThat(access.tryLogIn("", "github", "default", leaked).body()).contains("are revoked");
  }

  @Test
  void tenantLearnsNoOtherNameOfSystemLogin() throws Exception {
    logIn(person("opaque", "eve"));
    for (String address : List.of("private@corp.test", "ceo@corp.test"))
      access.logIn("", "sso", "default", Map.of("sub", "u-secret", "email", address));

    for (String who : List.of("sso:ceo@corp.test", "ceo@corp.test")) {
      try (SpikeClient pilot = access.nexus.client("spike/pilot/scope/tenants/shop")) {
        assertThat(pilot.call(PolicyEndpoints.RESOLVE_SUBJECT, new ResolveSubjectRequest(who)).toString())
            .doesNotContain("private@", "u-secret");
      }
    }
  }

  @Test
  void laterIssuerListsBlocksOfDeletedOne() throws Exception {
    access.run(0, "tenant create later");
    String people = "tenant: later, subjectClaim: email, roles: [{name: default, spiffeId: '/tenant/later/{sub}'}]";
    String jobs = "tenant: later, roles: [{name: default, spiffeId: '/tenant/later/ci/{project_id}'}]";
    Map<String, ?> job = Map.of("sub", "project_path:acme/gone:ref_type:branch:ref:main", "project_id", "5",
        "project_path", "acme/gone");
    access.apply(access.issuer("name: team, " + people), access.issuer("name: ci, " + jobs));
    for (String login : List.of("team:gone@corp.test", "ci:acme/gone")) {
      run("auth block tenants/later/" + login);
      access.run(0, "auth issuer delete --tenant later --yes " + login.substring(0, login.indexOf(':')));
    }

    access.apply(access.issuer("name: team2, " + people), access.issuer("name: ci2, " + jobs));

    assertThat(access.run(0, "auth issuer get team2 --tenant later")).contains("gone@corp.test");
    assertThat(access.tryLogIn("later", "ci2", "default", job).body()).contains("blocked");
    access.run(0, "auth unblock tenants/later/ci2:acme/gone");
    access.apply(access.issuer("name: ci3, " + jobs));
    access.logIn("later", "ci3", "default", job);
    for (String issuer : List.of("team2", "ci2", "ci3"))
      access.run(0, "auth issuer delete --tenant later --yes " + issuer);
  }

  @Test
  void clusterAtLevel7KeepsItsProtectionsAndSaysWhatIsMissing(@TempDir Path data) throws Exception {
    try (RealNexus held = RealNexus.atFeatureLevel(data, 7)) {
      held.run("auth issuer create approle --approle", "auth role put approle web --spiffe-id /apps/web");
      held.shell().run("auth block approle:web");
      assertThat(held.shell().run("auth issuer delete approle --yes").err()).contains("spike auth unblock");
      assertThat(held.shell().run("auth issuer get approle").exitCode()).isZero();
      assertThat(AccessFixture.expect(ExitCode.INCOMPLETE, held.shell().run("auth revoke-tokens " + ID + "apps/web")))
          .doesNotContain("All tokens");
      assertThat(AccessFixture.expect(ExitCode.INCOMPLETE, held.shell().run("auth block person:bob")))
          .contains("tenant or folder");
      held.shell("person/ann").run("secret get " + PUBLIC);
      assertThat(AccessFixture.expect(ExitCode.INCOMPLETE, held.shell().run("incident open person:ann --block")))
          .contains("tenant or folder").doesNotContain("identity_unknown");
    }
  }

  private static Shell.Result run(String command) {
    return access.nexus.shell().run(command);
  }

  /** With an ordinary policy, which no command can connect with the subject's name. */
  private static void allow(Credential credential, String path) {
    access.nexus.admin.putPolicy(new PutPolicyRequest(UUID.randomUUID().toString(),
        "^" + (ID + credential.idPath).replace(".", "\\.") + "$", "^" + path + "$", List.of("read"),
        OptionalLong.empty()));
  }

  private static Session logIn(Credential credential) throws Exception {
    return credential.logIn.call().orElseThrow();
  }

  private static Credential certificate(String idPath) {
    return new Credential(idPath, () -> Optional.of(new Session(idPath, "")));
  }

  private static Credential person(String issuer, String name, String... groups) {
    boolean isSystem = issuer.equals("sso");
    return jwt(isSystem ? "" : "shop", issuer, "default",
        (isSystem ? "people" : "tenant/shop/" + issuer) + "/u-" + name,
        Map.of("sub", "u-" + name, "email", name + "@corp.test", "groups", List.of(groups)));
  }

  private static Credential job(String role, String repository, String subject) {
    return jwt("", "github", role, role.equals("default") ? "github/acme/" + repository : role,
        Map.of("sub", "repo:" + subject, "repository", "acme/" + repository, "repository_owner", "acme"));
  }

  private static Credential pipeline(String project, String number, String branch) {
    return jwt("", "gitlab", "default", "gitlab/" + number,
        Map.of("sub", "project_path:acme/tools/" + project + ":ref_type:branch:ref:" + branch, "project_id", number,
            "project_path", "acme/tools/" + project));
  }

  private static Credential pod(String issuer, String account) {
    String subject = "system:serviceaccount:web:" + account;
    return jwt("", issuer, "default",
        issuer.equals("pods") ? "ns/web/sa/" + account : "mesh/" + EscapedIds.escape(subject),
        Map.of("sub", subject, "kubernetes.io", Map.of("namespace", "web", "serviceaccount", Map.of("name", account))));
  }

  private static Credential jwt(String tenant, String issuer, String role, String idPath, Map<String, ?> claims) {
    return new Credential(idPath, () -> sessionOf(idPath, access.tryLogIn(tenant, issuer, role, claims)));
  }

  private static Credential appRole(String role, String idPath) {
    return new Credential(idPath, () -> {
      HttpResponse<String> created = access.nexus.sendVault("POST", "auth/approle/role/" + role + "/secret-id", "{}",
          "");
      return created.statusCode() != 200
          ? Optional.empty()
          : sessionOf(idPath, access.send("", "", "POST auth/approle/login",
              Map.of("role_id", "role-" + role, "secret_id", AccessFixture.field(created, "secret_id"))));
    });
  }

  private static Optional<Session> sessionOf(String idPath, HttpResponse<String> login) {
    return Optional.of(login).filter(response -> response.statusCode() == 200)
        .map(response -> new Session(idPath, AccessFixture.field(response, "client_token")));
  }
}
