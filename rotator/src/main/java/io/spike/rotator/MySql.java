package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Driver;

/** MariaDB and MySQL. A user is {@code NAME@HOST}, or a name for the host {@code %}. */
final class MySql implements Database {

  @Override
  public String urlPrefix() {
    return "jdbc:mariadb://";
  }

  @Override
  public @Nullable String userError(String user) {
    return loginName(user).isEmpty() || host(user).isEmpty() ? "must be NAME or NAME@HOST" : null;
  }

  @Override
  public String loginName(String user) {
    return user.contains("@") ? user.substring(0, user.lastIndexOf('@')) : user;
  }

  private static String host(String user) {
    return user.contains("@") ? user.substring(user.lastIndexOf('@') + 1) : "%";
  }

  @Override
  public Connection connect(String url, String loginName, String password) throws SQLException {
    Properties properties = Database.credentials(loginName, password);
    properties.setProperty("connectTimeout", "10000");
    properties.setProperty("socketTimeout", "60000");
    // Otherwise the server could request any file of this machine.
    properties.setProperty("allowLocalInfile", "false");
    return Objects.requireNonNull(new Driver().connect(url, properties));
  }

  @Override
  public boolean isWrongPassword(SQLException failure) {
    return failure.getErrorCode() == 1045;
  }

  @Override
  public boolean tryLock(Connection session, long key) throws SQLException {
    Database.execute(session, "set session wait_timeout = " + IDLE_TIMEOUT_SECONDS);
    return Database.isTrue(session, "select get_lock(?, 0)", "spike-rotator-" + Long.toHexString(key));
  }

  /** MariaDB logs statements as they are, so it gets a hash. MySQL removes passwords from its logs by default. */
  @Override
  public void setPassword(Connection session, String user, String password) throws SQLException {
    if (Database.isTrue(session, "select version() like '%MariaDB%'")) {
      // Unlike ALTER USER, this fails for a user of another plugin, instead of switching it to this weaker one.
      Database.execute(session, "set password for ?@? = ?", loginName(user), host(user), nativeHash(password));
    } else if (Database.isTrue(session, "select @@log_raw")) {
      throw new SQLException("the server would log the password; turn off its log_raw setting");
    } else {
      Database.execute(session, "alter user ?@? identified by ?", loginName(user), host(user), password);
    }
  }

  private static String nativeHash(String password) {
    try {
      MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
      return "*" + HexFormat.of().withUpperCase().formatHex(sha1.digest(sha1.digest(password.getBytes(UTF_8))));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
