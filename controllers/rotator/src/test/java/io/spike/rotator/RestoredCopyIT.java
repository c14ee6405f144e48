package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.PublishedCredential;
import io.spike.api.Rotation;
import io.spike.api.SetRotationRequest;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Restores a backup beside the running cluster, with the same backup target and the same PostgreSQL server. */
@Tag("clients")
@Tag("nightly")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class RestoredCopyIT {

  private static final String ROLE = "spiffe://spike.ist/spike/pilot/role/";
  private static final String FOLDER = "tenants/shop/";
  /** Database users, named for the state of their rule in the backup. */
  private static final List<String> USERS = List.of("scheduled", "requested", "running");
  private static final String GENERATED = FOLDER + "generated";

  private final HeldPorts ports = new HeldPorts();
  private TestDatabase database;
  private RotatorFixture production;
  private Path target;
  private Path shards;
  private String backup;
  private List<String> productionBackups;

  @BeforeAll
  void start(@TempDir Path databaseHome, @TempDir Path home) throws Exception {
    database = TestDatabase.postgreSql(databaseHome, ports.next());
    target = Files.createDirectory(home.resolve("backups"));
    production = new RotatorFixture(home, "--set", "SPIKE_NEXUS_BACKUP_TARGET=" + target);
    production.put(FOLDER + "admin", Map.of("username", "admin", "password", TestDatabase.ADMIN_PASSWORD));
    for (String user : USERS) {
      database.createUser(user, "first");
      production.defineTarget(user, "{kind: postgresql, url: '%s', admin: %sadmin, secrets: {%s: [%s]}}"
          .formatted(database.url, FOLDER, FOLDER + user, user));
      production.put(FOLDER + user, Map.of("username", user, "password", "first"));
      production.setRule(FOLDER + user, user, user.equals("scheduled") ? 3600 : 0);
    }
    production.settle(FOLDER + "scheduled");
    production.put(GENERATED, Map.of("password", "first"));
    production.setRule(GENERATED, "", 0);
    production.admin.rotations().rotate(GENERATED, false);
    production.admin.rotations().rotate(FOLDER + "requested", false);
    Rotation running = production.admin.rotations().rotate(FOLDER + "running", false);
    assertThatThrownBy(() -> production.crashingAfter(Rotator.Step.STORED).rotate(running))
        .isInstanceOf(RotatorFixture.Crash.class);

    shards = home.resolve("shards");
    backup = home.resolve("spike.backup").toString();
    production.exportShards(shards);
    production.cli("operator", "backup", "save", backup).orFail();
    production.resume(FOLDER + "running");
    await(() -> backupStatus(production).startsWith("verified"));
    productionBackups = files();
  }

  @BeforeEach
  void rotateInProduction() throws Exception {
    for (String user : USERS) {
      production.rotate(FOLDER + user, false);
    }
    assertProductionIsIntact();
  }

  @AfterAll
  void stop() throws Exception {
    try (ports; TestDatabase _ = database; RotatorFixture _ = production) {
      // Closes whatever has started.
    }
  }

  @Test
  void restoreLeavesProductionIntactUntilResumed(@TempDir Path home) throws Exception {
    try (RotatorFixture copy = startEmpty(home)) {
      copy.cluster.spikeAs(ROLE + "restore", "operator", "backup", "restore", backup).orFail();
      copy.submitShard(shards).orFail();
      // Setting a rule again, as a deployment pipeline would, is no decision to rotate.
      copy.setRule(FOLDER + "requested", "requested", 0);
      runController(copy);
      await(() -> files().stream().anyMatch(name -> name.endsWith(".proven") && !productionBackups.contains(name)));
      String firstBackup = backupStatus(copy);
      await(() -> !backupStatus(copy).equals(firstBackup));

      assertProductionIsIntact();
      assertThat(Objects.requireNonNull(copy.status(FOLDER + "scheduled").verification()).credentials())
          .as("the password that production has replaced").isNotEmpty()
          .noneMatch(each -> each.state() == PublishedCredential.State.WORKING);
      Spike.Result rules = copy.cli("secret", "rotation", "list", "--check");
      assertThat(rules.status()).isEqualTo(10);
      assertThat(rules.out().lines()).filteredOn(line -> line.matches("\\S+ +waiting .*rotation resume.*"))
          .hasSameSizeAs(USERS);
      assertThatThrownBy(() -> copy.rotator(_ -> {}).rotate(copy.status(FOLDER + "running")))
          .as("a controller that ignores the status").hasMessageContaining("not due");

      copy.cli("secret", "rotate", FOLDER + "requested").orFail();
      assertThat(database.accepts(copy.read(FOLDER + "requested"))).isTrue();
      assertThat(copy.cli("secret", "rotation", "resume").orFail().out().lines())
          .containsExactly("Resumed " + FOLDER + "running", "Resumed " + FOLDER + "scheduled");
      await(() -> copy.status(FOLDER + "running").version() > 0);
      assertThat(database.accepts(copy.read(FOLDER + "running"))).isTrue();
      assertThat(copy.status(FOLDER + "scheduled").nextAttempt()).isNotNull();
    }
  }

  @Test
  void rehearsalNeverTouchesProduction(@TempDir Path home) throws Exception {
    List<String> before = files();
    String statements = database.log();
    try (RotatorFixture copy = startEmpty(home)) {
      copy.cluster.spikeAs(ROLE + "restore", "operator", "backup", "restore", "--rehearsal", backup).orFail();
      copy.submitShard(shards).orFail();
      assertThat(copy.cli("secret", "rotate", FOLDER + "scheduled").err()).contains("rehearsal");
      copy.admin.rotations().set(new SetRotationRequest(FOLDER + "scheduled", null, true));
      copy.setRule(FOLDER + "scheduled", "scheduled", 3600);
      assertThat(copy.status(FOLDER + "scheduled").nextAttempt()).as("a new rule").isNull();
      runController(copy);
      await(() -> backupStatus(copy).contains("rehearsal"));

      assertThat(database.log().substring(statements.length())).doesNotContain("advisory");
      assertThat(files()).isEqualTo(before);
      assertProductionIsIntact();
      assertThat(copy.cli("status").orFail().out()).contains("REHEARSAL");

      String saved = home.resolve("rehearsal.backup").toString();
      assertThat(copy.cli("operator", "backup", "save", saved).orFail().out()).contains("Rehearsal  after position 1.");
      assertThat(copy.cli("operator", "backup", "restore", saved).err()).contains("add --rehearsal", "--to 1.");
    }
  }

  @Test
  void restoreIsNotReadyWithoutKeepers(@TempDir Path home) throws Exception {
    try (RotatorFixture copy = new RotatorFixture(home, "--empty")) {
      copy.cluster.stop("keeper-1");
      copy.cluster.spikeAs(ROLE + "restore", "operator", "backup", "restore", backup).orFail();

      Spike.Result submitted = copy.submitShard(shards);

      assertThat(submitted.out()).doesNotContain("ready to use");
      assertThat(submitted.status()).isEqualTo(6);
      copy.cluster.start("keeper-1");
      assertThat(copy.submitShard(shards).orFail().out()).contains("ready to use");
    }
  }

  private RotatorFixture startEmpty(Path home) throws Exception {
    return new RotatorFixture(home, "--empty", "--set", "SPIKE_NEXUS_BACKUP_TARGET=" + target, "--set",
        "SPIKE_NEXUS_BACKUP_INTERVAL=2s", "--set", "SPIKE_NEXUS_BACKUP_KEEP=1");
  }

  /** Returns once the controller's process works, and every rule has had its turn. */
  private void runController(RotatorFixture copy) throws Exception {
    Files.writeString(copy.targets, Files.readString(production.targets));
    copy.startController();
    await(() -> copy.status(GENERATED).version() > 0);
    for (String user : USERS) {
      copy.reconciler(InstantSource.system()).reconcile(FOLDER + user);
    }
  }

  private void assertProductionIsIntact() {
    SoftAssertions.assertSoftly(softly -> {
      softly.assertThat(USERS).as("logins").allMatch(user -> database.accepts(production.read(FOLDER + user)));
      softly.assertThat(files()).containsAll(productionBackups);
    });
  }

  private List<String> files() {
    return Stream.of(Objects.requireNonNull(target.toFile().list())).sorted().toList();
  }

  private static String backupStatus(RotatorFixture cluster) {
    return String.valueOf(cluster.admin.cluster().backup());
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(200)).until(condition);
  }
}
