package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.spike.api.ReadJsonResponse;
import io.spike.api.Rotation;
import io.spike.api.RotationVerification;
import io.spike.api.SecretDetails;
import io.spike.client.SpikeClient;
import io.spike.identity.dev.HeldPorts;
import io.spike.rotator.Rotator.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mixes rotations with everything that can happen to a secret, and compares the status with what PostgreSQL accepts. */
@Tag("clients")
@Tag("nightly")
@SuppressWarnings("NullAway.Init")
class RotationOracleIT {
  private static final String DB = "tenants/shop/db";
  private static final String ENV = "tenants/shop/env";
  private static final String READER = "spiffe://spike.ist/workload/reader";
  private static final String ROLE = "spiffe://spike.ist/spike/pilot/role/";

  private enum Action {
    ROTATE, REVOKE, CRASH, KILL, WRONG_PASSWORD, CHANGE_BY_HAND, EDIT_OTHER_KEY, EDIT_URL, ROLL_BACK, DELETE_NEWEST, DELETE_ALL, DESTROY_OLDER, DELETE_URL, RESTORE_TENANT, RESTORE_BACKUP
  }

  @TempDir
  private Path home;
  @TempDir
  private Path databaseHome;
  private final HeldPorts ports = new HeldPorts();
  private final NavigableMap<Long, Values> published = new TreeMap<>();
  /** Published after a backup that was then restored. */
  private final List<Values> discarded = new ArrayList<>();
  private final List<Action> history = new ArrayList<>();
  private TestDatabase database;
  private RotatorFixture spike;
  private SpikeClient reader;
  private Random random;
  private int timesOk;

  @AfterEach
  void stop() throws Exception {
    try (ports; TestDatabase _ = database; RotatorFixture _ = spike) {
      // Closes whatever has started.
    }
  }

  @Test
  void statusAgreesWithDatabase() throws Exception {
    run(1, 2);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5})
  void moreSeedsAgree(long seed) throws Exception {
    run(seed, 6);
  }

  private void run(long seed, int rounds) throws Exception {
    random = new Random(seed);
    start(seed % 2 == 0 ? "shop_a" : "shop_a, shop_b");
    List<Action> actions = new ArrayList<>(List.of(Action.values()));
    for (int round = 1; round < rounds; round++) {
      actions.addAll(EnumSet.complementOf(EnumSet.of(Action.KILL, Action.RESTORE_BACKUP)));
      actions.addAll(List.of(Action.ROTATE, Action.CRASH));
    }
    Collections.shuffle(actions, random);
    for (Action action : actions) {
      history.add(action);
      undeleteAll();
      perform(action);
      readCurrent();
      if (random.nextInt(3) > 0) {
        settleAndCompare();
      }
    }
    undeleteAll();
    spike.admin.rotations().rotate(DB, true);
    Rotation last = settleAndCompare();
    assertThat(last.state()).as("%s", last).isEqualTo(Rotation.State.OK);
    assertThat(published.headMap(last.version()).values()).noneMatch(database::accepts);
    assertThat(discarded).noneMatch(database::accepts);
    assertThat(spike.exposedTo(READER)).filteredOn(use -> use.startsWith(DB)).containsOnly(DB + "@" + last.version());
    assertThat(timesOk).isGreaterThan(rounds);
  }

  private void start(String users) throws Exception {
    database = TestDatabase.postgreSql(databaseHome, ports.next());
    database.execute("""
        create role shop; grant create on schema public to shop;
        create user shop_a in role shop password 'first&=%'; alter role shop_a set role shop;
        create user shop_b in role shop; alter role shop_b set role shop""");
    spike = new RotatorFixture(home);
    spike.put("tenants/ops/admin", Map.of("username", "admin", "password", TestDatabase.ADMIN_PASSWORD));
    spike.defineTarget("shop", "{kind: postgresql, url: '%s', admin: tenants/ops/admin, secrets: {%s: [%s]}}"
        .formatted(database.url, DB, users));
    spike.put(DB, Map.of("username", "shop_a", "password", "first&=%"));
    spike.put(ENV, Map.of("LOG", "info"));
    spike.cli("secret", "metadata", "put", DB, "--non-secret-key", "username", "--non-secret-key", "note").orFail();
    spike.cli("secret", "rotation", "set", DB, "--target", "shop", "--derive",
        ENV + "#URL=" + database.url + "?user={{username|url}}&password={{password|url}}").orFail();
    spike.allow("reader", READER, "^" + DB + "$", "read");
    reader = spike.clientOf(READER);
    spike.settle(DB);
    readCurrent();
    runAsApplication("create table orders (id int)");
  }

  private void runAsApplication(String sql) throws SQLException {
    try (Connection application = DriverManager.getConnection(spike.read(ENV).get("URL"))) {
      Database.execute(application, sql);
    }
  }

  private void perform(Action action) throws Exception {
    String text = "by hand/" + history.size();
    switch (action) {
      case ROTATE, REVOKE -> spike.rotate(DB, action == Action.REVOKE);
      case CRASH -> crash();
      case KILL -> kill();
      case WRONG_PASSWORD -> spike.patch(DB, Map.of("password", text));
      case CHANGE_BY_HAND -> {
        database.execute("alter user " + spike.read(DB).get("username") + " password '" + text + "'");
        spike.patch(DB, Map.of("password", text));
      }
      case EDIT_OTHER_KEY -> spike.patch(DB, Map.of("note", text));
      case EDIT_URL -> spike.patch(ENV, Map.of("URL", text));
      case ROLL_BACK -> spike.put(DB, pick(published.descendingMap().values().stream().limit(5).toList()).byKey());
      case DELETE_NEWEST -> spike.admin.delete(DB, versions(DB, SecretDetails.State.LIVE).subList(0, 1));
      case DELETE_ALL -> spike.admin.delete(DB, versions(DB, SecretDetails.State.LIVE));
      case DELETE_URL -> spike.admin.delete(ENV, versions(ENV, SecretDetails.State.LIVE));
      case DESTROY_OLDER -> versions(DB, SecretDetails.State.LIVE).stream().skip(1).limit(2)
          .forEach(version -> spike.admin.destroy(DB, List.of(version)));
      case RESTORE_TENANT -> {
        String position = String.valueOf(spike.admin.position());
        spike.rotate(DB, random.nextBoolean());
        readCurrent();
        spike.cli("tenant", "restore", "shop", "--as-of", position, "--yes").orFail();
      }
      case RESTORE_BACKUP -> restoreBackup();
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private List<Long> versions(String path, SecretDetails.State state) {
    return spike.admin.details(path).versions().stream().filter(each -> each.state() == state)
        .map(SecretDetails.Version::number).toList();
  }

  private void undeleteAll() {
    for (String path : List.of(DB, ENV)) {
      if (spike.admin.readMetadata(path).currentVersion() == 0) {
        spike.admin.undelete(path, versions(path, SecretDetails.State.DELETED));
      }
    }
  }

  private void crash() throws Exception {
    Rotation requested = spike.admin.rotations().rotate(DB, random.nextBoolean());
    try {
      spike.crashingAfter(pick(List.of(Step.values()))).rotate(requested);
    } catch (RotatorFixture.Crash | RotationException.BusyException _) {
      // The next controller resumes.
    }
  }

  /** With two users, the process dies between the publication and the revocation at the latest. */
  private void kill() throws Exception {
    settleAndCompare();
    spike.admin.rotations().rotate(DB, true);
    String step = DB + ": " + pick(List.of(Step.STARTED, Step.APPLIED, Step.PUBLISHED));
    Process controller = spike.startController("--log-level", "DEBUG");
    Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(2))
        .until(() -> Files.readString(spike.controllerLog()).contains(step));
    controller.descendants().forEach(ProcessHandle::destroyForcibly);
    controller.waitFor();
  }

  private void restoreBackup() throws Exception {
    Path shards = home.resolve("shards");
    String backup = home.resolve("spike.backup").toString();
    long newest = spike.admin.details(DB).versions().getFirst().number();
    spike.exportShards(shards);
    spike.cli("operator", "backup", "save", backup).orFail();
    spike.admin.rotations().rotate(DB, false);
    settleAndCompare();
    discarded.addAll(published.tailMap(newest, false).values());
    published.tailMap(newest, false).clear();
    String targets = Files.readString(spike.targets);
    spike.close();

    spike = new RotatorFixture(Files.createDirectory(home.resolve("restored")), "--empty");
    spike.writeTargets(targets);
    spike.cluster.spikeAs(ROLE + "restore", "operator", "backup", "restore", backup).orFail();
    spike.submitShard(shards).orFail();
    reader = spike.clientOf(READER);
    assertThat(settleAndCompare().waiting()).isTrue();
    spike.admin.rotations().resume(DB);
    settleAndCompare();
  }

  private void readCurrent() {
    if (spike.admin.readMetadata(DB).currentVersion() != 0) {
      try (ReadJsonResponse secret = reader.readJson(DB, 0)) {
        published.put(secret.version(), Values.of(secret));
      }
    }
  }

  private Rotation settleAndCompare() {
    Rotation status = spike.settle(DB);
    readCurrent();
    String context = "after " + history + ": " + status;
    if (status.state() == Rotation.State.OK) {
      timesOk++;
      assertThatCode(() -> runAsApplication("select * from orders")).as(context).doesNotThrowAnyException();
    }
    RotationVerification found = Objects.requireNonNull(status.verification());
    Set<String> reported = published.entrySet().stream()
        .filter(each -> each.getKey() > found.examinedVersion()
            || found.credentials().stream()
                .anyMatch(credential -> credential.mayLogIn() && credential.covers(each.getKey())))
        .map(each -> each.getValue().get("password")).collect(Collectors.toSet());
    Map<String, Boolean> accepted = new HashMap<>();
    published.forEach((version, values) -> {
      if (accepted.computeIfAbsent(values.get("password"), _ -> database.accepts(values))) {
        assertThat(reported).as(context).contains(values.get("password"));
        Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30))
            .untilAsserted(() -> assertThat(spike.exposedTo(READER)).as(context).contains(DB + "@" + version));
      }
    });
    assertThat(found.restored() || discarded.stream().noneMatch(database::accepts)).as(context).isTrue();
    return status;
  }
}
