package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.PutPolicyRequest;
import io.spike.api.ReadJsonResponse;
import io.spike.api.ReplacementPlanRequest;
import io.spike.api.Rotation;
import io.spike.api.RotationReportRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test has its own tenant, leaver and values, for which T/, LEAVER and OLD stand in commands. */
@SuppressWarnings("NullAway.Init")
class IncidentReplaceIT {

  private static AccessFixture access;
  private static RealNexus nexus;
  private static int tests;

  private String tenant;
  private String leaver;
  private String old;
  private String fresh;
  private String id;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    access = new AccessFixture(data);
    nexus = access.nexus;
  }

  @AfterAll
  static void stop() {
    access.close();
  }

  @BeforeEach
  void chooseNames() {
    tenant = "team" + ++tests;
    leaver = "leaver" + tests;
    old = "Zq8vK2mX" + tests + "w4Lp9RtY";
    fresh = "Hn3cB7sD" + tests + "e6Gj5UaF";
  }

  private String expand(String text) {
    return text.replace("T/", "tenants/" + tenant + "/").replace("LEAVER", "spiffe://spike.ist/" + leaver)
        .replace("OLD", old);
  }

  private String run(String... commands) {
    return nexus.run(Stream.of(commands).map(this::expand).toArray(String[]::new)).out();
  }

  private void runAsLeaver(String command) {
    Shell.Result result = nexus.shell(leaver).run(expand(command));
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  private String get(String pathAndKey) {
    return run("secret get " + pathAndKey + " --raw");
  }

  private void allow(String identity, String path, String permission) {
    nexus.admin.putPolicy(new PutPolicyRequest(tenant + "-" + permission, "^spiffe://spike\\.ist/" + identity + "$",
        "^" + expand(path) + "$", List.of(permission), OptionalLong.empty()));
  }

  private void open() {
    id = run("incident open LEAVER").split(" ", 3)[1];
  }

  private void leak(String path) {
    nexus.expose(leaver, expand(path));
    open();
  }

  private String replace(int exitCode, String value, String arguments) {
    return replace(nexus.shell(), exitCode, value, arguments + " --yes");
  }

  private String replace(Shell shell, int exitCode, String input, String arguments) {
    shell.input = (input + "\r\n").getBytes(UTF_8);
    Shell.Result result = shell.run("incident replace " + id + " " + expand(arguments));
    assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
    assertThat(result.toString()).doesNotContain(old, fresh);
    return result.out() + result.err();
  }

  @Test
  void oneCommandReplacesEveryPlace() {
    String json = "{\"z\":1.50,\"db\":{\"port\":5432,\"user\":\"\",\"tls\":true,\"password\":\"%s\"}}";
    nexus.admin.writeJson(
        new WriteJsonRequest(expand("T/typed"), json.formatted(old).getBytes(UTF_8), false, OptionalLong.empty()));
    run("secret put T/db DB_PASSWORD=OLD", "secret put T/web .env=PW_SECRET=OLD\r\nURL=postgres://app:OLD@db/shop\r\n",
        "secret put T/k8s password=" + Base64.getEncoder().encodeToString(old.getBytes(UTF_8)));
    allow("web", "T/web", "read");
    leak("T/db");
    String value = fresh + "#@";

    assertThat(replace(0, "", "DB_PASSWORD --dry-run")).contains("5 places", "writer:  spiffe://",
        "spiffe://spike.ist/web");
    assertThat(get("T/db DB_PASSWORD")).isEqualTo(old);
    assertThat(replace(0, value, "DB_PASSWORD")).contains("is replaced", "spike incident resolve");

    assertThat(get("T/web .env"))
        .isEqualTo("PW_SECRET='" + value + "'\r\nURL=postgres://app:" + fresh + "%23%40@db/shop\r\n");
    assertThat(Base64.getDecoder().decode(get("T/k8s password"))).asString(UTF_8).isEqualTo(value);
    try (ReadJsonResponse typed = nexus.admin.readJson(expand("T/typed"), 2)) {
      assertThat(typed.data()).asString(UTF_8).isEqualTo(json.formatted(value));
    }
    assertThat(replace(0, value, "DB_PASSWORD")).contains("nothing was written");
    assertThat(replace(ExitCode.CONFLICT, fresh, "DB_PASSWORD")).contains("different new value");
    assertThat(run("audit query --limit 1000 -f json")).doesNotContain(fresh);
  }

  @Test
  void plantedPlacesNeedSelection() {
    run("secret put T/db token=OLD", "secret put tenants/other/db token=OLD", "secret put T/web .env=A_TOKEN=OLD\n");
    leak("T/db");
    run("secret put T/late token=OLD", "secret put T/web .env=A_TOKEN=OLD\nHOOK=https://x:OLD@other.example.org/\n");

    assertThat(replace(ExitCode.CHANGES, fresh, "token")).contains("other/db#token: it is in another tenant",
        "late#token: it got the value after", "HOOK: it got the value after");
    assertThat(List.of(get("T/late token"), get("tenants/other/db token"))).containsOnly(old);
    assertThat(get("T/web .env")).contains("A_TOKEN=" + fresh, "x:" + old);

    replace(ExitCode.USAGE, fresh, "token --place T/typo");
    replace(0, fresh, "token --place T/late --place tenants/other/db#token --place T/web#.env:HOOK");
  }

  @Test
  void colleaguesEditDoesNotClearSubjectsWrite() {
    run("secret put T/db token=OLD", "secret put T/web url=https://x:OLD@api.example.org/");
    leak("T/db");
    allow(leaver, "T/web", "write");
    runAsLeaver("secret put T/web url=https://x:OLD@other.example.org/");
    run("secret patch T/web port=1");

    assertThat(replace(ExitCode.CHANGES, fresh, "token")).contains("wrote version 2");
    assertThat(get("T/web url")).contains(old);
  }

  @Test
  void commonWordNeedsSelectionOutsideItsSource() {
    run("secret put T/db password=postgres", "secret put T/dev url=postgres://postgres:postgres@db/postgres");
    leak("T/db");

    assertThat(replace(ExitCode.CHANGES, fresh, "password")).contains("coincidence");
    replace(0, fresh, "password --place T/dev");
    assertThat(get("T/dev url")).isEqualTo("postgres://postgres:" + fresh + "@db/postgres");
  }

  @Test
  void selectionOverridesNeitherSubjectsAccessNorRuleNorFormat() {
    run("secret put T/db token=OLD", "secret put T/ruled password=OLD", "secret rotation set T/ruled --key password",
        "secret put T/xml config=<db><password>OLD</password></db>");
    allow(leaver, "T/db", "read");
    leak("T/db");
    String all = "token --place T/db --place T/ruled --place T/xml";

    assertThat(replace(ExitCode.CHANGES, fresh, all)).contains("through svid", "rule writes this key", "known format");
    assertThat(get("T/db token")).isEqualTo(old);

    run("auth block LEAVER");
    replace(ExitCode.CHANGES, fresh, all);
    assertThat(List.of(get("T/db token"), get("T/ruled password"))).containsExactly(fresh, old);
  }

  @Test
  void subjectsGrantsAndSecretIdsRefuseUntilResolved() {
    leaver = "spike/pilot/scope/tenants/" + tenant + "/role/pilot/lead";
    String app = "tenant/" + tenant + "/app";
    run("secret put T/db token=OLD", "auth issuer create machines --approle --tenant " + tenant);
    runAsLeaver("secret get T/db");
    runAsLeaver(
        "policy create --name door --permissions read --path-pattern ^T/db$ --spiffe-id-pattern ^spiffe://spike\\.ist/"
            + app + "$");
    runAsLeaver("auth role put machines app --spiffe-id /" + app);
    runAsLeaver("auth secret-id create machines app");
    open();
    run("auth block LEAVER");

    for (String kind : List.of("secret-ids", "role", "policy")) {
      assertThat(replace(ExitCode.CHANGES, fresh, "token --place T/db")).contains("through " + kind);
      run("incident resolve " + id + " --kind " + kind + " --force --reason legitimate --yes");
    }
    replace(nexus.shell("spike/pilot/role/auditor"), ExitCode.NOT_FOUND, "", "token --dry-run");
    assertThat(replace(ExitCode.CHANGES, fresh, "token")).contains("accepted secret IDs");
    replace(0, fresh, "token --place T/db");
  }

  @Test
  void acceptedLoginStillRefuses() {
    run("secret put T/db token=OLD", "auth issuer create approle --approle",
        "auth role put approle job --spiffe-id /job --role-id job");
    allow("job", "T/db", "read");
    String token = nexus.sendVault("POST", "auth/approle/login",
        "{'role_id':'job','secret_id':'" + run("auth secret-id create approle job").strip() + "'}", "").body()
        .replaceFirst("(?s).*\"client_token\":\"([^\"]+).*", "$1");
    assertThat(nexus.shellWithToken(token).run(expand("secret get T/db")).exitCode()).isZero();
    id = run("incident open approle:job").split(" ", 3)[1];

    assertThat(replace(ExitCode.CHANGES, fresh, "token")).contains("through login");
    run("incident resolve " + id + " --kind login --force --reason needed --yes");
    assertThat(replace(ExitCode.CHANGES, fresh, "token")).contains("end that access");
    run("auth block approle:job");
    replace(0, fresh, "token");
  }

  private String logInAsMember(String person) throws Exception {
    String address = person + "@" + tenant + ".test";
    assertThat(access.canRead(access.logIn(address, "dev"), expand("T/db"))).isTrue();
    return address;
  }

  private void shareWithGroup() {
    access.apply(access.peopleIssuer(tenant, "{email|lower|escape}", ""));
    run("secret put T/db token=OLD", "access grant group:" + tenant + ":dev T/ --as reader");
    nexus.admin.audit().recording(tenant, "strict");
  }

  @Test
  void groupMemberRefusesUntilBlocked() throws Exception {
    shareWithGroup();
    String login = tenant + ":" + logInAsMember("ann");
    id = run("incident open " + login).split(" ", 3)[1];

    assertThat(replace(ExitCode.CHANGES, fresh, "token --place T/db")).contains("through login");
    run("incident resolve " + id + " --kind login --force --reason stays --yes");
    assertThat(replace(ExitCode.CHANGES, fresh, "token --place T/db")).contains("end that access");
    run("auth block " + login);
    replace(0, fresh, "token");
  }

  @Test
  void readersAreNamedAndNotBlocked() throws Exception {
    shareWithGroup();
    String ann = logInAsMember("ann");
    String bob = logInAsMember("bob");
    Stream.of(ann, bob, "person:carol", "person:dave").forEach(each -> run("access grant " + each + " T/ --as reader"));
    allow("batch/.*", "T/db", "read");
    nexus.shell().run("auth block person:dave");
    id = run("incident open " + ann + " --block").split(" ", 3)[1];

    assertThat(replace(0, "", "token --dry-run"))
        .contains(tenant + ":" + bob, "person:carol", "group:" + tenant + ":dev", "spiffe://spike.ist/batch/*")
        .containsOnlyOnce("bob").doesNotContain("^", "ann@", "dave", "default");
  }

  @Test
  void subjectsIssuerRefusesUntilDeleted() {
    leaver = "spike/pilot/role/superuser/" + leaver;
    run("secret put T/db token=OLD");
    nexus.admin.audit().recording(tenant, "strict");
    runAsLeaver("secret get T/db");
    Shell shell = nexus.shell(leaver);
    shell.input = access.peopleIssuer(tenant, "{email|lower|escape}", "").getBytes(UTF_8);
    AccessFixture.expect(0, shell.run("config apply --yes -f -"));
    run("access grant group:" + tenant + ":dev T/ --as reader", "auth block LEAVER");
    open();

    assertThat(replace(ExitCode.CHANGES, fresh, "token --place T/db")).contains("through issuer");
    run("auth issuer delete " + tenant + " --yes");
    replace(0, fresh, "token");
  }

  @Test
  void knownTokenRefusesUntilRevoked() throws Exception {
    shareWithGroup();
    String address = "bot@" + tenant + ".test";
    run("secret put T/ci api_key=OLD VAULT_TOKEN=" + access.logIn(address, "dev"));
    leak("T/ci");

    assertThat(replace(ExitCode.CHANGES, fresh, "T/ci#api_key")).contains("through tokens");
    run("incident resolve " + id + " --kind tokens --force --reason needed --yes");
    assertThat(replace(ExitCode.CHANGES, fresh, "T/ci#api_key --place T/db")).contains("end that access");
    run("auth block " + tenant + ":" + address);
    replace(0, fresh, "T/ci#api_key");
  }

  @Test
  void rootKeyRefusesUntilResolved(@TempDir Path directory) throws Exception {
    leaver = "spike/pilot/role/recover";
    run("secret put T/db token=OLD");
    nexus.exportShard(directory.resolve("shard"));
    nexus.admin.audit().recording(tenant, "strict");
    allow(leaver, "T/db", "read");
    runAsLeaver("secret get T/db");
    open();
    run("incident resolve " + id + " --kind svid --reason expired --yes");

    assertThat(replace(ExitCode.CHANGES, fresh, "token --place T/db")).contains("through root-key");
    run("incident resolve " + id + " --kind root-key --reason destroyed --yes");
    replace(0, fresh, "token");
  }

  private Shell personWhoWaitsFor(Runnable change) {
    Shell person = nexus.shell();
    person.terminal = true;
    person.beforeInput = change;
    return person;
  }

  @Test
  void secretDeletedOrRecreatedAtThePromptIsNotWritten() {
    run("secret put T/a token=OLD", "secret put T/deleted token=OLD", "secret put T/again token=OLD");
    leak("T/a");
    Shell person = personWhoWaitsFor(() -> {
      run("secret delete T/deleted");
      nexus.callVault("DELETE", expand("secret/metadata/T/again"), "");
      run("secret put T/again port=1");
    });
    person.input = ("y\n" + fresh).getBytes(UTF_8);

    assertThat(person.run("incident replace " + id + " token").out()).contains(expand("replaced T/a#"),
        expand("unchanged T/deleted#"), expand("unchanged T/again#"));
    assertThat(get("T/again port")).isEqualTo("1");
  }

  @Test
  void doubtThatArisesAtThePromptStopsTheWrite() {
    run("secret put T/db password=OLD", "secret put T/copy password=OLD");
    leak("T/db");

    replace(personWhoWaitsFor(() -> run("secret rotation set T/db --key password")), ExitCode.CHANGES, "y\n" + fresh,
        "password");

    assertThat(List.of(get("T/db password"), get("T/copy password"))).containsOnly(old);
  }

  @Test
  void tokensInUrlsAndLoginsAreReplaced() {
    Map<String, String> forms = Map.of("hook", "https://hooks.example.org/services/T01/OLD", "repo",
        "https://OLD@git.example.org/a.git",
        "BASIC_AUTH", "preview:OLD");
    forms.forEach((key, form) -> run("secret put T/" + key + " " + key + "=" + form));
    leak("T/repo");

    replace(0, fresh, "T/repo#repo");

    forms.forEach((key, form) -> assertThat(get("T/" + key + " " + key)).isEqualTo(form.replace("OLD", fresh)));
  }

  @Test
  void valueWithItsSurroundingsIsRejected() {
    Base64.Encoder base64 = Base64.getEncoder();
    run("secret put T/web .env=DB_PASS=OLD\n", "secret put T/ado dsn=Server=db;Password=OLD;Encrypt=true",
        "secret put T/docker auth=" + base64.encodeToString(expand("ci:OLD").getBytes(UTF_8)));
    leak("T/web");

    for (String given : List.of("DB_PASS=" + fresh, "Server=db;Password=" + fresh + ";Encrypt=true",
        base64.encodeToString(("ci:" + fresh).getBytes(UTF_8)))) {
      assertThat(replace(ExitCode.USAGE, given, "T/web#.env:DB_PASS")).contains("give only the password");
    }
    for (String given : List.of(expand("OLD") + "1", fresh + "\u200b", '"' + fresh + '"')) {
      replace(ExitCode.USAGE, given, "T/web#.env:DB_PASS");
    }

    assertThat(get("T/web .env")).isEqualTo(expand("DB_PASS=OLD\n"));
  }

  @Test
  void wholeUrlIsAccepted() {
    run("secret put T/cache REDIS_URL=redis://:OLD@cache/0", "secret put T/web .env=URL=redis://:OLD@cache/1\n",
        "secret put T/plain password=OLD");
    leak("T/cache");

    assertThat(replace(ExitCode.USAGE, expand("redis://:OLD@cache/0"), "REDIS_URL")).contains("is the old one");
    assertThat(replace(ExitCode.USAGE, "redis://b:" + fresh + "@cache/0", "REDIS_URL")).contains("not all places");
    replace(0, "redis://:" + fresh + "%40@cache/0", "REDIS_URL");

    assertThat(List.of(get("T/cache REDIS_URL"), get("T/web .env"), get("T/plain password")))
        .containsExactly("redis://:" + fresh + "%40@cache/0", "URL=redis://:" + fresh + "%40@cache/1\n", fresh + "@");
    assertThat(run("incident get " + id)).contains(expand("it was in T/cache, T/plain, T/web"));
  }

  @Test
  void urlWithAnotherUserReplacesEqualUrls() {
    run("secret put T/db DATABASE_URL=postgres://a:OLD@db/shop",
        "secret put T/web .env=URL=postgres://a:OLD@db/shop\n");
    leak("T/db");
    String url = "postgres://b:" + fresh + "@db2/shop";

    replace(0, url, "DATABASE_URL");

    assertThat(List.of(get("T/db DATABASE_URL"), get("T/web .env"))).containsExactly(url, "URL=" + url + "\n");
    assertThat(replace(0, url, "DATABASE_URL")).contains("nothing was written");
  }

  /** Runs the command that the incident's only credential prints, on a terminal. */
  private Shell.Result runPrintedCommand(String replies) {
    Shell person = personWhoWaitsFor(() -> {});
    person.input = replies.getBytes(UTF_8);
    return person
        .run(run("incident get " + id).replaceFirst("(?s).*? spike (incident (replace|rotate) [^\n]*).*", "$1"));
  }

  @Test
  void printedCommandPromptsForEachDoubtfulPlace() {
    run("secret put T/db token=OLD", "secret put tenants/billing/db token=OLD");
    leak("T/db");
    run("secret put T/planted token=OLD");

    assertThat(runPrintedCommand("y\nn\ny\n" + fresh).out()).contains("although it is in another tenant");
    assertThat(List.of(get("T/db token"), get("tenants/billing/db token"), get("T/planted token")))
        .containsExactly(fresh, fresh, old);
    assertThat(runPrintedCommand("y\ny\n" + fresh).exitCode()).isZero();
  }

  @Test
  void printedCommandUpdatesCopiesOfRotatedValue() {
    run("secret put T/db password=OLD", "secret put tenants/panel/app COOKIE_KEY=OLD",
        "secret rotation set T/db --key password");
    leak("T/db");
    rotateToFresh();

    assertThat(runPrintedCommand("y\n").exitCode()).isZero();
    assertThat(get("tenants/panel/app COOKIE_KEY")).isEqualTo(fresh);
  }

  @Test
  void planIsRecordedAsReads() {
    run("secret put T/db token=OLD", "secret put T/copy token=OLD");
    leak("T/db");
    String pilot = "spike/pilot/role/superuser/" + tenant;

    replace(nexus.shell(pilot), 0, "", "token --dry-run");

    assertThat(run("incident open spiffe://spike.ist/" + pilot + " --dry-run"))
        .contains(expand("knows it from T/copy and 1 more"));
  }

  @Test
  void passwordOfExposedLoginIsReplaced() {
    run("secret put T/web BASIC_AUTH=preview:OLD", "secret put T/e2e url=https://preview:OLD@example.org");
    leak("T/web");

    assertThat(replace(ExitCode.USAGE, "preview:" + fresh, "BASIC_AUTH")).contains("give only the part after");
    replace(0, fresh, "BASIC_AUTH");

    assertThat(List.of(get("T/web BASIC_AUTH"), get("T/e2e url"))).allMatch(each -> each.contains("preview:" + fresh));
  }

  @Test
  void addressInsideCredentialIsNotLost() {
    run("secret put T/web ZENDESK_AUTH=support@example.org/token:OLD");
    leak("T/web");

    assertThat(replace(ExitCode.USAGE, fresh, "ZENDESK_AUTH")).contains("USER:PASSWORD");
    replace(0, "support@example.org/token:" + fresh, "ZENDESK_AUTH");
  }

  @Test
  void attributesStayAndUnreadableSecretIsReported() {
    run("secret put T/a token=OLD --label team=blue --annotation note=kept --expiration-date 2099-01-01",
        "secret put T/later token=OLD --not-before 2098-01-01");
    leak("T/a");

    assertThat(replace(ExitCode.CHANGES, fresh, "token")).contains(expand("still in T/later"));
    assertThat(get("T/a token")).isEqualTo(fresh);
    assertThat(run("secret metadata get T/a -f json")).contains("blue", "kept", "2099-01-01");
  }

  /** Also takes the controller's steps. */
  private void rotateToFresh() {
    nexus.shell().run("incident rotate " + id + " --yes --wait 0");
    Rotation started = nexus.admin.rotations()
        .report(
            RotationReportRequest.start(nexus.admin.rotations().get(expand("T/db")).orElseThrow(), 1, Duration.ZERO));
    run("secret patch T/db --yes password=" + fresh);
    nexus.admin.rotations().report(RotationReportRequest.finish(started, 2, false));
  }

  @Test
  void rotationSkipsCopyThatSubjectCanReadSinceThePrompt() {
    run("secret put T/db password=OLD", "secret put T/copy password=OLD", "secret rotation set T/db --key password");
    leak("T/db");
    rotateToFresh();
    Shell person = personWhoWaitsFor(() -> allow(leaver, "T/copy", "read"));
    person.input = "y\n".getBytes(UTF_8);

    assertThat(person.run("incident rotate " + id + " --wait 0").err()).contains("there? (y/N)", "through svid");
    assertThat(get("T/copy password")).isEqualTo(old);
  }

  @Test
  void rotationLeavesAcceptedSecret() {
    run("secret put T/db password=OLD", "secret put T/copy password=OLD", "secret rotation set T/db --key password");
    nexus.expose(leaver, expand("T/db"));
    leak("T/copy");
    String item = run("incident get " + id + " -f json").replaceAll("\\s", "")
        .replaceFirst(expand(".*\"id\":\"(\\w+)\",\"state\":\"exposed\",\"kind\":\"secret\",\"name\":\"T/db\".*"),
            "$1");
    run("incident resolve " + id + " " + item + " --force --reason needed --yes");

    nexus.shell().run("incident rotate " + id + " --yes --wait 0");

    assertThat(nexus.admin.rotations().get(expand("T/db")).orElseThrow().requested()).isZero();
  }

  @Test
  void auditorAndOtherPilotGetNoPlan() {
    run("secret put T/db token=OLD", "secret put tenants/outside/a port=1");
    leak("T/db");
    String credential = replace(0, fresh, "token").replaceFirst("(?s).*resolve \\d+ (\\w+).*", "$1");

    for (String caller : List.of("spike/pilot/role/auditor", "spike/pilot/scope/tenants/outside")) {
      try (SpikeClient client = nexus.client(caller)) {
        assertThatThrownBy(() -> {
          String after = "";
          do {
            after = client
                .call(IncidentEndpoints.PLAN_REPLACEMENT, new ReplacementPlanRequest(id, credential, old, after))
                .next();
          } while (!after.isEmpty());
        }).isInstanceOfSatisfying(SpikeException.class, e -> assertThat(e.status()).isEqualTo(404));
      }
    }
  }

  @Test
  void unusableValueChangesNothing() {
    String other = new StringBuilder(old).reverse().toString();
    run("secret put T/db token=OLD api_key=" + other);
    leak("T/db");

    Map.of("", "is empty", old, "is the old one", other, "as api_key", fresh + " ", "white space", "a\nb",
        "several lines",
        "https://" + fresh, "is a URL")
        .forEach((value, error) -> assertThat(replace(ExitCode.USAGE, value, "token")).contains(error));
    replace(ExitCode.USAGE, "", "token " + fresh);
    assertThat(replace(nexus.shell(), ExitCode.USAGE, fresh, "token")).contains("needs --yes");
    assertThat(get("T/db token")).isEqualTo(old);
  }

  @Test
  void concurrentEditSurvivesAndResumeNeedsSameValue() {
    run("secret put T/a token=OLD", "secret put T/b token=OLD");
    leak("T/a");
    Shell person = personWhoWaitsFor(() -> run("secret patch T/b port=1"));

    assertThat(replace(person, ExitCode.CHANGES, "y\n" + fresh, "token")).contains("has changed since the plan");
    assertThat(replace(ExitCode.CHANGES, fresh + "x", "token")).contains("different new value");
    replace(0, fresh, "token");
    assertThat(List.of(get("T/b token"), get("T/b port"))).containsExactly(fresh, "1");
  }

  @Test
  void pruningByEarlierReplacementsRaisesNoDoubt() {
    String env = IntStream.range(0, 5).mapToObj(i -> "TOKEN_" + i + "=OLD" + i + "\n").collect(Collectors.joining());
    for (String path : List.of("T/web", "T/worker")) {
      run("secret put " + path + " .env=" + env, "secret metadata put " + path + " --max-versions 2");
    }
    nexus.expose(leaver, expand("T/web"));
    run("secret patch T/worker port=1");
    open();

    IntStream.range(0, 5).forEach(i -> replace(0, fresh + i, "TOKEN_" + i));

    assertThat(List.of(get("T/web .env"), get("T/worker .env"))).containsOnly(env.replace("OLD", fresh));
  }

  @Test
  void assumedCredentialIsReplacedAndUnknownHistoryNeedsSelection() {
    run("secret put T/db token=OLD", "secret put T/copy token=OLD");
    nexus.expose(leaver, expand("T/db"));
    for (String path : List.of("T/db", "T/copy")) {
      run("secret patch " + path + " port=1");
      nexus.admin.destroy(expand(path), List.of(1L));
    }
    open();

    assertThat(replace(ExitCode.CHANGES, fresh, "token")).contains("copy#token: it may have got the value after");
    replace(0, fresh, "token --place T/copy");
  }

  @Test
  void nameOfReplacedCredentialIsNotMarkedInWholeTenant() {
    run("secret put T/prod HOOK=OLD", "secret put T/dev HOOK=aOLD PRICE=bOLD");
    allow(leaver, "T/.*", "read");
    runAsLeaver("secret get T/prod");
    runAsLeaver("secret get T/dev");
    open();
    run("secret put T/prod HOOK=" + fresh);

    run("incident mark " + id + " PRICE --dry-run");
    assertThat(run("audit non-secret-keys " + tenant)).doesNotContain("PRICE");
    run("incident mark " + id + " PRICE T/dev#HOOK --reason public --yes");

    assertThat(run("audit non-secret-keys " + tenant)).contains("PRICE").doesNotContain("HOOK");
    assertThat(nexus.admin.readMetadata(expand("T/dev")).settings().nonSecretKeys()).containsExactly("HOOK");
  }
}
