package io.spike.rotator;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The SQL of one kind of database. User names are data in it, and its logs get no password in clear. */
interface Database {

  /** Seconds after which the server ends an idle session, and so releases the lock of a stalled controller. */
  int IDLE_TIMEOUT_SECONDS = 300;

  String urlPrefix();

  /** Null if the name can be used. */
  @Nullable
  String userError(String user);

  /** The name with which a user logs in. */
  String loginName(String user);

  Connection connect(String url, String loginName, String password) throws SQLException;

  /** Takes a lock until the session ends; false if another session has it. */
  boolean tryLock(Connection session, long key) throws SQLException;

  void setPassword(Connection session, String user, String password) throws SQLException;

  boolean isWrongPassword(SQLException failure);

  /** One line without the password, since a server's error can quote the statement. */
  static String describe(SQLException failure, String password) {
    String message = String.valueOf(failure.getMessage());
    return (password.isEmpty() ? message : message.replace(password, "***")).lines().findFirst().orElse("");
  }

  static Properties credentials(String loginName, String password) {
    Properties properties = new Properties();
    properties.setProperty("user", loginName);
    properties.setProperty("password", password);
    return properties;
  }

  static void execute(Connection session, String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = prepare(session, sql, parameters)) {
      statement.execute();
    }
  }

  static boolean isTrue(Connection session, String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = prepare(session, sql, parameters); ResultSet row = statement.executeQuery()) {
      return row.next() && row.getBoolean(1);
    }
  }

  private static PreparedStatement prepare(Connection session, String sql, Object... parameters) throws SQLException {
    PreparedStatement statement = session.prepareStatement(sql);
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    return statement;
  }
}
