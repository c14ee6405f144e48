package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.dev.HeldPorts;
import io.spike.rotator.DatabaseAdmin.Reset;
import io.spike.rotator.Login.Outcome;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every kind of database, set up as the manual describes, with TLS required. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class DatabaseAdminCases {

  static final String OLD = "Old-password-1";
  static final String NEW = "New-password-2";
  static final String PATH = "tenants/acme/db";
  static final String ADMIN = "tenants/acme/db-admin";

  final HeldPorts ports = new HeldPorts();
  TestDatabase database;
  Path home;

  abstract TestDatabase startDatabase(int port) throws Exception;

  /** The heading of its recipe in the manual. */
  abstract String heading();

  abstract String restoreOwnPasswordSql();

  abstract String disableSql(String user);

  abstract String takeLockSql(long key);

  /** Leaves the administrator able to change passwords, and nothing else. */
  abstract void reducePrivileges(String name) throws SQLException;

  /** The route of applications. */
  String applicationUrl() {
    return database.url;
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    home = directory;
    database = startDatabase(ports.next());
  }

  @AfterAll
  void stop() throws Exception {
    try (ports; TestDatabase _ = database) {
      // Closes whatever has started.
    }
  }

  /** Creates NAME_a, NAME_b and NAME_admin. */
  void runRecipe(String name) throws Exception {
    execute(recipe(heading(), name));
  }

  static String[] recipe(String heading, String name) throws Exception {
    String manual = Files.readString(Spike.root().resolve("docs/guides/rotation-databases.md"));
    String recipe = manual.substring(manual.indexOf("### " + heading)).split("```(sql\n)?", -1)[1];
    return recipe.replace("shop", name).replace("rotator", name + "_admin").replace("...", OLD).lines()
        .toArray(String[]::new);
  }

  void execute(String... statements) throws SQLException {
    for (String statement : statements) {
      database.execute(statement);
    }
  }

  private String yaml(String name, String url, String fields) {
    return "{kind: %s, url: '%s', admin: %s, secrets: {%s: [%s_a, %s_b]}, %s}".formatted(database.kind, url, ADMIN,
        PATH, name, name, fields);
  }

  TargetConfig.OfDatabase target(String name, String url, String fields) throws Exception {
    Path file = Files.writeString(home.resolve("targets.yaml"), "targets: {db: " + yaml(name, url, fields) + "}");
    return (TargetConfig.OfDatabase) Objects.requireNonNull(TargetsFile.read(file).get("db"));
  }

  static Values credential(String user, String password) {
    return new Values(Map.of("username", user, "password", password));
  }

  DatabaseAdmin open(String name) throws Exception {
    return open(name, database.url, "");
  }

  /** Retries while the previous session's lock is being released. */
  DatabaseAdmin open(String name, String url, String fields) throws Exception {
    TargetConfig.OfDatabase target = target(name, url, fields);
    return Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30))
        .ignoreException(RotationException.BusyException.class)
        .until(() -> DatabaseAdmin.open(target, PATH, List.of(credential(name + "_admin", OLD))), Objects::nonNull);
  }

  Connection connect(String user, String password) throws SQLException {
    return database.database.connect(database.url, user, password);
  }

  DatabaseLogins logins(String url, String fields) throws Exception {
    return new DatabaseLogins(target("any", url, fields));
  }

  String plainUrl() {
    return database.url.substring(0, database.url.indexOf('?'));
  }

  List<String> check(String name, int exitCode) throws Exception {
    List<String> lines = new ArrayList<>();
    CheckReport report = new CheckReport(lines::add);
    new DatabaseCheck(target(name, database.url, ""), report, new HashMap<>(), Map.of()).run(
        credential(name + "_admin", OLD),
        Map.of(PATH, 32L));
    assertThat(report.finish()).as(String.join("\n", lines)).isEqualTo(exitCode);
    return lines;
  }

  /** Runs the SQL that the check prints, which must leave no problem. */
  void repair(String name) throws Exception {
    execute(check(name, 10).stream().filter(line -> !line.startsWith("--")).toArray(String[]::new));
    check(name, 0);
  }

  /** After the repair, the second user can run the query. */
  void assertSwitchNeedsRepair(String name, String cause, String query) throws Exception {
    try (DatabaseAdmin admin = open(name)) {
      assertThatThrownBy(() -> admin.requireSameAccess(name + "_a", name + "_b")).hasMessageContainingAll(cause,
          "spike rotator check");
      repair(name);
      admin.requireSameAccess(name + "_a", name + "_b");
      admin.setPassword(name + "_b", OLD);
    }
    for (String user : List.of(name + "_a", name + "_b")) {
      try (Connection application = connect(user, OLD)) {
        Database.execute(application, query);
      }
    }
  }

  @Test
  void onlyWrongPasswordIsRejected() throws Exception {
    runRecipe("login");
    DatabaseLogins logins = logins(database.url, "");
    assertThat(logins.tryPublished("login_a", OLD)).isEqualTo(new Login(Outcome.ACCEPTED, ""));
    assertThat(logins.tryPublished("login_a", NEW).outcome()).isEqualTo(Outcome.REJECTED);
    assertThat(logins.tryPublished("login_a", "").outcome()).isEqualTo(Outcome.REJECTED);

    DatabaseLogins untrusted = logins(database.url, "testUrl: '" + withSystemTrust(database.url) + "'");
    assertThat(untrusted.tryPublished("login_a", OLD).error()).startsWith("through testUrl");
    assertThat(untrusted.tryReplaced("login_a", OLD).outcome()).isEqualTo(Outcome.ACCEPTED);
    assertThat(untrusted.tryReplaced("login_a", NEW).outcome()).isEqualTo(Outcome.UNREACHABLE);
    assertThat(logins(database.url.replace("verify-full", "disable"), "").tryReplaced("login_a", OLD).outcome())
        .isNotEqualTo(Outcome.REJECTED);

    execute(disableSql("login_a"));
    assertThat(logins.tryReplaced("login_a", OLD).outcome()).isEqualTo(Outcome.UNREACHABLE);
  }

  @Test
  void routineResetOnlyCountsConnections() throws Exception {
    runRecipe("routine");
    try (DatabaseAdmin admin = open("routine")) {
      try (Connection application = connect("routine_a", OLD)) {
        assertThat(admin.reset("routine_a", NEW, false)).isEqualTo(new Reset(false, List.of()));
        assertThat(application.isValid(0)).isTrue();
      }
      assertThat(admin.reset("routine_b", admin.newPassword(16), false)).isEqualTo(new Reset(true, List.of()));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leaverCannotRestoreHerPassword(boolean holdsTransaction) throws Exception {
    String name = "leaver" + holdsTransaction;
    runRecipe(name);
    AtomicBoolean isOver = new AtomicBoolean();
    CountDownLatch hasRestored = new CountDownLatch(1);
    try (DatabaseAdmin admin = open(name);
        Connection idle = connect(name + "_a", OLD);
        ExecutorService leaver = Executors.newCachedThreadPool()) {
      for (int i = 0; i < 4; i++) {
        leaver.execute(() -> {
          while (!isOver.get()) {
            try (Connection session = connect(name + "_a", OLD)) {
              session.setAutoCommit(!holdsTransaction);
              while (!isOver.get()) {
                Database.execute(session, restoreOwnPasswordSql());
                hasRestored.countDown();
              }
            } catch (SQLException _) {
              // She reconnects.
            }
          }
        });
      }
      try {
        assertThat(hasRestored.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(admin.reset(name + "_a", NEW, true)).isEqualTo(new Reset(true, List.of()));
        assertThatThrownBy(() -> Database.execute(idle, "select 1")).isInstanceOf(SQLException.class);
      } finally {
        isOver.set(true);
      }
    }
    assertThat(database.accepts(credential(name + "_a", OLD))).isFalse();
    assertThat(database.accepts(credential(name + "_a", NEW))).isTrue();
  }

  @Test
  void leaverCannotHoldTheLock() throws Exception {
    runRecipe("holder");
    try (Connection leaver = connect("holder_a", OLD)) {
      Database.execute(leaver, takeLockSql(DatabaseAdmin.lockKey(PATH)));
      open("holder").close();
    }
  }

  @Test
  void onlySuspendedUserIsEnabledAgain() throws Exception {
    runRecipe("crash");
    try (Connection session = connect("crash_admin", OLD)) {
      AdminSql server = database.database.adminSql(session, target("crash", database.url, "").directRoute());
      LoginState before = new LoginState(true, 70);
      server.setLoginState("crash_a", before.suspend());
      execute(disableSql("crash_b"));
      assertThat(String.join("\n", check("crash", 10))).contains("revocation has disabled crash_a",
          "crash_b is disabled");

      try (DatabaseAdmin admin = open("crash")) {
        assertThat(admin.reset("crash_b", NEW, true).isComplete()).isTrue();
      }

      assertThat(server.loginState("crash_a")).contains(before);
      connect("crash_a", OLD).close();
      assertThat(logins(database.url, "").tryPublished("crash_b", NEW).outcome()).isEqualTo(Outcome.UNREACHABLE);
    }
  }

  @Test
  void administratorRevokesItself() throws Exception {
    runRecipe("own");
    try (DatabaseAdmin admin = open("own"); Connection leaver = connect("own_admin", OLD)) {
      assertThat(admin.reset("own_admin", NEW, true)).isEqualTo(new Reset(true, List.of()));
      assertThat(leaver.isValid(0)).isFalse();
    }
    connect("own_admin", NEW).close();
  }

  @Test
  void missingPrivilegeIsWarning() throws Exception {
    runRecipe("weak");
    reducePrivileges("weak");
    try (Connection leaver = connect("weak_a", OLD)) {
      try (DatabaseAdmin admin = open("weak")) {
        admin.requireSameAccess("weak_a", "weak_b");
        Reset reset = admin.reset("weak_a", NEW, true);
        assertThat(reset.isComplete()).isFalse();
        assertThat(reset.warnings()).isNotEmpty().allMatch(warning -> warning.contains("GRANT "));
      }
      connect("weak_a", NEW).close();

      repair("weak");

      try (DatabaseAdmin admin = open("weak")) {
        assertThat(admin.reset("weak_a", NEW, true)).isEqualTo(new Reset(true, List.of()));
      }
      assertThat(leaver.isValid(0)).isFalse();
    }
  }

  @Test
  void checkFindsSharedUserUnderAnotherHostName() throws Exception {
    runRecipe("twice");
    List<String> lines = new ArrayList<>();
    Map<List<String>, String> pathByUser = new HashMap<>();
    for (String host : List.of("127.0.0.1", "localhost")) {
      TargetConfig.OfDatabase target = new TargetConfig.OfDatabase(database.database,
          plainUrl().replace("127.0.0.1", host), "",
          DatabaseUrl.Cleartext.ON_LOOPBACK, false, ADMIN, Map.of("db/" + host, List.of("twice_a")));
      new DatabaseCheck(target, new CheckReport(lines::add), pathByUser, Map.of()).run(credential("twice_admin", OLD),
          Map.of());
    }
    assertThat(String.join("\n", lines)).containsOnlyOnce("has the same user twice_a");
  }

  @Test
  void checkReportsUnverifiedTlsAndMissingUser() throws Exception {
    runRecipe("typo");
    List<String> lines = new ArrayList<>();
    new DatabaseCheck(target("tpyo", plainUrl(), "allowCleartext: false"), new CheckReport(lines::add), new HashMap<>(),
        Map.of())
        .run(credential("typo_admin", OLD), Map.of());
    assertThat(String.join("\n", lines)).contains("PROBLEM: url does not require TLS", "tpyo_a does not exist");
  }

  private static String withSystemTrust(String url) {
    return url.substring(0, url.indexOf('&'));
  }

  /** One URL trusts the system's CAs, and the other a named file. */
  @Test
  void packagedRuntimeChecksAndRotates(@TempDir Path work) throws Exception {
    runRecipe("packaged");
    Path launcher = PackagedRuntime.assemble(work.resolve("image"));
    try (RotatorFixture spike = new RotatorFixture(work);
        Connection leaver = database.database.connect(applicationUrl(), "packaged_a", OLD)) {
      spike.defineTarget("db", yaml("packaged", withSystemTrust(database.url),
          "allowCleartext: false, testUrl: '" + applicationUrl() + "'"));
      spike.put(ADMIN, credential("packaged_admin", OLD).byKey());
      CheckReport withoutSecret = new CheckReport(_ -> {});
      new CheckCommand(spike.controller, withoutSecret).check("db", target("packaged", database.url, ""));
      assertThat(withoutSecret.finish()).isEqualTo(9);
      spike.put(PATH, credential("packaged_a", OLD).byKey());
      spike.setRule(PATH, "db", 0);
      List<String> rotator = List.of("dev", "as", "--data-dir", spike.cluster.directory().toString(), RotatorFixture.ID,
          "--",
          "env", "SSL_CERT_FILE=" + home.resolve(TestDatabase.CERTIFICATE), "SPIKE_ROTATOR_TARGETS=" + spike.targets,
          "SPIKE_ROTATOR_REVOKE_DELAY=1ms", launcher.toString(), "rotator");
      assertThat(Spike.run(Map.of(), Stream.concat(rotator.stream(), Stream.of("check", "db")).toArray(String[]::new))
          .orFail().out()).contains("have the same access", PATH + " logs in").doesNotContain(OLD);

      Process controller = Spike.command(rotator.toArray(String[]::new)).redirectErrorStream(true)
          .redirectOutput(work.resolve("rotator.log").toFile()).start();
      try {
        spike.cli("secret", "rotate", PATH, "--revoke").orFail();
      } finally {
        controller.descendants().forEach(ProcessHandle::destroyForcibly);
        controller.waitFor();
      }

      try (Connection application = database.database.connect(applicationUrl(), "packaged_b",
          spike.read(PATH).get("password"))) {
        Database.execute(application, "select 1");
      }
      assertThatThrownBy(() -> Database.execute(leaver, restoreOwnPasswordSql())).isInstanceOf(SQLException.class);
      assertThat(database.accepts(credential("packaged_a", OLD))).isFalse();
    }
  }
}
