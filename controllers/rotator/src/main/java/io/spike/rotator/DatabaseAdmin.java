package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.text.Printable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The administrator's session that holds a secret's lock. Every change goes through it. A stalled controller therefore
 * either still excludes all others, or has lost its session and can change nothing.
 */
final class DatabaseAdmin implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseAdmin.class);
  private static final int MAX_LOCK_ATTEMPTS = 1000;
  /** Leaves room for the next step in a rule's status. */
  private static final int MAX_PROBLEM_LENGTH = 200;

  private final TargetConfig.OfDatabase config;
  private final Connection session;
  private final List<Values> admins;
  private final AdminSql server;
  private final List<String> accessWarnings = new ArrayList<>();

  /**
   * @param isComplete the user is known to have no other password, and no connection from before on the primary
   * @param warnings what could not be done, such as ending the clients of a pooler
   */
  record Reset(boolean isComplete, Replicas.Coverage replicas, List<String> warnings) {
    Reset(boolean isComplete, List<String> warnings) {
      this(isComplete, Replicas.Coverage.COMPLETE, warnings);
    }
  }

  private DatabaseAdmin(TargetConfig.OfDatabase config, Connection session, List<Values> admins) throws SQLException {
    this.admins = admins;
    this.config = config;
    this.session = session;
    this.server = config.database().adminSql(session, config.directRoute());
  }

  /** @param admins the administrator's credentials; the first that works is used */
  static DatabaseAdmin open(TargetConfig.OfDatabase config, String path, List<Values> admins) throws RotationException {
    List<String> users = Objects.requireNonNull(config.usersByPath().get(path));
    Connection session = connect(config, admins);
    try {
      DatabaseAdmin admin = new DatabaseAdmin(config, session, admins);
      // MySQL would let the administrator change the password on this replica alone.
      if (config.directRoute().hosts().size() > 1 && admin.server.isReadOnly()) {
        throw new RotationException(
            "the first reachable host of the target's url is read-only; repair the primary, or list it first");
      }
      // The users of the administrator's own secret are other controllers.
      admin.lock(lockKey(path), path.equals(config.admin()) ? List.of() : users);
      admin.resumeSuspended(users);
      admin.server.requireConfidentiality();
      return admin;
    } catch (SQLException e) {
      close(session);
      throw failure("cannot use the database", e, "");
    } catch (RotationException | RuntimeException e) {
      close(session);
      throw e;
    }
  }

  /** Every user can take the lock, which must not let one put off its own revocation. */
  private void lock(long key, List<String> users) throws SQLException, RotationException {
    for (int attempt = 0; !server.tryLock(key); attempt++) {
      List<String> holders = lockHoldersAmong(users, key);
      if (holders.isEmpty()) {
        // The holder may just have ended.
        if (server.tryLock(key)) {
          return;
        }
        throw new RotationException.BusyException();
      }
      if (attempt == MAX_LOCK_ATTEMPTS) {
        throw new RotationException("one of the secret's users keeps taking the controller's lock; disable that user");
      }
      for (String id : holders) {
        server.endConnection(id);
      }
    }
  }

  private List<String> lockHoldersAmong(List<String> users, long key) throws SQLException {
    List<String> connections = new ArrayList<>();
    try {
      for (String user : users) {
        connections.addAll(server.isSelf(user) ? List.of() : server.connections(user));
      }
      connections.retainAll(server.lockHolders(key));
      return connections;
    } catch (AdminSql.MissingPrivilegeException _) {
      return List.of();
    }
  }

  /** Undoes what a controller left when it crashed in a revocation. */
  private void resumeSuspended(List<String> users) throws SQLException {
    try {
      for (String user : users) {
        new PasswordReset(server, user, true).resume();
      }
    } catch (AdminSql.MissingPrivilegeException _) {
      // Then it cannot have suspended anyone.
    }
  }

  static Connection connect(TargetConfig.OfDatabase config, List<Values> admins) throws RotationException {
    return connect(config.database(), config.directRoute(), admins);
  }

  static Connection connect(Database database, DatabaseUrl url, List<Values> admins) throws RotationException {
    Values admin = admins.getFirst();
    if (admin.get("username").isEmpty() || admin.get("password").isEmpty()) {
      throw new RotationException("the target's admin secret needs the keys username and password");
    }
    try {
      return database.connect(url, admin.get("username"), admin.get("password"));
    } catch (SQLException e) {
      if (admins.size() > 1) {
        return connect(database, url, admins.subList(1, admins.size()));
      }
      throw failure("cannot log in as the database's administrator", e, admin.get("password"));
    }
  }

  static long lockKey(String path) {
    return UUID.nameUUIDFromBytes(path.getBytes(UTF_8)).getLeastSignificantBits();
  }

  /** A password that passes the server's validation. */
  String newPassword(long length) throws RotationException {
    return passwordPolicy().generate(length);
  }

  /** Whether a password that was generated earlier still passes. */
  boolean isValidPassword(String password) throws RotationException {
    return passwordPolicy().isMetBy(password);
  }

  private PasswordPolicy passwordPolicy() throws RotationException {
    try {
      return config.symbols() ? server.passwordPolicy().withSymbol() : server.passwordPolicy();
    } catch (SQLException e) {
      throw failure("cannot read the server's password policy", e, "");
    }
  }

  /** Fails if {@code next} lacks what {@code current} has. If that cannot be read, {@link #reset} has a warning. */
  void requireSameAccess(String current, String next) throws RotationException {
    try {
      List<Problem> problems = current.equals(next) ? List.of() : server.missingAccess(current, next);
      if (!problems.isEmpty()) {
        String first = Printable.line(problems.getFirst().description());
        throw new RotationException("switching to " + next + " would cost the application access: "
            + first.substring(0, Math.min(first.length(), MAX_PROBLEM_LENGTH))
            + "; 'spike rotator check' prints the repair");
      }
    } catch (AdminSql.MissingPrivilegeException e) {
      accessWarnings.add(Database.describe(e, ""));
    } catch (SQLException e) {
      throw failure("cannot compare the access of " + current + " and " + next, e, "");
    }
  }

  /**
   * Sets the password, and discards a retained one.
   *
   * @param endConnections false to only count the user's connections
   */
  Reset reset(String user, String password, boolean endConnections) throws RotationException {
    PasswordReset reset = new PasswordReset(server, user, endConnections);
    // Connects first, because the password may be the administrator's own.
    try (Replicas replicas = new Replicas(config, server, admins)) {
      Set<String> warnings = new LinkedHashSet<>();
      boolean isComplete = reset.run(password, replicas, () -> {
        if (endConnections && config.hasProxy()
            && !new PgBouncer(config, admins.getFirst()).endClients(user)) {
          warnings.add(
              "cannot end the clients of " + user + " at the pooler in testUrl, which could restore the old password;"
                  + " add the administrator to PgBouncer's admin_users and revoke again, or close them there, "
                  + "delete the rule with --force and set it again");
        }
      });
      boolean mayHavePooledClient = config.hasProxy() && (!endConnections || !warnings.isEmpty());
      warnings.addAll(accessWarnings);
      warnings.addAll(reset.warnings());
      boolean isCompleteOnPrimary = isComplete && !mayHavePooledClient;
      if (!endConnections) {
        return new Reset(isCompleteOnPrimary && replicas.failures().isEmpty() && replicas.findUnlisted().isEmpty(),
            List.copyOf(warnings));
      }
      Replicas.Coverage coverage = assess(replicas, user, warnings);
      return new Reset(isCompleteOnPrimary, coverage, List.copyOf(warnings));
    } catch (SQLException e) {
      throw failure("cannot change the password of " + user, e, password);
    }
  }

  private static Replicas.Coverage assess(Replicas replicas, String user, Set<String> warnings) {
    if (!replicas.failures().isEmpty()) {
      replicas.failures().forEach(failure -> warnings.add(failure + "; repair or remove that host, and revoke again"));
      return Replicas.Coverage.FAILED;
    }
    Optional<String> unlisted = replicas.findUnlisted();
    unlisted.ifPresent(cause -> warnings
        .add(cause + "; end the connections of " + user + " there, or list each replica in url and revoke again"));
    return unlisted.isPresent() ? Replicas.Coverage.LISTED_HOSTS : Replicas.Coverage.COMPLETE;
  }

  /** Only for a rollback. */
  void setPassword(String user, String password) throws RotationException {
    try {
      server.setPassword(user, password);
    } catch (SQLException e) {
      throw failure("cannot change the password of " + user, e, password);
    }
  }

  private static RotationException failure(String action, SQLException cause, String password) {
    return new RotationException(action + ": " + Database.describe(cause, password));
  }

  @Override
  public void close() {
    close(session);
  }

  static void close(Connection session) {
    try {
      session.close();
    } catch (SQLException e) {
      LOG.debug("cannot close a database session: SQL state {}", e.getSQLState());
    }
  }
}
