package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.PublishedCredential;
import io.spike.api.PublishedCredential.State;
import io.spike.api.ReadJsonResponse;
import io.spike.api.Rotation;
import io.spike.api.SetRotationRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.rotator.Rotator.Step;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controller with PostgreSQL, a program and generated values. */
@Tag("clients")
class RotatorIT extends DatabaseRotationCases {

  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.postgreSql(home, port);
  }

  @Test
  void failedLoginTestKeepsCurrentVersionWorking() throws Exception {
    String path = create("failing", "failing");
    database.execute("alter user failing nologin");

    Rotation failed = spike.rotate(path, false);

    assertThat(failed.state()).isEqualTo(Rotation.State.FAILED);
    assertThat(failed.error()).startsWith("cannot log in with the new password");
    assertThat(failed.nextAttempt()).isAfter(Instant.now());
    database.execute("alter user failing login");
    assertThat(spike.read(path).get("password")).isEqualTo("first-failing");
    assertThat(database.accepts(spike.read(path))).isTrue();
    assertThat(spike.rotate(path, false).failures()).isZero();
  }

  @Test
  void requestJoinsUnfinishedRotation() throws Exception {
    String path = create("joined", "joined_a", "joined_b");
    Values held = spike.read(path);
    database.execute("alter user joined_b nologin");
    assertThat(spike.rotate(path, false).id()).as("the unfinished rotation").isNotEmpty();
    database.execute("alter user joined_b login");

    spike.cli("secret", "rotate", path, "--wait", "0").orFail();
    Rotation finished = spike.settle(path);

    assertThat(database.accepts(held)).isTrue();
    assertThat(finished.version()).isEqualTo(2);
    assertThat(finished.completed()).isEqualTo(finished.requested());
  }

  @Test
  void resumedRevocationKeepsConnectionsWithPublishedPassword() throws Exception {
    String path = create("switched", "switched_a", "switched_b");
    spike.rotate(path, false);
    Rotation requested = spike.admin.rotations().rotate(path, true);
    Awaitility.await()
        .untilAsserted(() -> assertThatThrownBy(() -> spike.crashingAfter(Step.PUBLISHED).rotate(requested))
            .isInstanceOf(RotatorFixture.Crash.class));
    Values published = spike.read(path);

    try (Connection application = database.database.connect(database.url, published.get("username"),
        published.get("password"))) {
      spike.resume(path);
      assertThat(application.isValid(0)).isTrue();
    }
    assertThat(Objects.requireNonNull(spike.status(path).verification()).credentials())
        .extracting(PublishedCredential::state).containsExactly(State.REVOKED, State.REVOKED, State.WORKING);
  }

  @Test
  void revocationAlsoEndsPasswordOfUnfinishedRotation() throws Exception {
    String path = create("queued", "queued_a", "queued_b");
    Rotation requested = spike.admin.rotations().rotate(path, false);
    assertThatThrownBy(() -> spike.crashingAfter(Step.PUBLISHED).rotate(requested))
        .isInstanceOf(RotatorFixture.Crash.class);
    Values leaked = spike.read(path);

    spike.admin.rotations().rotate(path, true);
    spike.admin.rotations().rotate(path, false);
    spike.settle(path);

    assertThat(database.accepts(leaked)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, APPLIED, false, 0", "2, APPLIED, false, 1", "2, REVOKED, true, 0"})
  void unfinishedRotationListsNoDeadCredentialAsWorking(int users, Step last, boolean revoke, int working)
      throws Exception {
    String name = "dead" + users + revoke;
    String path = users == 1 ? create(name, name) : create(name, name + "_a", name + "_b");
    spike.rotate(path, false);
    Rotation requested = spike.admin.rotations().rotate(path, revoke);

    Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(() -> assertThatThrownBy(
        () -> spike.crashingAfter(last).rotate(requested)).isInstanceOf(RotatorFixture.Crash.class));

    assertThat(listedAsWorking(path)).allMatch(database::accepts).hasSize(working);
    spike.resume(path);
  }

  @Test
  void disabledUsersAreNotListedAsWorking() throws Exception {
    String path = create("disabled", "disabled_a", "disabled_b");
    spike.rotate(path, false);

    for (String option : List.of("nologin", "login")) {
      database.execute("alter user disabled_a %1$s; alter user disabled_b %1$s".formatted(option));
      spike.admin.rotations().test(path);
      spike.settle(path);
      assertThat(listedAsWorking(path)).allMatch(database::accepts).hasSize(option.equals("login") ? 2 : 0);
    }
  }

  private List<Values> listedAsWorking(String path) {
    SecretVersions versions = new SecretVersions(spike.controller, path);
    return Objects.requireNonNull(spike.status(path).verification()).credentials().stream()
        .filter(each -> each.state() == PublishedCredential.State.WORKING)
        .map(each -> versions.valuesOf(each.lastVersion()).orElseThrow()).toList();
  }

  @Test
  void settingRuleAgainRetriesAtOnceAndKeepsHeldCredential() throws Exception {
    String path = create("retry", "retry_a", "retry_b");
    Values held = spike.read(path);
    database.execute("alter user retry_b nologin");
    Rotation failed = spike.rotate(path, false);
    assertThat(failed.id()).as("the unfinished rotation").isNotEmpty();
    database.execute("alter user retry_b login");

    spike.cli("secret", "rotation", "set", path).orFail();

    assertThat(spike.status(path).nextAttempt()).isBefore(failed.nextAttempt());
    spike.resume(path);
    assertThat(spike.status(path).rule()).isEqualTo(failed.rule());
    assertThat(spike.read(path).get("username")).isEqualTo("retry_b");
    assertThat(database.accepts(spike.read(path))).isTrue();
    assertThat(database.accepts(held)).isTrue();
  }

  @Test
  void ruleCannotReachAnotherSecretsUser() throws Exception {
    Values other = spike.read(create("other", "other"));
    String own = create("own", "own");
    spike.put(own, Map.of("username", "other", "password", "x"));
    assertThat(spike.rotate(own, false).error()).contains("must be one of the users");

    assertThatThrownBy(() -> spike.setRule(own, "other", 0)).hasMessageContaining("previous credential still works");
    spike.admin.rotations().set(new SetRotationRequest(own, null, true));
    spike.setRule(own, "other", 0);
    assertThat(spike.rotate(own, false).error()).contains("no target 'other' that lists this secret");
    assertThat(database.accepts(other)).isTrue();
  }

  @Test
  void pendingValueFromAnotherWriterIsIgnored() throws Exception {
    String path = create("forged", "forged");
    Rotation requested = spike.admin.rotations().rotate(path, false);
    assertThatThrownBy(() -> spike.crashingAfter(Step.STARTED).rotate(requested))
        .isInstanceOf(RotatorFixture.Crash.class);
    new PendingValues(spike.admin, RotatorFixture.ID).store(spike.status(path),
        new Values(Map.of("username", "forged", "password", "chosen")), Values.NONE, 1);

    spike.resume(path);

    assertThat(spike.read(path).get("password")).hasSize(32);
    assertThat(spike.admin.readMetadata(PendingValues.pathOf(path)).currentVersion()).isZero();
  }

  @Test
  void administratorsOwnPasswordSurvivesCrash() throws Exception {
    String path = create("root", "root");
    define("root", path, path, "root");
    Rotation requested = spike.admin.rotations().rotate(path, false);
    assertThatThrownBy(() -> spike.crashingAfter(Step.APPLIED).rotate(requested))
        .isInstanceOf(RotatorFixture.Crash.class);
    assertThat(database.accepts(spike.read(path))).isFalse();

    spike.resume(path);

    assertThat(database.accepts(spike.read(path))).isTrue();
  }

  @Test
  void writeDuringRotationIsKept() throws Exception {
    String path = create("raced", "raced");
    Rotation requested = spike.admin.rotations().rotate(path, false);
    assertThatThrownBy(() -> spike.rotator(step -> {
      if (step == Step.TESTED) {
        spike.put(path, Map.of("username", "raced", "password", "first-raced", "host", "new"));
      }
    }).rotate(requested)).isInstanceOf(SpikeException.class);

    spike.resume(path);

    assertThat(spike.read(path).get("host")).isEqualTo("new");
    assertThat(database.accepts(spike.read(path))).isTrue();
  }

  /** Runs the controller as a process, on the packaged runtime's modules, and the CLI. */
  @Test
  void rotateByExposureRevokesWhatARoutineRotationKept(@TempDir Path home) throws Exception {
    String path = create("leak", "leak_a", "leak_b");
    String manual = "tenants/leak/manual";
    String leaver = "spiffe://spike.ist/workload/leaver";
    spike.put(manual, Map.of("key", "manual-1", "token", "shared-token-1"));
    String bystander = create("bystander", "bystander");
    spike.cli("secret", "patch", bystander, "token=shared-token-1").orFail();
    Values unexposed = spike.read(bystander);
    spike.cli("secret", "metadata", "put", path, "--non-secret-key", "username").orFail();
    spike.allow("leaver", leaver, "^tenants/leak/.*$", "read");
    SpikeClient reader = spike.clientOf(leaver);
    List.of(path, manual).forEach(each -> reader.readJson(each, 0).close());
    Values leaked = spike.read(path);

    ProcessBuilder command = Spike.command("dev", "as", "--data-dir", spike.cluster.directory().toString(),
        RotatorFixture.ID, "--", Spike.root().resolve("spike").toString(), "rotator", "--targets",
        spike.targets.toString(), "--revoke-delay", "1ms", "--log-level", "DEBUG");
    command.command().add(command.command().indexOf("--") + 1,
        "SPIKE_JVM_OPTIONS=--limit-modules=" + packagedModules());
    command.command().add(command.command().indexOf("--") + 1, "env");
    Path log = home.resolve("rotator.log");
    Process controller = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      spike.cli("secret", "rotate", path).orFail();
      assertThat(database.accepts(leaked)).isTrue();
      assertThat(spike.cli("secret", "rotation", "get", path).orFail().out())
          .contains("Held by:       " + leaver);
      assertThat(spike.cli("secret", "rotate", path).err()).contains("Nothing was rotated", leaver);
      spike.admin.deletePolicy("leaver", OptionalLong.empty());
      assertThat(spike.cli("audit", "rotation-debt").out()).contains(path);

      Spike.Result rotated = spike.cli("audit", "rotation-debt", "--rotate", "--yes");

      assertThat(rotated.err()).contains("rotated " + path, "did not rotate " + manual + ": ", "no rotation rule");
      assertThat(rotated.out()).contains(manual).doesNotContain(path);
      assertThat(rotated.status()).as(rotated.out()).isEqualTo(10);
      assertThat(rotated.out()).contains(bystander);
      assertThat(database.accepts(unexposed)).isTrue();
      assertThat(database.accepts(leaked)).isFalse();
      assertThat(database.accepts(spike.read(path))).isTrue();
      assertThat(Files.readString(log)).doesNotContain(spike.read(path).get("password"), TestDatabase.ADMIN_PASSWORD);
    } finally {
      controller.descendants().forEach(ProcessHandle::destroyForcibly);
      controller.waitFor();
    }
  }

  private static String packagedModules() throws IOException {
    return Files.readAllLines(Spike.root().resolve("deploy/package.sh")).stream()
        .filter(line -> line.startsWith("modules=")).findFirst().orElseThrow().substring("modules=".length());
  }

  @Test
  void scheduledRotationWaitsForHolders() throws Exception {
    String path = create("held", "held_a", "held_b");
    String app = "spiffe://spike.ist/workload/holder";
    spike.allow("holder", app, "^" + path + "$", "read");
    SpikeClient holder = spike.clientOf(app);
    holder.readJson(path, 0).close();
    holder.changes().keepOffline(Map.of(path, Objects.requireNonNull(holder.position())), Duration.ofDays(1));
    spike.rotate(path, false);
    spike.setRule(path, "held", 60);
    Awaitility.await().untilAsserted(() -> assertThat(spike.admin.rotations().holders(path).holders()).singleElement()
        .satisfies(each -> assertThat(each.keptUntil()).isInTheFuture()));
    Rotation rotation = spike.status(path);
    Instant due = Objects.requireNonNull(rotation.dueAt());

    assertThat(spike.reconciler(InstantSource.fixed(due)).waitForHolders(rotation)).isPositive();
    assertThat(spike.reconciler(InstantSource.fixed(due.plusSeconds(3600))).waitForHolders(rotation)).isZero();
    holder.readJson(path, 0).close();
    Awaitility.await().until(() -> spike.reconciler(InstantSource.fixed(due)).waitForHolders(rotation).isZero());
  }

  @Test
  void programCreatesAppliesTestsAndRevokes(@TempDir Path home) throws Exception {
    String path = "tenants/program/api";
    Path script = Files.writeString(home.resolve("rotate.sh"), """
        cd "$(dirname "$0")"
        cat > "$1.json"
        [ "$1" != create ] || echo '{"password": "issued"}'
        [ "$1" != test ] || [ -f healthy ]
        """);
    spike.defineTarget("api", "{kind: program, command: [/bin/sh, '" + script + "'], secrets: [" + path + "]}");
    spike.put(path, Map.of("password", "first"));
    spike.setRule(path, "api", 0);

    assertThat(spike.rotate(path, false).error()).startsWith("the program's 'test' step exited with 1");
    assertThat(spike.read(path).get("password")).isEqualTo("first");
    Files.delete(home.resolve("create.json"));
    Files.createFile(home.resolve("healthy"));
    assertThat(spike.rotate(path, false).failures()).isZero();

    assertThat(spike.read(path).get("password")).isEqualTo("issued");
    assertThat(home.resolve("create.json")).doesNotExist();
    assertThat(home.resolve("revoke.json")).content()
        .contains("\"old\":{\"password\":\"first\"},\"new\":{\"password\":\"issued\"}");
    spike.admin.rotations().set(new SetRotationRequest(path, null, false));
  }

  @Test
  void generatedValueKeepsOtherKeysAndTypes() throws Exception {
    String path = "tenants/generated/session";
    spike.admin.writeJson(new WriteJsonRequest(path, "{\"password\":\"a\",\"port\":1.10}".getBytes(UTF_8), false,
        OptionalLong.empty()));
    spike.setRule(path, "", 0);

    assertThat(spike.rotate(path, false).state()).isEqualTo(Rotation.State.OK);

    try (ReadJsonResponse secret = spike.admin.readJson(path, 0)) {
      assertThat(secret.data()).asString(UTF_8).matches("\\{\"password\":\"\\w{32}\",\"port\":1.10}");
    }
  }

  @Test
  void applyKeepsRotatedKeysAndMoveIsRefused(@TempDir Path home) throws Exception {
    String path = "tenants/applied/session";
    String file = home.resolve("secrets.yaml").toString();
    spike.put(path, Map.of("password", "first", "host", "old"));
    spike.cli("export", "tenants/applied", "--format", "yaml", "-o", file).orFail();
    Files.writeString(Path.of(file), Files.readString(Path.of(file)).replace(": old", ": new"));
    spike.setRule(path, "", 0);
    spike.rotate(path, false);
    Values rotated = spike.read(path);

    assertThat(spike.cli("apply", "-f", file).orFail().err()).contains("its rotation rule manages");

    assertThat(spike.read(path)).isEqualTo(rotated.with(Map.of("host", "new")));
    assertThat(spike.cli("secret", "move", path, path + "2").err()).contains("has a rotation rule");
  }

  @Test
  void alertsUseExistingMetrics() throws IOException {
    String metrics = new String(new RotatorMetrics(Instant::now).scrape(), UTF_8);
    assertThat(Pattern.compile("spike_rotator_\\w+")
        .matcher(Files.readString(Spike.root().resolve("deploy/monitoring/alerts.yml"))).results()).isNotEmpty()
        .allMatch(name -> metrics.contains(name.group()));
  }
}
