package io.spike.rotator;

import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One cluster and one database server for all tests of a class. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class DatabaseFixture {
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

  /** The output of {@code spike rotator check} for one target. */
  String check(String name) throws Exception {
    List<String> lines = new ArrayList<>();
    new CheckCommand(spike.controller, new CheckReport(lines::add)).check(name,
        Objects.requireNonNull(TargetsFile.read(spike.targets).get(name)));
    return String.join("\n", lines);
  }

  int nextPort() throws IOException {
    return ports.next();
  }
}
