package io.spike.rotator;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * One change of a user's password. Any open connection of the user can set the old password again, so a revocation
 * first suspends the user and ends its connections.
 */
final class PasswordReset {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  /** Above the time for which the servers let a client stall its login by default. */
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(65);
  /** For connections that were just closed to disappear. */
  private static final Duration GRACE = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  /** For a user that cannot be suspended, and may therefore reconnect. */
  private static final int MAX_ROUNDS = 10;

  private final AdminSql server;
  private final String user;
  private final boolean endsConnections;
  private final Set<String> warnings = new LinkedHashSet<>();

  private interface Change {
    void run() throws SQLException;
  }

  private interface Condition {
    boolean isMet() throws SQLException;
  }

  PasswordReset(AdminSql server, String user, boolean endsConnections) {
    this.server = server;
    this.user = user;
    this.endsConnections = endsConnections;
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * True if the user is known to have no other password, and no connection from before on the primary.
   *
   * @param beforeResume runs when the password is set, and the user is still suspended
   */
  boolean run(String password, Replicas replicas, Runnable beforeResume) throws SQLException {
    boolean isComplete = runOnPrimary(password, () -> {
      if (endsConnections && !replicas.isEmpty()) {
        replicas.clear(user, true);
        // A login on a replica may have cached the old password there, and a writable replica may have restored it.
        change(() -> server.setPassword(user, password));
      }
      beforeResume.run();
    });
    replicas.clear(user, endsConnections);
    return isComplete;
  }

  /** Fails unless this server gets the primary's latest change of the user, and then has no earlier connection. */
  void followOnReplica(AdminSql primary) throws SQLException {
    if (endsConnections) {
      // A query of the user can hold up the replay.
      endConnections();
    }
    String mark = primary.replayMark(user);
    if (!await(endsConnections ? TIMEOUT : GRACE, () -> server.hasReplayed(user, mark))) {
      throw new SQLException("the new password has not been replicated");
    }
    if (!awaitNoConnections() || (!endsConnections && !hasNotReconnected())) {
      throw new SQLException("a connection or unfinished login is left");
    }
  }

  private boolean runOnPrimary(String password, Change beforeResume) throws SQLException {
    // A crash would lock the administrator out, and nobody could undo it.
    boolean isDisabled = endsConnections && !server.isSelf(user) && isKnown(this::suspend);
    try {
      long start = System.nanoTime();
      boolean isAlone = replacePassword(password);
      for (int round = 1; endsConnections && !isAlone && warnings.isEmpty() && round < MAX_ROUNDS
          && !hasElapsed(start, TIMEOUT); round++) {
        isAlone = replacePassword(password);
      }
      if (endsConnections && !isAlone && warnings.isEmpty()) {
        warnings.add("a connection or unfinished login of " + user + " may be left; revoke again");
      }
      beforeResume.run();
      return isAlone && warnings.isEmpty();
    } finally {
      if (isDisabled) {
        resume();
      }
    }
  }

  /** True if no connection of the user can have undone it. */
  private boolean replacePassword(String password) throws SQLException {
    boolean isAlone = isKnown(this::awaitNoConnections);
    change(() -> server.setPassword(user, password));
    discardOtherPasswords();
    // Also for a suspended user: a login that began with the old password would succeed once it is resumed.
    isAlone = isKnown(this::hasNotReconnected) && isAlone;
    // Such a login, even if refused, puts the old password back into MySQL's cache, which only a change clears.
    change(() -> server.setPassword(user, password));
    return isAlone && isKnown(this::hasNotReconnected);
  }

  private void discardOtherPasswords() throws SQLException {
    if (!isKnown(() -> server.discardOtherPasswords(user)) && warnings.isEmpty()) {
      warnings.add(user + " has several authentication methods, and only the first was changed; remove the others");
    }
  }

  private boolean suspend() throws SQLException {
    LoginState state = server.loginState(user).orElse(null);
    if (state == null || (state.isEnabled() && !state.canSuspend())) {
      return false;
    }
    if (state.isEnabled()) {
      change(() -> server.setLoginState(user, state.suspend()));
    }
    return true;
  }

  /** Enables the user if a revocation has suspended it. */
  void resume() throws SQLException {
    Optional<LoginState> suspended = server.loginState(user).filter(LoginState::isSuspended);
    if (suspended.isPresent()) {
      change(() -> server.setLoginState(user, suspended.get().resume()));
    }
  }

  private boolean awaitNoConnections() throws SQLException {
    if (!endsConnections) {
      return await(GRACE, () -> server.connections(user).isEmpty());
    }
    boolean hasNoLogins = awaitPendingLogins();
    List<String> ended = endConnections();
    return await(TIMEOUT, () -> Collections.disjoint(ended, server.connections(user))) && hasNoLogins;
  }

  private boolean hasNotReconnected() throws SQLException {
    return server.connections(user).isEmpty() && awaitPendingLogins() && server.connections(user).isEmpty();
  }

  /** A login that has begun is checked against the password of that time. */
  private boolean awaitPendingLogins() throws SQLException {
    List<String> pending = server.pendingLogins(user);
    return await(endsConnections ? LOGIN_TIMEOUT : GRACE,
        () -> Collections.disjoint(pending, server.pendingLogins(user)));
  }

  private List<String> endConnections() throws SQLException {
    List<String> open = server.connections(user);
    for (String id : open) {
      server.endConnection(id);
    }
    return open;
  }

  /** Retries while another session changes the user, or holds such a change in a transaction. */
  private void change(Change change) throws SQLException {
    boolean isDone = await(TIMEOUT, () -> {
      if (endsConnections) {
        try {
          endConnections();
        } catch (AdminSql.MissingPrivilegeException e) {
          warnings.add(Database.describe(e, ""));
        }
      }
      try {
        change.run();
        return true;
      } catch (SQLException e) {
        if (!server.isContention(e)) {
          throw e;
        }
        return false;
      }
    });
    if (!isDone) {
      throw new SQLException("another session is changing the user; "
          + (warnings.isEmpty() ? "end its transaction" : String.join("; ", warnings)));
    }
  }

  /** False, with a warning, if the administrator lacks a privilege. */
  private boolean isKnown(Condition condition) throws SQLException {
    try {
      return condition.isMet();
    } catch (AdminSql.MissingPrivilegeException e) {
      warnings.add(Database.describe(e, ""));
      return false;
    }
  }

  private static boolean hasElapsed(long startNanos, Duration time) {
    return System.nanoTime() - startNanos > time.toNanos();
  }

  private static boolean await(Duration timeout, Condition condition) throws SQLException {
    long start = System.nanoTime();
    while (!condition.isMet()) {
      if (hasElapsed(start, timeout) || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return true;
  }
}
