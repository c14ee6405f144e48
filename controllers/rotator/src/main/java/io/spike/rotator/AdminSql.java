package io.spike.rotator;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The SQL with which an administrator's session manages users. User names are data in it, and the server's logs get no
 * password in clear.
 */
interface AdminSql {

  /** Seconds after which the server ends an idle session, and so releases the lock of a stalled controller. */
  int IDLE_TIMEOUT_SECONDS = 300;

  /** Takes a lock until the session ends; false if another session has it. */
  boolean tryLock(long key) throws SQLException;

  /** The connections that hold that lock. */
  List<String> lockHolders(long key) throws SQLException;

  /** Whether this session is logged in as the user. */
  boolean isSelf(String user) throws SQLException;

  /** Fails if a new password would be readable on the network or in the server's log. */
  void requireConfidentiality() throws SQLException;

  /** The same under all names of a running server. */
  String serverId() throws SQLException;

  boolean isReadOnly() throws SQLException;

  PasswordPolicy passwordPolicy() throws SQLException;

  void setPassword(String user, String password) throws SQLException;

  /** False if the user may still have another password. */
  boolean discardOtherPasswords(String user) throws SQLException;

  /** Empty if there is no such user. */
  Optional<LoginState> loginState(String user) throws SQLException;

  /** One statement, which sets the whole state or nothing. */
  String loginStateSql(String user, LoginState state) throws SQLException;

  void setLoginState(String user, LoginState state) throws SQLException;

  /** The IDs of the user's connections, except this session. */
  List<String> connections(String user) throws SQLException;

  /** The IDs of connections that are still authenticating, and may be the user's. */
  List<String> pendingLogins(String user) throws SQLException;

  /** Does not wait for it to end. */
  void endConnection(String id) throws SQLException;

  /** Identifies the latest change of the user on this server, for {@link #hasReplayed}. */
  String replayMark(String user) throws SQLException;

  /** Whether this replica has applied the change that its primary's mark identifies. */
  boolean hasReplayed(String user, String mark) throws SQLException;

  Topology topology() throws SQLException;

  /**
   * A server's view of replication.
   *
   * @param followers the number of servers that replicate directly from this one
   * @param isFollower whether another server counts this one as a follower
   * @param clusterSize the members of a cluster that replicates by other means, such as Galera; 0 for none
   */
  record Topology(int followers, boolean isFollower, int clusterSize) {}

  /** Whether another session was changing the same user. */
  boolean isContention(SQLException failure);

  /** The same problem with a repair that applies completely or not at all, if the server can roll it back. */
  default Problem withTransaction(Problem problem) {
    return problem;
  }

  /** All accounts that may log in, named as in a target. */
  List<String> enabledUsers() throws SQLException;

  /** The accounts of which the user is a member. */
  default List<String> groupsOf(String user) throws SQLException {
    return List.of();
  }

  /** The accounts with privileges in a database of the user, where accounts are not used as groups. */
  default List<String> peersOf(String user) throws SQLException {
    return List.of();
  }

  /** What the administrator lacks to rotate and revoke this user. */
  List<Problem> missingPrivileges(String user) throws SQLException;

  /** Settings of the user that do not take effect. */
  default List<Problem> settingProblems(String user) throws SQLException {
    return List.of();
  }

  /** What an application would lose by switching users now. */
  List<Problem> missingAccess(String current, String next) throws SQLException;

  /** What keeps two users from alternating, now or later. */
  default List<Problem> alternationProblems(String first, String second) throws SQLException {
    return Stream.concat(missingAccess(first, second).stream(), missingAccess(second, first).stream()).toList();
  }

  /** The administrator may not do something that a rotation can do without. */
  final class MissingPrivilegeException extends SQLException {

    private static final long serialVersionUID = 1L;

    MissingPrivilegeException(Problem problem) {
      super(problem.description() + "; run: " + String.join("; ", problem.repair()));
    }
  }
}
