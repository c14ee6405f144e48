package io.spike.rotator;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * PgBouncer's console. In transaction mode, a client outlives its server connections, and gets new ones as soon as
 * anyone logs in there with its user's new password.
 */
record PgBouncer(TargetConfig.OfDatabase config, Values admin) {

  private static final Logger LOG = LoggerFactory.getLogger(PgBouncer.class);
  /** The driver warns that the console is too old a server. This reference keeps the level from being collected. */
  private static final java.util.logging.Logger DRIVER_LOG = java.util.logging.Logger
      .getLogger("org.postgresql.jdbc.PgConnection");
  /** With this version and any value of replication, the driver omits the SET commands that the console refuses. */
  private static final String PARAMETERS = "preferQueryMode=simple&assumeMinServerVersion=9.0&replication=false&targetServerType=any";

  static {
    DRIVER_LOG.setLevel(Level.SEVERE);
  }

  /** Ends all clients of each database that the user is connected to. False if some may be left. */
  boolean endClients(String user) {
    boolean isDone = true;
    for (DatabaseUrl host : config.proxies()) {
      try (Connection console = connect(host); Statement statement = console.createStatement()) {
        for (String name : databasesOf(statement, user)) {
          // KILL also pauses the database. A batch is sent at once, so that a crash cannot leave it paused.
          String quoted = '"' + name.replace("\"", "\"\"") + '"';
          statement.addBatch("KILL " + quoted);
          statement.addBatch("RESUME " + quoted);
          statement.executeBatch();
        }
      } catch (SQLException e) {
        LOG.warn("cannot use PgBouncer's console at {}: {}", host.servers(),
            Database.describe(e, admin.get("password")));
        isDone = false;
      }
    }
    return isDone;
  }

  /** Fails unless {@link #endClients} would work. */
  void requireAccess() throws SQLException {
    for (DatabaseUrl host : config.proxies()) {
      try (Connection console = connect(host)) {
        if (Database.rows(console, "SHOW CONFIG").stream().noneMatch(row -> row.getFirst().equals("admin_users")
            && List.of(row.get(1).split("[, ]+", -1)).contains(admin.get("username")))) {
          throw new SQLException("the administrator may only read");
        }
      }
    }
  }

  private Connection connect(DatabaseUrl host) throws SQLException {
    if (!(config.database() instanceof PostgreSql)) {
      throw new SQLException("only PgBouncer is supported");
    }
    String url = host.withParameter(PARAMETERS).replaceFirst("(//[^/]*/)[^?]*", "$1pgbouncer");
    return config.database().connect(new DatabaseUrl(url, host.cleartext()), admin.get("username"),
        admin.get("password"));
  }

  private static Set<String> databasesOf(Statement statement, String user) throws SQLException {
    Set<String> names = new TreeSet<>();
    try (ResultSet client = statement.executeQuery("SHOW CLIENTS")) {
      while (client.next()) {
        if (user.equals(client.getString("user")) && !"pgbouncer".equals(client.getString("database"))) {
          names.add(client.getString("database"));
        }
      }
    }
    return names;
  }
}
