package io.spike.rotator;

import org.slf4j.Logger;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the password of a secret's one user, or of the one of its two users that is not current.
 *
 * <p>Every change goes through the session that holds the secret's lock. A stalled controller therefore either still
 * excludes all others, or has lost its session and can change nothing.
 */
final class DatabaseTarget implements Target {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseTarget.class);

  private final TargetConfig.OfDatabase config;
  private final List<String> users;
  private final RotationRule rule;
  private final Connection session;

  private DatabaseTarget(TargetConfig.OfDatabase config, List<String> users, RotationRule rule, Connection session) {
    this.config = config;
    this.users = users;
    this.rule = rule;
    this.session = session;
  }

  /** @param admins the administrator's credentials; the first that works is used */
  static DatabaseTarget open(TargetConfig.OfDatabase config, Rotation rotation, List<Values> admins)
      throws RotationException {
    List<String> users = Objects.requireNonNull(config.usersByPath().get(rotation.path()));
    if (rotation.rule().keys().size() != 1) {
      throw new RotationException("a database takes exactly one key, its password; change the rule's --key");
    }
    if (!rotation.path().equals(config.admin())
        && users.stream().map(config.database()::loginName).anyMatch(admins.getFirst().get("username")::equals)) {
      throw new RotationException(
          "the target lists its own administrator as this secret's user; correct its configuration");
    }
    DatabaseTarget target = new DatabaseTarget(config, users, rotation.rule(), connect(config, admins));
    try {
      if (!config.database().tryLock(target.session, lockKey(rotation.path()))) {
        target.close();
        throw new RotationException.BusyException();
      }
      return target;
    } catch (SQLException e) {
      target.close();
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

  @Override
  public void validate(Values current) throws RotationException {
    userOf(current);
  }

  /** Whoever can write the secret chooses this name, so it only selects one of the configured users. */
  private String userOf(Values values) throws RotationException {
    return users.stream().filter(user -> config.database().loginName(user).equals(values.get(rule.userKey())))
        .findFirst()
        .orElseThrow(() -> new RotationException("the secret's key '" + rule.userKey()
            + "' must be one of the users that the target lists for it: " + String.join(", ", users)));
  }

  private String passwordOf(Values values) {
    return values.get(rule.keys().getFirst());
  }

  @Override
  public Values create(Values current, Values generated) throws RotationException {
    String next = users.get((users.indexOf(userOf(current)) + 1) % users.size());
    return generated.with(Map.of(rule.userKey(), config.database().loginName(next)));
  }

  @Override
  public void apply(Values current, Values pending) throws RotationException {
    setPassword(userOf(pending), passwordOf(pending));
  }

  @Override
  public void test(Values current, Values pending) throws RotationException {
    try {
      config.database().connect(config.url(), pending.get(rule.userKey()), passwordOf(pending)).close();
    } catch (SQLException e) {
      throw failure("cannot log in with the new password", e, passwordOf(pending));
    }
  }

  @Override
  public void rollBack(Values current, Values pending) throws RotationException {
    if (userOf(current).equals(userOf(pending)) && !passwordOf(current).isEmpty()) {
      setPassword(userOf(current), passwordOf(current));
    }
  }

  @Override
  public Previous previous() {
    return users.size() > 1 ? Previous.KEPT : Previous.GONE;
  }

  @Override
  public void revoke(Values replaced, Values pending) throws RotationException {
    for (String user : users) {
      if (!user.equals(userOf(pending))) {
        setPassword(user, Values.randomText(rule.length()));
      }
    }
  }

  private void setPassword(String user, String password) throws RotationException {
    try {
      config.database().setPassword(session, user, password);
    } catch (SQLException e) {
      throw failure("cannot change the password of " + user, e, password);
    }
  }

  /** A server's error can quote the statement. */
  private static RotationException failure(String action, SQLException cause, String password) {
    String message = String.valueOf(cause.getMessage());
    return new RotationException(
        action + ": "
            + (password.isEmpty() ? message : message.replace(password, "***")).lines().findFirst().orElse(""));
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
