package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The administrator's session that holds a secret's lock. Every change goes through it. A stalled controller therefore
 * either still excludes all others, or has lost its session and can change nothing.
 */
final class DatabaseAdmin implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseAdmin.class);

  private final TargetConfig.OfDatabase config;
  private final Connection session;

  /** @param isComplete the user is known to have no other password, and no connection from before */
  record Reset(boolean isComplete, List<String> warnings) {}

  private DatabaseAdmin(TargetConfig.OfDatabase config, Connection session) {
    this.config = config;
    this.session = session;
  }

  /** @param admins the administrator's credentials; the first that works is used */
  static DatabaseAdmin open(TargetConfig.OfDatabase config, String path, List<Values> admins) throws RotationException {
    DatabaseAdmin admin = new DatabaseAdmin(config, connect(config, admins));
    try {
      if (!config.database().tryLock(admin.session, lockKey(path))) {
        admin.close();
        throw new RotationException.BusyException();
      }
      return admin;
    } catch (SQLException e) {
      admin.close();
      throw failure("cannot take the database lock", e, "");
    }
  }

  private static Connection connect(TargetConfig.OfDatabase config, List<Values> admins) throws RotationException {
    Values admin = admins.getFirst();
    if (admin.get("username").isEmpty() || admin.get("password").isEmpty()) {
      throw new RotationException("the target's admin secret needs the keys username and password");
    }
    try {
      return config.database().connect(config.url(), admin.get("username"), admin.get("password"));
    } catch (SQLException e) {
      if (admins.size() > 1) {
        return connect(config, admins.subList(1, admins.size()));
      }
      throw failure("cannot log in as the database's administrator", e, admin.get("password"));
    }
  }

  private static long lockKey(String path) {
    return UUID.nameUUIDFromBytes(path.getBytes(UTF_8)).getLeastSignificantBits();
  }

  String newPassword(long length) throws RotationException {
    return Values.randomText(length);
  }

  void requireSameAccess(String current, String next) throws RotationException {}

  Reset reset(String user, String password, boolean endConnections) throws RotationException {
    setPassword(user, password);
    return new Reset(false, List.of());
  }

  void setPassword(String user, String password) throws RotationException {
    try {
      config.database().setPassword(session, user, password);
    } catch (SQLException e) {
      throw failure("cannot change the password of " + user, e, password);
    }
  }

  private static RotationException failure(String action, SQLException cause, String password) {
    return new RotationException(action + ": " + Database.describe(cause, password));
  }

  @Override
  public void close() {
    try {
      session.close();
    } catch (SQLException e) {
      LOG.debug("cannot close a database session: SQL state {}", e.getSQLState());
    }
  }
}
