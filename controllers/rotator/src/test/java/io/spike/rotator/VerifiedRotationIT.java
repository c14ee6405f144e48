package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.DerivedKey;
import io.spike.api.LoginResult;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.PublishedCredential;
import io.spike.api.PublishedCredential.State;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.client.SpikeClient;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.DocumentedMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Login tests, tracked credentials and derived keys, with PostgreSQL and a program. */
@Tag("clients")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class VerifiedRotationIT extends DatabaseFixture {
  private static final String WORKLOAD = "spiffe://spike.ist/workload/ann";
  private static final String URL = "postgres://{{username|url}}:{{password|url}}@db/shop";

  private SpikeClient ann;
  private String scheduled;

  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.postgreSql(home, port);
  }

  /** The shortest schedule passes while the other tests run. */
  @BeforeAll
  void schedule() throws Exception {
    scheduled = create("scheduled", "scheduled");
    spike.setRule(scheduled, "scheduled", 60);
    ann = spike.clientOf(WORKLOAD);
  }

  private static List<State> states(Rotation rotation) {
    return Objects.requireNonNull(rotation.verification()).credentials().stream().map(PublishedCredential::state)
        .toList();
  }

  private long failedLogins(String user) throws IOException {
    return database.log().lines().filter(line -> line.contains("authentication failed for user \"" + user + "\""))
        .count();
  }

  private void leak(String path) {
    spike.allow("ann", WORKLOAD, "^" + path + "$", "read");
    ann.readJson(path, 0).close();
    spike.admin.deletePolicy("ann", OptionalLong.empty());
    Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> debt().contains(path));
  }

  private List<String> debt() {
    return spike.admin.audit().onGap(_ -> {})
        .uses(new SecretUsesRequest("", "", null, null, "", List.of("username"), "")).stream().map(SecretUse::path)
        .toList();
  }

  private void derive(SpikeClient author, String path, String target, DerivedKey... keys) {
    author.rotations().set(new SetRotationRequest(path,
        new RotationRule(target, List.of("password"), "username", 32, 0, 3600, null, List.of(keys)), false));
  }

  @Test
  void editAndDeletionFailTheRuleAndKeepTheDebt() throws Exception {
    String path = create("edited", "edited");
    assertThat(spike.cli("secret", "rotation", "list", path, "--check").status()).isEqualTo(9);
    assertThat(spike.settle(path).state()).isEqualTo(Rotation.State.OK);
    Values leaked = spike.read(path);
    leak(path);

    spike.patch(path, Map.of("password", "wrong"));
    assertThat(debt()).as("before any controller has looked").contains(path);
    assertThat(spike.settle(path).error()).startsWith("the target rejected version 2");
    spike.put(path, spike.read(path).byKey());
    assertThat(states(spike.settle(path))).containsExactly(State.WORKING, State.REJECTED);
    assertThat(failedLogins("edited")).isOne();

    spike.admin.destroy(path, List.of(1L, 2L, 3L));
    assertThat(spike.cli("secret", "rotation", "list", path, "--check").status()).isEqualTo(10);
    assertThat(debt()).contains(path);

    spike.put(path, Map.of("username", "edited"));
    assertThat(states(spike.rotate(path, true))).containsExactly(State.REVOKED, State.REVOKED, State.WORKING);
    assertThat(database.accepts(leaked)).isFalse();
    assertThat(debt()).doesNotContain(path);
  }

  @Test
  void unlistedUserIsNeitherTriedNorCalledRevoked() throws Exception {
    String path = create("listed", "listed");
    Values listed = spike.read(path);
    spike.patch(path, Map.of("username", "unlisted"));
    assertThat(spike.settle(path).error()).startsWith("cannot test version 2");
    spike.put(path, listed.byKey());

    assertThat(spike.rotate(path, true).error()).startsWith("the revocation did not cover version 2");
    assertThat(failedLogins("unlisted")).isZero();
  }

  @Test
  void openConnectionKeepsDebtUntilRevocation() throws Exception {
    String path = create("open", "open");
    leak(path);
    try (Connection leaver = database.database.connect(database.url, "open", "first-open")) {
      assertThat(states(spike.rotate(path, false))).containsExactly(State.REJECTED, State.WORKING);
      assertThat(debt()).contains(path);

      spike.rotate(path, true);
      assertThatThrownBy(() -> Database.execute(leaver, "alter user open password 'first-open'"))
          .isInstanceOf(SQLException.class);
      assertThat(debt()).doesNotContain(path);
    }
  }

  @Test
  void neitherRotationSwitchesToUserWithoutAccess() throws Exception {
    String path = create("owner", "owner_a", "owner_b");
    database.execute("create table owned (id int); alter table owned owner to owner_a");
    assertThat(spike.rotate(path, false).error()).contains("spike rotator check");

    assertThat(spike.rotate(path, true).state()).isEqualTo(Rotation.State.OK);
    assertThat(spike.read(path).get("username")).isEqualTo("owner_a");
  }

  @Test
  void programRevokesWhatARollbackReplaced(@TempDir Path provider) throws Exception {
    String path = "tenants/provider/api";
    Path script = Files.writeString(provider.resolve("rotate.sh"), """
        cd "$(dirname "$0")"
        input=$(cat)
        key() { echo "$input" | sed 's/.*"'$1'":{"password":"\\([^"]*\\).*/\\1/'; }
        case $1 in
          apply) touch "$(key new)" ;;
          test) test -f "$(key new)" ;;
          revoke) rm -f "$(key old)" ;;
        esac
        """);
    spike.defineTarget("api", "{kind: program, command: [/bin/sh, '" + script + "'], secrets: [" + path + "]}");
    spike.put(path, Map.of("password", "provider-1"));
    spike.setRule(path, "api", 0);
    spike.rotate(path, false);
    Path leaked = provider.resolve(spike.read(path).get("password"));
    leak(path);

    spike.put(path, Map.of("password", "provider-1"));
    assertThat(spike.settle(path).state()).isEqualTo(Rotation.State.FAILED);
    assertThat(leaked).exists();
    assertThat(debt()).contains(path);

    assertThat(states(spike.rotate(path, true))).containsExactly(State.REVOKED_UNVERIFIED, State.REVOKED_UNVERIFIED,
        State.WORKING);
    assertThat(leaked).doesNotExist();
    assertThat(debt()).doesNotContain(path);

    spike.put(path, Map.of("password", "$(id)"));
    assertThat(spike.settle(path).error()).contains("not passed to a program");
  }

  @Test
  void readerOfDerivedKeyIsHolderAndThenDebt() throws Exception {
    String path = create("derived", "derived_a", "derived_b");
    String env = "tenants/derived/env";
    spike.put(env, Map.of("URL", "postgres://derived_a:first-derived@db/shop"));
    assertThat(spike.cli("secret", "rotation", "get", path).orFail().err()).contains(env + "#URL");
    derive(spike.admin, path, "derived", new DerivedKey("env", "URL", URL), new DerivedKey("", "url", URL));
    assertThat(spike.admin.rotations().copies(path).copies()).isEmpty();
    spike.allow("ann", WORKLOAD, "^" + env + "$", "read");
    ann.readJson(env, 0).close();

    spike.rotate(path, false);
    assertThat(spike.read(env).get("URL")).isEqualTo(spike.read(path).get("url"))
        .isEqualTo("postgres://derived_b:" + spike.read(path).get("password") + "@db/shop");
    spike.admin.rotations().test(path);
    spike.settle(path);
    Awaitility.await().atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(spike.admin.rotations().holders(path).holders())
            .filteredOn(holder -> !holder.actor().contains("superuser"))
            .extracting(holder -> holder.actor() + " " + holder.path()).containsExactly(WORKLOAD + " " + env));

    spike.admin.deletePolicy("ann", OptionalLong.empty());
    spike.admin.destroy(env, List.of(1L));
    assertThat(debt()).contains(path, env);
    spike.rotate(path, true);
    assertThat(debt()).doesNotContain(path, env);
  }

  @Test
  void ruleMovesNothingThatItsAuthorMayNot() throws Exception {
    String path = create("author", "author_a", "author_b");
    String copy = "tenants/author/copy";
    DerivedKey key = new DerivedKey("copy", "URL", URL);
    spike.put(copy, Map.of("URL", "none"));
    spike.allow("ann", WORKLOAD, "^tenants/author/.*$", "write", "metadata");
    assertThatThrownBy(() -> derive(ann, path, "author", key)).hasMessageContaining("permissions to read");
    spike.allow("ann", WORKLOAD, "^" + path + "$", "read", "write");
    assertThatThrownBy(() -> derive(ann, path, "author", key)).hasMessageContaining("permissions to read");
    spike.allow("ann", WORKLOAD, "^tenants/author/.*$", "read", "write");
    derive(ann, path, "author", key);
    spike.settle(path);
    Values delivered = spike.read(copy);
    Values first = spike.read(path);

    spike.allow("ann", WORKLOAD, "^" + copy + "$", "read", "write");
    // As a client that knows no derived keys would.
    spike.setRule(path, "author", 0);
    assertThat(spike.rotate(path, false).error()).contains("has lost access");
    assertThat(spike.read(path)).isEqualTo(first);
    assertThat(spike.rotate(path, true).error()).contains(copy, "has lost access");
    assertThat(database.accepts(first)).isFalse();
    assertThat(spike.read(copy)).isEqualTo(delivered);
  }

  @Test
  void incidentRotationKeepsLeaversDerivedKeyWorking() throws Exception {
    String path = create("lead", "lead_a", "lead_b");
    String env = "tenants/lead/env";
    spike.put(env, Map.of("URL", "none"));
    spike.allow("ann", WORKLOAD, "^tenants/lead/.*$", "read", "write");
    derive(ann, path, "lead", new DerivedKey("env", "URL", URL));
    spike.settle(path);
    Values leaked = spike.read(path);
    spike.admin.deletePolicy("ann", OptionalLong.empty());
    String id = openAbout(path);

    spike.cli("incident", "rotate", id, "--yes", "--wait", "0");
    spike.settle(path);

    String[] published = URI.create(spike.read(env).get("URL")).getUserInfo().split(":", 2);
    assertThat(database.accepts(leaked)).isFalse();
    assertThat(database.accepts(DatabaseAdminCases.credential(published[0], published[1]))).isTrue();
  }

  @Test
  void incidentRotationUpdatesCopiesWithTheirUser() throws Exception {
    String path = create("copied-4711", "copied_a", "copied_b");
    String env = "tenants/copied-4711/env";
    spike.settle(path);
    String old = spike.read(path).get("password");
    spike.put(env,
        Map.of(".env", "PORT=1\nURL=postgres://copied_a:" + old + "@db/shop\n", "DB_USER", "copied_a", "DB_PASSWORD",
            old,
            "no-user", "{\"password\":\"" + old + "\"}"));
    String id = openAbout(env);

    spike.cli("incident", "rotate", id, "--yes", "--wait", "0");
    spike.settle(path);
    assertThat(spike.cli("incident", "rotate", id, "--yes", "--wait", "0").toString()).contains("--replace-copies");
    assertThat(spike.read(env).get("DB_PASSWORD")).isEqualTo(old);
    var result = spike.cli("incident", "rotate", id, "--yes", "--replace-copies", "--wait", "0");

    assertThat(result.toString()).contains("no-user:password: the rule has switched users");
    assertThat(result.status()).isEqualTo(10);
    Values copy = spike.read(env);
    assertThat(database.accepts(DatabaseAdminCases.credential(copy.get("DB_USER"), copy.get("DB_PASSWORD")))).isTrue();
    assertThat(copy.get(".env")).isEqualTo("PORT=1\nURL=postgres://copied_b:" + copy.get("DB_PASSWORD") + "@db/shop\n");
  }

  @Test
  void copiesDoNotFollowPlantedRule() throws Exception {
    String path = "tenants/planted/api";
    String planted = "tenants/planted/rule";
    Map<String, String> leaked = Map.of("password", "Zq8vK2mXw4Lp9RtY");
    spike.put(path, leaked);
    String id = openAbout(path);
    spike.put(planted, leaked);
    spike.setRule(planted, "", 0);
    spike.cli("incident", "rotate", id, "--yes", "--wait", "0");
    spike.settle(planted);

    assertThat(spike.cli("incident", "rotate", id, "--yes", "--replace-copies", "--wait", "0").toString())
        .contains("confirm the rule to follow");
    assertThat(spike.read(path).byKey()).isEqualTo(leaked);

    spike.cli("incident", "rotate", id, "--yes", "--replace-copies", "--place", planted, "--wait", "0").orFail();
    assertThat(spike.read(path)).isEqualTo(spike.read(planted));
  }

  private String openAbout(String path) {
    return spike.admin.call(IncidentEndpoints.OPEN_INCIDENT, new OpenIncidentRequest(path, "", null, null, "", ""))
        .id();
  }

  @Test
  void writerOfGeneratedValueCannotReachDerivedSecret() throws Exception {
    String path = "tenants/plain/session";
    String copy = "tenants/plain/copy";
    spike.put(path, Map.of("password", "plain-1"));
    spike.put(copy, Map.of("key", "none"));
    derive(spike.admin, path, "", new DerivedKey("copy", "key", "{{password|raw}}"));
    spike.settle(path);
    spike.put(path, Map.of("password", "chosen"));

    assertThat(spike.settle(path).error()).contains("changed by hand");
    assertThat(spike.read(copy).get("key")).isEqualTo("plain-1");

    leak(copy);
    spike.rotate(path, true);
    spike.patch(path, Map.of("note", "unrelated"));
    assertThat(debt()).doesNotContain(path, copy);
  }

  @Test
  void oldCredentialStaysUntilEveryDerivedKeyIsWritten() throws Exception {
    String path = create("stale", "stale_a", "stale_b");
    String env = "tenants/stale/env";
    spike.put(env, Map.of("URL", "none"));
    derive(spike.admin, path, "stale", new DerivedKey("env", "URL", URL));
    spike.settle(path);
    Values first = spike.read(path);
    Rotation requested = spike.admin.rotations().rotate(path, false);
    assertThatThrownBy(() -> spike.crashingAfter(Rotator.Step.PUBLISHED).rotate(requested))
        .isInstanceOf(RotatorFixture.Crash.class);
    spike.admin.delete(env, List.of(1L, 2L));

    spike.settle(path);
    assertThat(spike.rotate(path, false).error()).contains(env);
    assertThat(database.accepts(first)).isTrue();
  }

  @Test
  void resumedRotationDoesNotCallItsOwnPasswordRevoked() throws Exception {
    String path = create("resumed", "resumed");
    Rotation requested = spike.admin.rotations().rotate(path, false);
    assertThatThrownBy(() -> spike.crashingAfter(Rotator.Step.PUBLISHED).rotate(requested))
        .isInstanceOf(RotatorFixture.Crash.class);
    Values leaked = spike.read(path);
    leak(path);
    spike.admin.destroy(path, List.of(2L));

    spike.settle(path);
    assertThat(database.accepts(leaked)).isTrue();
    assertThat(debt()).contains(path);
  }

  @Test
  void derivedKeysOfTwoUsersMustFollowTheUser() throws Exception {
    String path = create("fixed", "fixed_a", "fixed_b");
    derive(spike.admin, path, "fixed", new DerivedKey("", "url", "postgres://fixed_a:{{password|url}}@db"));
    assertThat(spike.rotate(path, false).error()).contains("{{username|url}}");

    spike.put("tenants/fixed/env", Map.of("USER", "fixed_a"));
    derive(spike.admin, path, "fixed", new DerivedKey("", "url", URL),
        new DerivedKey("env", "PASSWORD", "{{password|raw}}"));
    assertThat(spike.rotate(path, false).error()).contains("{{username|url}}");

    derive(spike.admin, path, "fixed", new DerivedKey("env", "USER", "{{username|raw}}"));
    assertThat(spike.rotate(path, false).error()).isEmpty();
    assertThat(spike.read("tenants/fixed/env").get("USER")).isEqualTo("fixed_b");

    spike.put("tenants/fixed/other", Map.of("USER", "fixed_b"));
    derive(spike.admin, path, "fixed", new DerivedKey("other", "PASSWORD", "{{password|raw}}"));
    assertThat(spike.settle(path).error()).contains("{{username|url}}");
  }

  @Test
  void addingTheTargetTracksWhatRandomTextReplaced() throws Exception {
    String path = create("late", "late");
    spike.setRule(path, "", 0);
    leak(path);
    spike.rotate(path, true);

    spike.setRule(path, "late", 0);
    spike.settle(path);
    assertThat(debt()).contains(path);
    spike.rotate(path, true);
    assertThat(debt()).doesNotContain(path);
  }

  @Test
  void passwordThatOnlyTestUrlRejectsStillWorksAndIsRestored(@TempDir Path home) throws Exception {
    String path = create("routed", "routed");
    try (HeldPorts ports = new HeldPorts(); TestDatabase route = TestDatabase.postgreSql(home, ports.next())) {
      spike.defineTarget("routed", "{kind: postgresql, url: '%s', testUrl: '%s', admin: %s, secrets: {%s: [routed]}}"
          .formatted(database.url, route.url, ADMIN, path));
      Rotation tested = spike.settle(path);
      assertThat(states(tested)).containsExactly(State.WORKING);
      assertThat(Objects.requireNonNull(Objects.requireNonNull(tested.verification()).login()).rejectedAt())
          .isEqualTo(LoginResult.AT_TEST_URL);

      assertThat(spike.rotate(path, false).error()).contains("testUrl");
      assertThat(database.accepts(spike.read(path))).isTrue();
    }
    spike.admin.rotations().set(new SetRotationRequest(path, null, true));
  }

  @Test
  void closedWindowStopsOnlyRoutineRequests() throws Exception {
    String path = create("window", "windowed");
    String window = LocalDate.now(ZoneOffset.UTC).plusDays(3).getDayOfWeek() + " 02:00-03:00";
    spike.cli("secret", "rotation", "set", path, "--window", window).orFail();
    spike.setRule(path, "window", 0);

    assertThat(spike.cli("secret", "rotate", path).err()).contains("window next opens");
    assertThat(spike.rotate(path, true).version()).isEqualTo(2);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void controllerRotatesOnScheduleAndNoticesChangesAtTheDatabase() throws Exception {
    String path = create("periodic", "periodic");
    Values first = spike.read(scheduled);
    int healthPort = nextPort();
    spike.startController("--test-interval", "2s", "--health-port", "127.0.0.1:" + healthPort);
    awaitStatus(path, status -> status.state() == Rotation.State.OK);

    database.execute("alter user periodic connection limit 0");
    awaitStatus(path, status -> status.error().contains("unreachable"));
    database.execute("alter user periodic connection limit -1 password 'changed'");
    awaitStatus(path, status -> status.error().contains("rejected"));
    awaitStatus(scheduled, status -> status.version() > 0);
    assertThat(database.accepts(first)).isFalse();
    assertThat(failedLogins("periodic")).isOne();

    database.execute("alter user periodic password 'first-periodic'");
    assertThat(spike.cli("secret", "rotation", "test", path).orFail().out()).contains("version 1 logged in");

    // The controller has all of its metrics only after a rotation.
    Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
      try (InputStream metrics = URI.create("http://127.0.0.1:" + healthPort + "/metrics").toURL().openStream()) {
        DocumentedMetrics.ROTATOR.assertExportedIn(new String(metrics.readAllBytes(), StandardCharsets.UTF_8));
      }
    });
  }

  private void awaitStatus(String path, Predicate<Rotation> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(300))
        .until(() -> spike.status(path), condition);
  }
}
