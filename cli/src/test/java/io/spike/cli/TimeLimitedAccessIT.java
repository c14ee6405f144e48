package io.spike.cli;

import static io.spike.cli.AccessFixture.expect;
import static io.spike.testkit.InProcessCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.GrantAccessRequest;
import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.line.ExitCode;
import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Temporary and on-demand grants, checked with real logins and reads. Each test has its own folder. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class TimeLimitedAccessIT {

  private static final String LATER = "2100-01-01T00:00:00Z";

  @TempDir
  static Path directory;
  private static AccessFixture access;

  @BeforeAll
  static void start() throws Exception {
    access = new AccessFixture(directory.resolve("cluster"));
    access.apply(access.peopleIssuer("sso", "{email|escape}", ""));
  }

  @AfterAll
  static void stop() {
    access.close();
  }

  private static String runAs(String token, int exitCode, String command) {
    return expect(exitCode, access.nexus.shellWithToken(token).run(command));
  }

  private static boolean canWrite(String token, String path) {
    return access.nexus.shellWithToken(token).run("secret put " + path + " password=new").exitCode() == 0;
  }

  private static Instant endIn(String output) {
    return Instant.parse(output.replaceFirst("(?s).*?(?:ends at|until) (\\S+Z).*", "$1"));
  }

  private static void awaitTime(Instant time) {
    await("it is " + time, () -> Instant.now().isAfter(time));
  }

  @Test
  void expiredGrantIsRefusedAndExplained() throws Exception {
    access.put("audit/db");
    String token = access.logIn("carl@sso.test");
    String granted = access.run(0, "access grant carl@sso.test audit/ --as reader --for 14d --reason yearly");
    assertThat(endIn(granted)).isBetween(Instant.now().plus(Duration.ofDays(13)),
        Instant.now().plus(Duration.ofDays(14)));
    assertThat(access.canRead(token, "audit/db")).isTrue();
    assertThat(access.run(0, "access list audit/")).contains(endIn(granted).toString(), "yearly");
    assertThat(access.run(0, "access list audit/ --csv")).contains("active," + endIn(granted) + ",,yearly");

    access.nexus.admin.audit().storage();
    String position = String.valueOf(access.nexus.admin.position());
    Instant end = endIn(access.run(0, "access grant carl@sso.test audit/ --as reader --for 3s"));
    awaitTime(end);
    runAs(token, ExitCode.DENIED, "watch audit/ --from " + position);
    String denial = runAs(token, ExitCode.DENIED, "secret get audit/db");
    assertThat(access.send(token, "", "GET secret/data/audit/db", Map.of()).statusCode()).isEqualTo(403);
    assertThat(access.nexus.shellWithToken(token).run("secret list audit/").out()).doesNotContain("audit/db");

    String why = "why " + denial.replaceFirst("(?s).*spike why (\\S+).*", "$1");
    await("the denial is indexed", () -> access.nexus.shell().run(why).exitCode() == 0);
    assertThat(access.run(0, why)).contains("expired at " + end).doesNotContain("To allow it");
    assertThat(access.run(ExitCode.DENIED, "why carl@sso.test audit/db")).contains("expired at " + end);
    assertThat(access.run(0, "access list carl@sso.test audit/")).contains("expired", "has no access");
    assertThat(access.run(0, "access list audit/db --action read")).doesNotContain("carl");
    assertThat(access.run(0, "audit rotation-debt --path audit/")).contains("carl@sso.test");

    // No entry lies between these two times.
    access.run(0, "why carl@sso.test audit/db --as-of " + end.minusNanos(1));
    access.run(ExitCode.DENIED, "why carl@sso.test audit/db --as-of " + end);
    assertThat(access.run(0, "access list audit/db --as-of " + end.minusNanos(1))).contains("carl");
  }

  @Test
  void temporaryGrantLeavesPermanentOneAlone() throws Exception {
    access.put("both/db");
    String token = access.logIn("dev@sso.test");
    access.run(0, "access grant dev@sso.test both/ --as reader");
    assertThat(access.run(ExitCode.USAGE, "access grant dev@sso.test both/ --as reader --for 1h"))
        .contains("permanently");

    assertThat(access.run(0, "access grant dev@sso.test both/ --as editor --for 1h")).contains("also has reader");
    assertThat(canWrite(token, "both/db")).isTrue();
    access.run(0, "access grant dev@sso.test both/ --as reader");
    awaitTime(endIn(access.run(0, "access grant dev@sso.test both/ --as editor --for 2s")));
    assertThat(canWrite(token, "both/db")).isFalse();
    assertThat(access.canRead(token, "both/db")).isTrue();

    access.run(0, "access grant dev@sso.test both/ --as editor --on-demand 1h --until never");
    access.run(0, "access revoke dev@sso.test both/");
    assertThat(access.canRead(token, "both/db")).isFalse();
    runAs(token, ExitCode.DENIED, "access start both/ --reason again");
  }

  @Test
  void writeWithoutEndCannotMakeGrantPermanent() throws Exception {
    access.put("kept/db");
    access.run(0, "access grant person:temp kept/ --as reader --until " + LATER);
    String name = "temporary:person:temp:kept/";
    PolicyDetails stored = access.nexus.admin.policy(name, 0);
    String grant = "{kind: Grant, subject: 'person:temp', path: kept/, level: reader";

    assertThat(access.run(ExitCode.USAGE, "access grant person:temp kept/ --as reader")).contains("--until never");
    assertThat(access.config("apply --yes", grant + "}").exitCode()).isNotZero();
    assertThatThrownBy(() -> access.nexus.admin.putPolicy(stored.toRequest().withTimeLimit(null, false)))
        .hasMessageContaining("would remove that limit");
    assertThatThrownBy(() -> access.nexus.admin.putPolicy(new PutPolicyRequest("grant:person:temp:kept/",
        stored.spiffeIdPattern(), stored.pathPattern(), stored.permissions(), OptionalLong.empty())))
        .hasMessageContaining("would remove that limit");
    access.run(ExitCode.USAGE, "access grant person:temp kept/ --as reader --on-demand 1h");
    // What a client that knows no time limits would copy.
    assertThatThrownBy(() -> access.nexus.admin.putPolicy(new PutPolicyRequest("copy", stored.spiffeIdPattern(),
        stored.pathPattern(), List.of("read", "list", "has-time-limit"), OptionalLong.empty())))
        .hasMessageContaining("may have dropped it");
    assertThat(access.run(0, "policy get " + name + " -f json")).contains("has-time-limit");
    for (String flags : List.of("--for 0s", "--for 2weeks", "--until 2020-01-01", "--until 2100-01-01T10:00",
        "--until=",
        "--on-demand=", "--for 1h --until " + LATER, "--reason why")) {
      access.run(ExitCode.USAGE, "access grant person:other kept/ --as reader " + flags);
    }
    assertThatThrownBy(() -> access.nexus.admin.call(PolicyEndpoints.GRANT_ACCESS,
        new GrantAccessRequest("person:other", "kept/", "reader", null, 60, false)))
        .hasMessageContaining("limited-access");
    assertThat(access.nexus.admin.policy(name, 0)).isEqualTo(stored);

    for (String format : List.of("json", "yaml")) {
      Path copy = Files.writeString(directory.resolve("copy." + format),
          access.nexus.run("policy get " + name + " -f " + format).out().replace(name, "copy"));
      access.run(0, "policy apply --file " + copy);
      assertThat(access.nexus.admin.policy("copy", 0).timeLimit()).isEqualTo(stored.timeLimit());
      access.nexus.admin.deletePolicy("copy", OptionalLong.empty());
    }

    access.run(0, "access grant person:temp kept/ --as reader --until never");
    assertThat(access.run(0, "access list kept/")).contains("person:temp").doesNotContain(LATER);
  }

  @Test
  void retriedGrantKeepsItsEnd() {
    access.put("retried/db");
    String grant = "access grant person:retry retried/ --as reader --for 1h --request-id retried-grant";
    Instant end = endIn(access.run(0, grant));
    awaitTime(end.minusSeconds(3599));
    assertThat(endIn(access.run(0, grant))).isEqualTo(end);
  }

  @Test
  void configurationKeepsTimeLimits() throws Exception {
    access.put("tenants/filed/db");
    String[] grants = {
        "{kind: Grant, subject: 'person:a', path: tenants/filed/, level: reader, until: 2100-01-01, reason: audit}",
        "{kind: Grant, subject: 'person:a', path: tenants/filed/, level: editor, onDemand: 60m}",
        "{kind: Grant, subject: 'person:b', path: tenants/filed/, level: reader, until: 2020-01-01}",
        "{kind: Grant, subject: 'person:c', path: tenants/filed/, level: reader, until: never}"};
    access.apply(grants);
    assertThat(access.nexus.shell("person/a").run("secret get tenants/filed/db").exitCode()).isZero();
    assertThat(access.nexus.shell("person/b").run("secret get tenants/filed/db").exitCode()).isNotZero();
    expect(0, access.nexus.shell("person/a").run("access start tenants/filed/ --reason deploy"));

    for (String fields : List.of("subject: 'person:d', until: ''", "subject: 'person:d', onDemand: ''",
        "subject: 'person:a', until: 2100-01-01, onDemand: 1h")) {
      expect(ExitCode.USAGE,
          access.config("apply --yes", "{kind: Grant, path: tenants/filed/, level: reader, " + fields + "}"));
    }

    expect(0, access.config("plan --prune --tenant filed", grants));
    String exported = access.nexus.run("config export --tenant filed").out();
    assertThat(exported).contains("onDemand: 1h", LATER, "reason: audit").doesNotContain("started:");
    expect(0, access.config("plan --prune --tenant filed", exported));
    assertThat(access.config("apply --yes",
        "{kind: Policy, name: acl, spiffeidPattern: '^spiffe://spike[.]ist/person/a$',"
            + " pathPattern: '^spike/system/acl$', permissions: [write], onDemand: 1h}")
        .err()).contains("only a grant");
  }

  @Test
  void onlyMemberStartsOnlyWhatIsOffered() throws Exception {
    access.put("prod/db", "prod-admin/root");
    String ann = access.logIn("ann@sso.test", "oncall");
    String bob = access.logIn("bob@sso.test", "oncall");
    String eve = access.logIn("eve@sso.test", "other");
    access.run(0, "access grant group:sso:oncall prod/ --as reader --on-demand 1h");
    assertThat(access.canRead(ann, "prod/db")).isFalse();
    assertThat(access.run(ExitCode.DENIED, "why ann@sso.test prod/db")).contains("on demand");
    assertThat(access.run(0, "access list ann@sso.test prod/")).contains("on demand").doesNotContain("has no access");
    assertThat(access.run(0, "access list prod/db --action read")).contains("ann", "on demand");
    assertThat(runAs(ann, 0, "access start")).contains("prod/", "reader", "1h");
    assertThat(runAs(eve, 0, "access start")).contains("no on-demand grant");

    runAs(eve, ExitCode.DENIED, "access start prod/ --reason curious");
    runAs(ann, ExitCode.DENIED, "access start prod-admin/ --reason wider");
    runAs(ann, ExitCode.DENIED, "access start prod/ --as owner --reason wider");
    assertThat(runAs(ann, ExitCode.USAGE, "access start prod --reason x")).contains("write prod/");
    assertThat(access.run(0, "access list porduction/")).contains("nothing is stored at porduction/");
    runAs(ann, ExitCode.USAGE, "access start prod/ --for 61m --reason longer");
    assertThat(access.send(ann, "", "POST acl/limited-access?action=start", Map.of("path", "prod/", "reason", " "))
        .statusCode()).isEqualTo(400);
    assertThat(access.canRead(ann, "prod/db")).isFalse();

    assertThat(endIn(runAs(ann, 0, "access start prod/db --reason first"))).isBefore(Instant.now().plusSeconds(3601));
    assertThat(access.canRead(ann, "prod/db")).isTrue();
    assertThat(
        List.of(access.canRead(ann, "prod-admin/root"), canWrite(ann, "prod/db"), access.canRead(bob, "prod/db")))
        .containsOnly(false);
    runAs(ann, ExitCode.DENIED, "access grant eve@sso.test prod/ --as reader --for 1m");

    awaitTime(endIn(runAs(ann, 0, "access start prod/ --for 2s --reason second")));
    assertThat(access.canRead(ann, "prod/db")).isFalse();
    assertThat(access.run(0, "audit rotation-debt --path prod/")).as("she can start it again")
        .doesNotContain("ann@sso.test");
    assertThat(access.run(0, "access list prod/ --starts")).containsSubsequence("sso:ann@sso.test", "ended", "second",
        "ended", "first");
    await("the starts are in the audit index", () -> access.nexus.shell()
        .run("audit", "query", "--operation", "access start", "--outcome", "done", "--actor", "ann@sso.test", "--count")
        .out().strip().equals("2"));
    runAs(ann, ExitCode.DENIED, "access list prod/ --starts");
  }

  @Test
  void startedAccessEndsWithMembershipOrGrant() throws Exception {
    access.put("tenants/pay/db");
    String grant = "access grant group:sso:shift tenants/pay/ --as editor --on-demand 1h";
    String start = "access start tenants/pay/ --reason incident";
    String token = access.logIn("kim@sso.test", "shift");
    access.runAsPilot("pay", 0, grant);
    runAs(token, 0, start);
    assertThat(canWrite(token, "tenants/pay/db")).isTrue();
    assertThat(access.run(ExitCode.CHANGES, "access revoke kim@sso.test tenants/pay/")).contains("on demand");
    assertThat(access.canRead(token, "tenants/pay/db")).isFalse();

    runAs(token, 0, start);
    String withoutGroup = access.logIn("kim@sso.test", "other");
    assertThat(List.of(access.canRead(token, "tenants/pay/db"), access.canRead(withoutGroup, "tenants/pay/db")))
        .containsOnly(false);
    assertThat(access.run(0, "access list tenants/pay/"))
        .contains("inactive: its subject is no longer in group:sso:shift");
    assertThat(access.nexus.shell("sso/kim_40sso.test").run("secret get tenants/pay/db").exitCode()).isNotZero();

    token = access.logIn("kim@sso.test", "shift");
    runAs(token, 0, start);
    Shell shell = access.nexus.shellWithToken(token);
    CompletableFuture<Shell.Result> watch = CompletableFuture.supplyAsync(() -> shell.run("watch tenants/pay/"));
    await("the watch is open", () -> {
      access.put("tenants/pay/db");
      return !access.run(0, "audit query --operation watch --path tenants/pay/ --count").strip().equals("0");
    });
    access.runAsPilot("pay", 0, "policy delete on-demand:group:sso:shift:tenants/pay/ --yes");
    assertThat(watch.get(1, TimeUnit.MINUTES).exitCode()).isEqualTo(ExitCode.DENIED);
    access.runAsPilot("pay", 0, grant);
    assertThat(access.canRead(token, "tenants/pay/db")).as("a new grant revives nothing").isFalse();

    runAs(token, 0, start);
    access.run(0, "tenant suspend pay");
    assertThat(access.nexus.shellWithToken(token).run(start).exitCode()).isNotZero();
    access.runAsPilot("pay", 0, "access revoke group:sso:shift tenants/pay/");
    access.run(0, "tenant resume pay");
    assertThat(access.canRead(token, "tenants/pay/db")).isFalse();
    assertThat(access.runAsPilot("pay", 0, "access list --starts").lines().filter(line -> line.contains("incident")))
        .hasSize(4);
  }

  @Test
  void startedAccessEndsWithGrantsEnd() {
    access.put("short/db");
    Instant end = endIn(access.run(0, "access grant person:sam short/ --as reader --on-demand 8h --for 1h"));
    assertThat(endIn(expect(0, access.nexus.shell("person/sam").run("access start short/ --reason x")))).isEqualTo(end);
    access.run(ExitCode.USAGE, "access grant person:sam short/ --as reader --on-demand 8h");
    access.run(ExitCode.USAGE, "access grant person:sam short/ --as reader");
  }

  @Test
  void moveAndRestoreDoNotExtendGrants(@TempDir Path data) throws Exception {
    String read = "secret get tenants/moved/db";
    access.put("tenants/moved/db");
    access.nexus.run("access grant person:long tenants/moved/ --as reader --until " + LATER,
        "access grant person:cut tenants/moved/ --as reader --until " + LATER,
        "access grant person:shift tenants/moved/ --as reader --on-demand 1h");
    expect(0, access.nexus.shell("person/shift").run("access start tenants/moved/ --reason x"));
    access.nexus.admin.audit().storage();
    String beforeCut = String.valueOf(access.nexus.admin.position());
    Instant end = endIn(access.run(0, "access grant person:cut tenants/moved/ --as reader --for 2s"));
    access.nexus.exportShard(data.resolve("shard"));
    access.run(0, "operator backup save " + data.resolve("backup"));

    try (RealNexus destination = new RealNexus(data.resolve("destination"))) {
      access.run(0,
          "tenant export moved --for " + destination.admin.tenants().importKey() + " --output "
              + data.resolve("export"));
      destination.run("tenant import " + data.resolve("export"));
      awaitTime(end);
      assertThat(readers(destination, read)).containsExactly("long");
      assertThat(destination.run("access list tenants/moved/").out()).contains(LATER, "on demand");
    }
    try (RealNexus restored = new RealNexus(data.resolve("restored"), Map.of(), false)) {
      Shell shell = restored.shell("spike/pilot/role/restore");
      expect(0,
          shell.run("operator backup restore " + data.resolve("backup") + " --yes --shard " + data.resolve("shard")
              + " --to " + beforeCut));
      shell.input = Files.readAllBytes(data.resolve("shard"));
      expect(0, shell.run("operator shards submit"));
      await("the restored cluster serves", () -> restored.shell().run(read).exitCode() == 0);
      assertThat(readers(restored, read)).containsExactly("long", "shift");
    }
  }

  private static List<String> readers(RealNexus nexus, String read) {
    return Stream.of("long", "cut", "shift").filter(name -> nexus.shell("person/" + name).run(read).exitCode() == 0)
        .toList();
  }

  @Test
  void previousFeatureLevelStoresNoTimeLimit(@TempDir Path data) throws Exception {
    try (RealNexus nexus = RealNexus.atFeatureLevel(data, FeatureLevel.FLOOR)) {
      nexus.upgradeWithHold();
      assertThat(nexus.shell().run("access grant person:a app/ --as reader --for 1h").err()).contains("level 8");
      assertThat(nexus.admin.policies("", "")).isEmpty();
    }
  }
}
