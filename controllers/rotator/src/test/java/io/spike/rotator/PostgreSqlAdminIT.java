package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.rotator.DatabaseAdmin.Reset;
import io.spike.rotator.Login.Outcome;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ExternalServer;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PostgreSQL, with PgBouncer in front of it. */
@Tag("clients")
class PostgreSqlAdminIT extends DatabaseAdminCases {

  private @Nullable ExternalServer pooler;
  private int poolerPort;

  @Override
  TestDatabase startDatabase(int port) throws Exception {
    Prerequisites.requireCommand("PgBouncer", "pgbouncer", "--version");
    database = TestDatabase.strictPostgreSql(home, port);
    execute("revoke create on schema public from public");
    poolerPort = ports.next();
    Files.writeString(home.resolve("users.txt"), """
        "admin" "%1$s"
        "listed_a" "%2$s"
        "console_admin" "%2$s"
        "packaged_admin" "%2$s"
        """.formatted(TestDatabase.ADMIN_PASSWORD, OLD));
    Files.writeString(home.resolve("pgbouncer.ini"), """
        [databases]
        postgres = host=127.0.0.1 port=%d auth_user=admin
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        pool_mode = transaction
        auth_type = scram-sha-256
        auth_file = users.txt
        admin_users = console_admin, packaged_admin
        server_tls_sslmode = require
        client_tls_sslmode = require
        client_tls_cert_file = %s
        client_tls_key_file = %s
        %s
        """.formatted(port, poolerPort, TestDatabase.CERTIFICATE, TestDatabase.KEY,
        System.getProperty("user.name").equals("root") ? "user = nobody" : ""));
    pooler = ExternalServer.start(home, poolerPort, "pgbouncer", "pgbouncer.ini");
    return database;
  }

  @AfterAll
  void stopPooler() {
    if (pooler != null) {
      pooler.close();
    }
  }

  @Override
  String applicationUrl() {
    return database.url.replaceFirst(":\\d+/", ":" + poolerPort + "/");
  }

  @Override
  String heading() {
    return "PostgreSQL";
  }

  @Override
  String restoreOwnPasswordSql() {
    return "set role none; alter role session_user password '" + OLD + "'";
  }

  @Override
  String disableSql(String user) {
    return "alter role " + user + " nologin";
  }

  @Override
  String takeLockSql(long key) {
    return "select pg_advisory_lock(" + key + ")";
  }

  @Override
  void reducePrivileges(String name) throws SQLException {
    try (Connection session = connect(name + "_admin", OLD)) {
      execute("revoke " + (session.getMetaData().getDatabaseMajorVersion() < 16 ? "" : "inherit option for ")
          + "%1$s_a, %1$s_b from %1$s_admin".formatted(name));
    }
  }

  private void runAs(String user, String sql) throws SQLException {
    try (Connection session = connect(user, OLD)) {
      Database.execute(session, sql);
    }
  }

  private void createUsersWithoutActingRole(String name) throws Exception {
    runRecipe(name);
    execute("alter role %1$s_a reset role; alter role %1$s_b reset role".formatted(name));
  }

  @Test
  void recipeSharesNewTables() throws Exception {
    runRecipe("shop");
    runAs("shop_a", "create table orders(id serial)");
    check("shop", 0);
    try (DatabaseAdmin admin = open("shop")) {
      admin.requireSameAccess("shop_a", "shop_b");
      admin.setPassword("shop_b", OLD);
    }
    runAs("shop_b", "insert into orders default values; drop table orders");
  }

  @Test
  void ownedTableBlocksSwitchUntilRepaired() throws Exception {
    createUsersWithoutActingRole("owner");
    assertThat(check("owner", 10)).anyMatch(line -> line.contains("would not belong"));
    try (DatabaseAdmin admin = open("owner"); Connection application = connect("owner_a", OLD)) {
      Database.execute(application, "create temporary table scratch(id int)");
      admin.requireSameAccess("owner_a", "owner_b");
    }
    runAs("owner_a", "create table \"it's\nmine\"(id int)");
    execute("create table granted(id int); grant select on granted to owner_a, owner_b");

    assertSwitchNeedsRepair("owner", "only owner_a owns",
        "select from granted; alter table \"it's\nmine\" alter id set not null");
  }

  @Test
  void repairGivesNoOwnershipToOtherMembers() throws Exception {
    createUsersWithoutActingRole("wide");
    execute("create user analyst in role wide password '" + OLD + "'; create schema authorization wide_a");
    runAs("wide_a", "create table salaries(id int)");

    assertSwitchNeedsRepair("wide", "only wide_a owns", "select from salaries");

    assertThatThrownBy(() -> runAs("analyst", "select from wide_a.salaries")).hasMessageContaining("permission denied");
  }

  @Test
  void missingGrantsBlockSwitchUntilRepaired() throws Exception {
    createUsersWithoutActingRole("reader");
    execute("""
        revoke create on schema public from reader;
        create schema "Data"; create role extra role reader_a; grant usage on schema "Data" to extra;
        create table "Data".t(id serial, "B" int); insert into "Data".t values (1, 1);
        grant select ("B"), delete on "Data".t to reader_a; grant usage on "Data".t_id_seq to reader_a;
        create function f(int) returns int language sql as 'select 1';
        revoke all on function f from public; grant execute on function f to reader_a;
        alter table "Data".t enable row level security; create policy p on "Data".t to reader_a using (true);
        alter default privileges in schema "Data" grant select on tables to reader_a;
        alter role reader_a createdb; alter role reader_a set search_path = "Data", public""");

    assertSwitchNeedsRepair("reader", "reader_b lacks", "select 1 / count(\"B\"), f(1), nextval('t_id_seq') from t");

    execute("create table \"Data\".later(id int)");
    runAs("reader_b", "select from later");
  }

  @Test
  void roleThatUsersMayNotTakeIsNeverGrantedUnasked() throws Exception {
    runRecipe("lost");
    runAs("lost_a", "create table kept(id int)");
    execute("revoke lost from lost_a, lost_b");
    assertThat(check("lost", 10)).allMatch(line -> line.startsWith("--"))
        .anyMatch(line -> line.contains("GRANT lost TO lost_a"));
    execute("grant lost to lost_a, lost_b");
    check("lost", 0);
    runAs("lost_a", "select from kept");
  }

  @Test
  void rowPolicyForOneNameBlocksSwitch() throws Exception {
    runRecipe("named");
    execute("create table private(id int); alter table private enable row level security",
        "create policy mine on private using (session_user = 'named_a')");
    try (DatabaseAdmin admin = open("named")) {
      assertThatThrownBy(() -> admin.requireSameAccess("named_a", "named_b")).hasMessageContaining("public.private");
    }
    execute("alter policy mine on private using (session_user in ('named_a', 'named_b'))");
    check("named", 0);
  }

  @Test
  void restrictedUserBlocksSwitchUntilRepaired() throws Exception {
    runRecipe("limited");
    execute("alter role limited_b connection limit 0; alter role limited_b set default_transaction_read_only = on");
    assertSwitchNeedsRepair("limited", "connection limit", "create table written(id int); drop table written");
  }

  @Test
  void repairWaitsForPolicyOnCurrentUser() throws Exception {
    createUsersWithoutActingRole("acting");
    execute(
        "create table guarded as select 1; grant select on guarded to acting; alter table guarded enable row level security",
        "create policy p on guarded using (current_user in ('acting_a', 'acting_b'))");
    try {
      assertThat(check("acting", 10)).allMatch(line -> line.startsWith("--"))
          .anyMatch(line -> line.contains("public.guarded"));
    } finally {
      execute("alter policy p on guarded using (session_user in ('acting_a', 'acting_b'))");
    }
    repair("acting");
    runAs("acting_a", "select 1 / count(*) from guarded");
  }

  @Test
  void tableInAnotherDatabaseBlocksSwitch() throws Exception {
    createUsersWithoutActingRole("far");
    execute("create database far owner far");
    try (DatabaseAdmin admin = open("far");
        Connection application = database.database.connect(database.url.replace("/postgres?", "/far?"), "far_a", OLD)) {
      Database.execute(application, "create table orders(id int)");
      assertThatThrownBy(() -> admin.requireSameAccess("far_a", "far_b")).hasMessageContaining("in the database far");
    }
  }

  @Test
  void textLoginNeedsTlsOrPermission() throws Exception {
    database.createUser("plain", OLD);
    String withoutTls = plainUrl() + "?sslmode=disable";
    assertThat(logins(withoutTls, "allowCleartext: false").tryPublished("plain", NEW).error())
        .contains("as text without TLS");
    assertThat(database.log()).doesNotContain("failed for user \"plain\"");
    assertThat(logins(plainUrl(), "allowCleartext: false").tryPublished("plain", OLD).error()).isEmpty();
    assertThat(logins(withoutTls, "allowCleartext: true").tryPublished("plain", OLD).error()).isEmpty();
    assertThat(logins(withoutTls, "").tryPublished("plain", OLD).error()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"prefer", "allow"})
  void wrongPasswordIsSentOnce(String mode) throws Exception {
    database.createUser(mode, OLD);
    String twoHosts = plainUrl().replaceFirst("//([^/]*)", "//$1,$1") + "?hostRecheckSeconds=0&sslmode=" + mode;
    assertThat(logins(twoHosts, "allowCleartext: false").tryReplaced(mode, NEW).outcome()).isEqualTo(Outcome.REJECTED);
    assertThat(database.log()).containsOnlyOnce("authentication failed for user \"" + mode);
  }

  @Test
  void unfinishedLoginLeavesResetIncomplete() throws Exception {
    runRecipe("slow");
    byte[] startup = "user\0plain\0database\0postgres\0\0".getBytes(UTF_8);
    try (DatabaseAdmin admin = open("slow");
        Socket client = new Socket(InetAddress.getLoopbackAddress(),
            URI.create(plainUrl().replace("jdbc:", "")).getPort())) {
      client.getOutputStream().write(
          ByteBuffer.allocate(8 + startup.length).putInt(8 + startup.length).putInt(3 << 16).put(startup).array());
      assertThat(client.getInputStream().read()).as("a request for the password").isEqualTo('R');
      assertThat(admin.reset("slow_a", NEW, false).isComplete()).isFalse();
    }
  }

  @Test
  void poolerWithOwnPasswordsIsDetected() throws Exception {
    runRecipe("listed");
    DatabaseLogins logins = logins(database.url, "testUrl: '" + applicationUrl() + "'");
    assertThat(logins.tryPublished("listed_a", OLD).error()).isEmpty();
    execute("alter role listed_a password '" + NEW + "'");

    assertThat(logins.tryPublished("listed_a", NEW).outcome()).isEqualTo(Outcome.REJECTED);
    assertThat(logins.tryReplaced("listed_a", OLD).outcome()).isEqualTo(Outcome.ACCEPTED);
  }

  @Test
  void revocationEndsPoolersClients() throws Exception {
    runRecipe("console");
    String testUrl = "testUrl: '" + applicationUrl() + "'";
    try (DatabaseAdmin admin = open("console", database.url, testUrl);
        Connection leaver = database.database.connect(applicationUrl(), "console_a", OLD)) {
      assertThat(admin.reset("console_a", NEW, true)).isEqualTo(new Reset(true, List.of()));

      assertThat(logins(database.url, testUrl).tryPublished("console_a", NEW).error()).isEmpty();
      assertThatThrownBy(() -> Database.execute(leaver, restoreOwnPasswordSql())).isInstanceOf(SQLException.class);
      assertThat(logins(database.url, testUrl).tryReplaced("console_a", OLD).outcome()).isEqualTo(Outcome.REJECTED);
    }
  }

  @Test
  void revocationWarnsWithoutPoolersConsole() throws Exception {
    runRecipe("pooled");
    String testUrl = "testUrl: '" + applicationUrl() + "'";
    try (DatabaseAdmin admin = open("pooled", database.url, testUrl);
        Connection leaver = database.database.connect(applicationUrl(), "pooled_a", OLD)) {
      Reset reset = admin.reset("pooled_a", NEW, true);

      assertThat(logins(database.url, testUrl).tryReplaced("pooled_a", OLD).outcome()).isEqualTo(Outcome.REJECTED);
      assertThat(logins(database.url, testUrl).tryPublished("pooled_a", NEW).error()).isEmpty();
      Database.execute(leaver, restoreOwnPasswordSql());
      assertThat(database.accepts(credential("pooled_a", OLD))).as("the reason for the warning").isTrue();
      assertThat(reset.warnings()).singleElement().asString().contains("pooler");
      assertThat(reset.isComplete()).isFalse();
    }
  }

  @Test
  void checkFindsSharedRoleThatCanLogIn() throws Exception {
    runRecipe("original");
    execute("alter role original login password '" + OLD + "'");

    assertThat(check("original", 10)).allMatch(line -> line.startsWith("--"))
        .anyMatch(line -> line.contains("ALTER ROLE original NOLOGIN"));

    execute("alter role original nologin");
    check("original", 0);
  }

  /** As on a managed service, NAME_master creates everything and is no superuser. NAME_a owns a table and a function. */
  private void createManagedUsers(String name) throws SQLException {
    execute("create user %1$s_master createrole password '%2$s'; create schema %1$s authorization %1$s_master"
        .formatted(name, OLD));
    runAs(name + "_master",
        """
            create user %1$s_a password '%2$s'; create user %1$s_b password '%2$s'; create user %1$s_admin createrole password '%2$s';
            grant %1$s_a, %1$s_b to %1$s_admin with admin option; grant usage, create on schema %1$s to %1$s_a"""
            .formatted(name, OLD));
    runAs(name + "_a",
        "create table %1$s.orders(id serial); create function %1$s.f() returns int language sql as 'select 1'"
            .formatted(name));
  }

  /** Returns the output of psql, which continues after an error. */
  private String repairAsMaster(String name) throws Exception {
    Path script = Files.write(home.resolve("repair.sql"), check(name, 10));
    return TestDatabase.run(home,
        List.of(TestDatabase.run(home, List.of("pg_config", "--bindir")).strip() + "/psql", "-X", "-f",
            script.toString(),
            "postgresql://" + name + "_master:" + OLD + "@" + database.address() + "/postgres"));
  }

  @Test
  void repairNeedsNoSuperuser() throws Exception {
    createManagedUsers("managed");

    assertThat(repairAsMaster("managed")).doesNotContain("ERROR", "WARNING");

    check("managed", 0);
    for (String user : List.of("managed_a", "managed_b")) {
      runAs(user, "insert into managed.orders values (managed.f()); alter table managed.orders alter id set not null;"
          + " create table managed." + user + "()");
    }
  }

  @Test
  void deniedRepairChangesNothing() throws Exception {
    createManagedUsers("denied");
    execute("create table denied.rates(id int); grant select on denied.rates to denied_a");
    List<String> before = check("denied", 10);

    assertThat(repairAsMaster("denied")).contains("ERROR");

    runAs("denied_a", "select from denied.orders, denied.rates");
    assertThat(check("denied", 10)).isEqualTo(before);
  }
}
