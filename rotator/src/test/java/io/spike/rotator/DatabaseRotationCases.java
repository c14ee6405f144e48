package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Rotation;
import io.spike.identity.dev.HeldPorts;
import io.spike.rotator.Rotator.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every kind of database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class DatabaseRotationCases {

  static final String ADMIN = "tenants/ops/admin";

  RotatorFixture spike;
  TestDatabase database;

  private final HeldPorts ports = new HeldPorts();

  abstract TestDatabase startDatabase(Path home, int port) throws Exception;

  @BeforeAll
  void start(@TempDir Path databaseHome, @TempDir Path home) throws Exception {
    database = startDatabase(databaseHome, ports.next());
    spike = new RotatorFixture(home);
    spike.put(ADMIN, Map.of("username", "admin", "password", TestDatabase.ADMIN_PASSWORD));
  }

  @AfterAll
  void stop() throws Exception {
    try (ports; TestDatabase _ = database; RotatorFixture _ = spike) {
      // Closes whatever has started.
    }
  }

  /** Creates the users, a target and a secret in a tenant of that name, and returns the secret's path. */
  String create(String name, String... users) throws Exception {
    String path = "tenants/" + name + "/db";
    for (String user : users) {
      database.createUser(user, "first-" + name);
    }
    define(name, ADMIN, path, users);
    spike.put(path, Map.of("username", users[0], "password", "first-" + name));
    spike.setRule(path, name, 0);
    return path;
  }

  void define(String name, String admin, String path, String... users) throws IOException {
    spike.defineTarget(name, "{kind: %s, url: '%s', admin: %s, secrets: {%s: [%s]}}".formatted(database.kind,
        database.url, admin, path,
        Stream.of(users).map(user -> "'" + user.replace("'", "''") + "'").collect(Collectors.joining(","))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void crashAtAnyStepLosesNoCredential(int users) throws Exception {
    String path = users == 1 ? create("single", "single") : create("pair", "pair_a", "pair_b");
    for (Step step : Step.values()) {
      if (step == Step.REVOKED && users == 1) {
        continue;
      }
      Values before = spike.read(path);
      long version = spike.admin.readMetadata(path).currentVersion();
      Rotation requested = spike.admin.rotations().rotate(path, true);

      Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(() -> assertThatThrownBy(
          () -> spike.crashingAfter(step).rotate(requested)).isInstanceOf(RotatorFixture.Crash.class));
      if (users == 2) {
        assertThat(database.accepts(spike.read(path))).as("after %s", step).isTrue();
      }
      spike.resume(path);

      assertThat(spike.status(path).version()).as("after %s", step).isEqualTo(version + 1);
      assertThat(database.accepts(spike.read(path))).as("after %s", step).isTrue();
      assertThat(database.accepts(before)).as("after %s", step).isFalse();
      assertThat(database.log()).doesNotContain(spike.read(path).get("password"));
    }
  }

  @Test
  void userNamesStayData() throws Exception {
    database.createUser("victim", "victim-password");
    String path = create("hostile", "a\" password 'x'; -- \\", "victim'#\\' \"");

    for (int round = 0; round < 2; round++) {
      assertThat(spike.rotate(path, true).error()).isEmpty();
      assertThat(database.accepts(spike.read(path))).isTrue();
    }
    assertThat(database.accepts(new Values(Map.of("username", "victim", "password", "victim-password")))).isTrue();
  }

  @Test
  void secondControllerIsExcluded() throws Exception {
    String path = create("locked", "locked");
    Rotation requested = spike.admin.rotations().rotate(path, false);

    spike.rotator(_ -> assertThatThrownBy(() -> spike.rotator(_ -> {}).rotate(spike.status(path)))
        .isInstanceOf(RotationException.BusyException.class)).rotate(requested);

    assertThat(spike.status(path).version()).isEqualTo(2);
  }
}
