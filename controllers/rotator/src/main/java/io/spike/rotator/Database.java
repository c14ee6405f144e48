package io.spike.rotator;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** How to connect to one kind of database. */
interface Database {

  String urlPrefix();

  /** Null if the name can be used. */
  @Nullable
  String userError(String user);

  /** The name with which a user logs in. */
  String loginName(String user);

  Connection connect(DatabaseUrl url, String loginName, String password) throws SQLException;

  default Connection connect(String url, String loginName, String password) throws SQLException {
    return connect(new DatabaseUrl(url, DatabaseUrl.Cleartext.ON_LOOPBACK), loginName, password);
  }

  /** Whether the URL requires TLS with a trusted certificate. */
  boolean isVerified(DatabaseUrl url) throws SQLException;

  /** The URL parameter that makes it so. */
  String verifyParameter();

  /** Prepares an administrator's session. */
  AdminSql adminSql(Connection session, DatabaseUrl url) throws SQLException;

  /** The URL on which a refusal is most surely about the password. */
  default DatabaseUrl forReplacedPassword(DatabaseUrl url) {
    return url;
  }

  /** The URL with which the driver accepts both a primary and a replica. */
  default DatabaseUrl forAnyServer(DatabaseUrl url) {
    return url;
  }

  boolean isWrongPassword(SQLException failure);

  /** One line without the password, since a server's error can quote the statement. */
  static String describe(SQLException failure, String password) {
    String message = String.valueOf(failure.getMessage());
    // PostgreSQL's driver only reports that the attempt failed.
    if (failure.getCause() instanceof IOException cause && !message.contains(String.valueOf(cause.getMessage()))) {
      message += " (" + cause.getClass().getSimpleName() + ": " + cause.getMessage() + ")";
    }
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

  /** The rows as text; NULL is empty. */
  static List<List<String>> rows(Connection session, String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = prepare(session, sql, parameters); ResultSet row = statement.executeQuery()) {
      List<List<String>> rows = new ArrayList<>();
      while (row.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          values.add(Objects.requireNonNullElse(row.getString(i), ""));
        }
        rows.add(values);
      }
      return rows;
    }
  }

  static List<String> column(Connection session, String sql, Object... parameters) throws SQLException {
    return rows(session, sql, parameters).stream().map(List::getFirst).toList();
  }

  private static PreparedStatement prepare(Connection session, String sql, Object... parameters) throws SQLException {
    PreparedStatement statement = session.prepareStatement(sql);
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    return statement;
  }
}
