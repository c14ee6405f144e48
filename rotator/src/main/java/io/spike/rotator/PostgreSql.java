package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/** Sends PostgreSQL a SCRAM verifier in place of the password. */
final class PostgreSql implements Database {

  /** The server would truncate a longer name, which could then be another user's. */
  private static final int MAX_NAME_BYTES = 63;
  private static final int FIRST_VERSION_WITH_IDLE_TIMEOUT = 14;

  @Override
  public String urlPrefix() {
    return "jdbc:postgresql://";
  }

  @Override
  public @Nullable String userError(String user) {
    return user.getBytes(UTF_8).length > MAX_NAME_BYTES ? "is longer than " + MAX_NAME_BYTES + " bytes" : null;
  }

  @Override
  public String loginName(String user) {
    return user;
  }

  @Override
  public Connection connect(String url, String loginName, String password) throws SQLException {
    Properties properties = Database.credentials(loginName, password);
    properties.setProperty("ApplicationName", "spike rotator");
    properties.setProperty("socketTimeout", "60");
    return Objects.requireNonNull(new Driver().connect(url, properties));
  }

  @Override
  public boolean isWrongPassword(SQLException failure) {
    return "28P01".equals(failure.getSQLState());
  }

  @Override
  public boolean tryLock(Connection session, long key) throws SQLException {
    if (session.getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION_WITH_IDLE_TIMEOUT) {
      Database.execute(session, "set idle_session_timeout = '" + IDLE_TIMEOUT_SECONDS + "s'");
    }
    return Database.isTrue(session, "select pg_try_advisory_lock(?)", key);
  }

  @Override
  public void setPassword(Connection session, String user, String password) throws SQLException {
    session.unwrap(PGConnection.class).alterUserPassword(user, password.toCharArray(), "scram-sha-256");
  }
}
