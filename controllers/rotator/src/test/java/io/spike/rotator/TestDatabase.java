package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ExternalServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A database server on loopback that logs every statement. Its administrator is {@code admin}. */
final class TestDatabase implements AutoCloseable {

  static final String ADMIN_PASSWORD = "admin-password";
  /** Files in the home of a strict server. */
  static final String CERTIFICATE = "server.pem";
  static final String KEY = "server.key";

  final Database database;
  final String kind;
  final String url;

  private final Path log;
  private final ExternalServer server;
  private final Connection admin;

  private TestDatabase(Database database, String kind, String url, Path log, ExternalServer server) {
    this.database = database;
    this.kind = kind;
    this.url = url;
    this.log = log;
    this.server = server;
    this.admin = Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions()
        .until(() -> database.connect(url, "admin", ADMIN_PASSWORD), Objects::nonNull);
  }

  static TestDatabase postgreSql(Path home, int port) throws IOException, InterruptedException {
    return postgreSql(home, port, "", List.of());
  }

  /** Requires TLS, except of the user {@code plain}, whose logins send the password as text. */
  static TestDatabase strictPostgreSql(Path home, int port) throws IOException, InterruptedException {
    createCertificate(home);
    Path hba = Files.writeString(home.resolve("hba.conf"),
        "host all plain 127.0.0.1/32 password\nhostssl all all 127.0.0.1/32 scram-sha-256\n");
    return postgreSql(home, port, "?sslmode=verify-full&sslrootcert=" + home.resolve(CERTIFICATE), List.of("--ssl=on",
        "--ssl_cert_file=" + home.resolve(CERTIFICATE), "--ssl_key_file=" + home.resolve(KEY), "--hba_file=" + hba));
  }

  private static TestDatabase postgreSql(Path home, int port, String parameters, List<String> options)
      throws IOException, InterruptedException {
    Prerequisites.requireCommand("PostgreSQL", "pg_config", "--bindir");
    String bin = run(home, List.of("pg_config", "--bindir")).strip();
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    Files.writeString(home.resolve("password"), ADMIN_PASSWORD);
    run(home, unprivileged(bin + "/initdb", "--no-sync", "-U", "admin", "-A", "scram-sha-256", "-E", "UTF8", "--pwfile",
        "password", "data"));
    return startPostgreSql(bin, home, port, parameters, options);
  }

  /** A streaming replica of this PostgreSQL server. */
  TestDatabase startStandby(Path home, int port) throws IOException, InterruptedException {
    String bin = run(home, List.of("pg_config", "--bindir")).strip();
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    run(home,
        unprivileged(bin + "/pg_basebackup", "--no-sync", "--checkpoint=fast", "--write-recovery-conf", "-D", "data",
            "-d", "postgresql://admin:" + ADMIN_PASSWORD + "@" + address()));
    return startPostgreSql(bin, home, port, "", List.of());
  }

  /** As {@code HOST:PORT}. */
  String address() {
    return url.split("/", -1)[2];
  }

  List<List<String>> query(String sql) throws SQLException {
    return Database.rows(admin, sql);
  }

  private static TestDatabase startPostgreSql(String bin, Path home, int port, String parameters, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = unprivileged(bin + "/postgres", "-D", "data", "-h", "127.0.0.1", "-p",
        Integer.toString(port),
        "-k", "", "-c", "log_statement=all", "-c", "fsync=off");
    return new TestDatabase(new PostgreSql(), "postgresql",
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres" + parameters,
        home.resolve(Path.of(command.getFirst()).getFileName() + ".out"),
        ExternalServer.start(home, port, Stream.concat(command.stream(), options.stream()).toArray(String[]::new)));
  }

  /** @param program {@code mariadbd}, or the path of MySQL's {@code mysqld} */
  static TestDatabase mySql(Path home, int port, String program) throws IOException, InterruptedException {
    return mySql(home, port, program, "?allowPublicKeyRetrieval=true",
        List.of("--log-bin=binlog", "--server-id=" + port));
  }

  /** Requires TLS, and validates passwords. MariaDB then logs no statements. */
  static TestDatabase strictMySql(Path home, int port, String program)
      throws IOException, InterruptedException, SQLException {
    createCertificate(home);
    boolean isMariaDb = program.equals("mariadbd");
    List<String> options = new ArrayList<>(List.of("--ssl-cert=" + home.resolve(CERTIFICATE),
        "--ssl-key=" + home.resolve(KEY), "--require-secure-transport"));
    if (isMariaDb) {
      String plugins = System.getenv().getOrDefault("SPIKE_TEST_MARIADB_PLUGINS", "/usr/lib/mysql/plugin");
      Prerequisites.require(Files.exists(Path.of(plugins, "simple_password_check.so")), "MariaDB's plugins");
      options.addAll(List.of("--plugin-dir=" + plugins, "--general-log=0"));
    }
    TestDatabase started = mySql(home, port, program, "?sslMode=verify-full&serverSslCert=" + home.resolve(CERTIFICATE),
        options);
    started.execute(isMariaDb
        ? "install soname 'simple_password_check'"
        : "install component 'file://component_validate_password'");
    return started;
  }

  private static TestDatabase mySql(Path home, int port, String program, String parameters, List<String> options)
      throws IOException, InterruptedException {
    Prerequisites.requireCommand(program, program, "--version");
    List<String> common = List.of("--no-defaults", "--user=" + System.getProperty("user.name"),
        "--datadir=" + home.resolve("data"));
    boolean isMariaDb = program.equals("mariadbd");
    run(home, Stream.of(List.of(isMariaDb ? "mariadb-install-db" : program), common,
        List.of(isMariaDb ? "--skip-test-db" : "--initialize-insecure")).flatMap(List::stream).toList());
    Path init = Files.writeString(home.resolve("init.sql"),
        "create user admin identified by '" + ADMIN_PASSWORD + "';\ngrant all on *.* to admin with grant option;\n");
    Path log = home.resolve("statements.log");
    ExternalServer server = ExternalServer.start(home, port, Duration.ofMinutes(2), Stream.of(List.of(program), common,
        List.of("--bind-address=127.0.0.1", "--port=" + port, "--socket=" + home.resolve("socket"), "--loose-mysqlx=0",
            "--init-file=" + init, "--general-log", "--general-log-file=" + log),
        options)
        .flatMap(List::stream).toArray(String[]::new));
    return new TestDatabase(new MySql(), "mysql",
        "jdbc:mariadb://127.0.0.1:" + port + "/" + parameters, log, server);
  }

  private static void createCertificate(Path home) throws IOException, InterruptedException {
    Prerequisites.requireCommand("OpenSSL", "openssl", "req", "-help");
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    run(home,
        unprivileged("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=database", "-addext",
            "subjectAltName=IP:127.0.0.1", "-keyout", KEY, "-out", CERTIFICATE));
  }

  /** PostgreSQL refuses to run as root. */
  private static List<String> unprivileged(String... command) {
    return Stream.concat(System.getProperty("user.name").equals("root")
        ? Stream.of("setpriv", "--reuid", "nobody", "--regid", "nogroup", "--clear-groups")
        : Stream.empty(), Stream.of(command)).toList();
  }

  static String run(Path home, List<String> command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  void createUser(String name, String password) throws SQLException {
    if (database instanceof PostgreSql) {
      execute("create user \"" + name.replace("\"", "\"\"") + "\" password '" + password + "'");
    } else {
      Database.execute(admin, "create user ?@'%' identified by ?", name, password);
    }
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = admin.createStatement()) {
      statement.execute(sql);
    }
  }

  boolean accepts(Values secret) {
    try (Connection _ = database.connect(url, secret.get("username"), secret.get("password"))) {
      return true;
    } catch (SQLException e) {
      assertThat(e.getSQLState()).as(e.getMessage()).startsWith("28");
      return false;
    }
  }

  String log() throws IOException {
    return new String(Files.readAllBytes(log), UTF_8);
  }

  @Override
  public void close() throws SQLException {
    try (server) {
      admin.close();
    }
  }
}
