package io.spike.rotator;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.postgresql.PGConnection;

/** Sends PostgreSQL a SCRAM verifier in place of the password. */
final class PostgreSqlAdminSql implements AdminSql {

  private static final int FIRST_VERSION_WITH_IDLE_TIMEOUT = 14;
  private static final int FIRST_VERSION_THAT_NEEDS_ADMIN_OPTION = 16;
  private static final int FIRST_VERSION_WITH_PROCESS_NUMBERS = 17;
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  private final Connection session;
  private final int version;
  private final PostgreSqlAccess access;

  PostgreSqlAdminSql(Connection session) throws SQLException {
    this.session = session;
    this.version = session.getMetaData().getDatabaseMajorVersion();
    this.access = new PostgreSqlAccess(session);
    // Otherwise a function that an application's user has created could run as the administrator.
    Database.execute(session, "set search_path = pg_catalog, pg_temp");
    Database.execute(session, "set lock_timeout = '500ms'");
  }

  @Override
  public boolean tryLock(long key) throws SQLException {
    if (version >= FIRST_VERSION_WITH_IDLE_TIMEOUT) {
      Database.execute(session, "set idle_session_timeout = '" + IDLE_TIMEOUT_SECONDS + "s'");
    }
    return Database.isTrue(session, "select pg_try_advisory_lock(?)", key);
  }

  @Override
  public List<String> lockHolders(long key) throws SQLException {
    return readView("pg_locks",
        "select pid from pg_locks where locktype = 'advisory' and ((classid::int8 << 32) | objid::int8) = ?", key);
  }

  @Override
  public boolean isSelf(String user) throws SQLException {
    return Database.isTrue(session, "select session_user = ?", user);
  }

  @Override
  public void requireConfidentiality() {}

  @Override
  public String serverId() throws SQLException {
    return Database.column(session, "select extract(epoch from pg_postmaster_start_time())").getFirst();
  }

  @Override
  public boolean isReadOnly() throws SQLException {
    return Database.isTrue(session, "select current_setting('transaction_read_only')::bool");
  }

  @Override
  public PasswordPolicy passwordPolicy() {
    return PasswordPolicy.NONE;
  }

  @Override
  public void setPassword(String user, String password) throws SQLException {
    session.unwrap(PGConnection.class).alterUserPassword(user, password.toCharArray(), "scram-sha-256");
  }

  @Override
  public boolean discardOtherPasswords(String user) {
    return true;
  }

  @Override
  public Optional<LoginState> loginState(String user) throws SQLException {
    return Database.rows(session, "select rolcanlogin::int, rolconnlimit from pg_roles where rolname = ?", user)
        .stream()
        .findFirst().map(row -> new LoginState(row.getFirst().equals("1"), Long.parseLong(row.getLast())));
  }

  @Override
  public String loginStateSql(String user, LoginState state) throws SQLException {
    return "ALTER ROLE " + access.quote(user) + (state.isEnabled() ? " LOGIN" : " NOLOGIN") + " CONNECTION LIMIT "
        + state.limit();
  }

  @Override
  public void setLoginState(String user, LoginState state) throws SQLException {
    Database.execute(session, loginStateSql(user, state));
  }

  @Override
  public List<String> connections(String user) throws SQLException {
    return readView("pg_stat_activity",
        "select pid from pg_stat_activity where usename = ? and pid <> pg_backend_pid()",
        user);
  }

  /** A backend authenticates within a transaction, before it has a user or a database. */
  @Override
  public List<String> pendingLogins(String user) throws SQLException {
    // The recovery process of a standby looks the same, and only privileged users see a process's type.
    String isClient = version < FIRST_VERSION_WITH_PROCESS_NUMBERS
        ? "not (pg_is_in_recovery() and virtualtransaction like '1/%')"
        : "split_part(virtualtransaction, '/', 1)::int < current_setting('max_connections')::int";
    return readView("pg_locks, pg_stat_activity", """
        select pid from pg_locks left join pg_stat_activity using (pid)
        where locktype = 'virtualxid' and pid is not null and usesysid is null and datid is null and\s""" + isClient);
  }

  /** The ID of a new transaction, which commits after all earlier changes. */
  @Override
  public String replayMark(String user) throws SQLException {
    return Database.column(session, "select txid_current()").getFirst();
  }

  @Override
  public boolean hasReplayed(String user, String mark) throws SQLException {
    if (!Database.isTrue(session, "select pg_is_in_recovery()")) {
      throw new SQLException("the server is not a standby, so it does not get new passwords");
    }
    return Database.isTrue(session, "select txid_visible_in_snapshot(?, txid_current_snapshot())",
        Long.parseLong(mark));
  }

  /** Logical replication copies no users, and backup tools serve no queries. An idle slot may be a disconnected standby's. */
  @Override
  public Topology topology() throws SQLException {
    int followers = Database.column(session, """
        select 1 from pg_stat_replication r join pg_stat_activity using (pid)
        where datid is null and r.application_name !~ '^(pg_basebackup|pg_receivewal|barman_.*)$'
        union all select 1 from pg_replication_slots
        where slot_type = 'physical' and not active and restart_lsn is not null and not pg_is_in_recovery()""").size();
    boolean isAurora = Database.isTrue(session, "select to_regproc('aurora_replica_status') is not null");
    return isAurora
        ? new Topology(followers, false, Database.column(session, "select 1 from aurora_replica_status()").size())
        : new Topology(followers, Database.isTrue(session, "select true from pg_stat_wal_receiver"), 0);
  }

  private List<String> readView(String views, String sql, Object... parameters) throws SQLException {
    try {
      return Database.column(session, sql, parameters);
    } catch (SQLException e) {
      throw INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())
          ? new MissingPrivilegeException(
              new Problem("the administrator cannot see connections", "GRANT SELECT ON " + views + " TO " + self()))
          : e;
    }
  }

  @Override
  public void endConnection(String id) throws SQLException {
    try {
      Database.execute(session, "select pg_terminate_backend(?)", Integer.parseInt(id));
    } catch (SQLException e) {
      if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
        throw e;
      }
      List<String> user = Database.column(session, "select usename from pg_stat_activity where pid = ?",
          Integer.parseInt(id));
      if (!user.isEmpty()) {
        throw new MissingPrivilegeException(cannotEndConnections(user.getFirst()));
      }
    }
  }

  private Problem cannotEndConnections(String user) throws SQLException {
    // Whoever created the user may grant it, while granting pg_signal_backend can need a superuser.
    return new Problem("the administrator cannot end the connections of " + user,
        "GRANT " + access.quote(user) + " TO " + self() + access.inheritOption());
  }

  private String self() throws SQLException {
    return Database.column(session, "select quote_ident(current_user)").getFirst();
  }

  /** A lock timeout, a deadlock, or an internal error that the server never translates. */
  @Override
  public boolean isContention(SQLException failure) {
    return "55P03".equals(failure.getSQLState()) || "40P01".equals(failure.getSQLState())
        || String.valueOf(failure.getMessage()).contains("tuple concurrently updated");
  }

  @Override
  public Problem withTransaction(Problem problem) {
    return problem.repair().isEmpty()
        ? problem
        : new Problem(problem.description(),
            Stream.of(List.of("BEGIN"), problem.repair(), List.of("COMMIT")).flatMap(List::stream).toList());
  }

  @Override
  public List<String> enabledUsers() throws SQLException {
    return Database.column(session, "select rolname from pg_roles where rolcanlogin order by 1");
  }

  /** A superuser counts as a member of every role. */
  @Override
  public List<String> groupsOf(String user) throws SQLException {
    return Database.column(session,
        "select g.rolname from pg_roles u, pg_roles g where u.rolname = ? and not u.rolsuper and pg_has_role(u.oid, g.oid, 'MEMBER')",
        user);
  }

  @Override
  public List<Problem> missingPrivileges(String user) throws SQLException {
    if (isSelf(user) || Database.isTrue(session, "select rolsuper from pg_roles where rolname = current_user")) {
      return List.of();
    }
    if (Database.isTrue(session, "select rolsuper or (rolreplication and ?) from pg_roles where rolname = ?",
        version < FIRST_VERSION_THAT_NEEDS_ADMIN_OPTION, user)) {
      return List.of(new Problem("only a superuser can change " + user + "; use one as the target's administrator"));
    }
    List<Problem> problems = new ArrayList<>();
    if (!Database.isTrue(session, "select rolcreaterole from pg_roles where rolname = current_user")) {
      problems.add(new Problem("the administrator cannot change passwords", "ALTER ROLE " + self() + " CREATEROLE"));
    }
    if (version >= FIRST_VERSION_THAT_NEEDS_ADMIN_OPTION
        && !Database.isTrue(session, "select pg_has_role(?::name, 'MEMBER WITH ADMIN OPTION')", user)) {
      problems.add(new Problem("the administrator cannot change " + user,
          "GRANT " + access.quote(user) + " TO " + self() + " WITH ADMIN OPTION"));
    }
    if (!Database.isTrue(session, "select pg_has_role(?::name, 'USAGE') or pg_has_role('pg_signal_backend', 'USAGE')",
        user)) {
      problems.add(cannotEndConnections(user));
      if (!Database.isTrue(session, "select rolinherit from pg_roles where rolname = current_user")) {
        problems.add(new Problem("the administrator inherits no privileges", "ALTER ROLE " + self() + " INHERIT"));
      }
    }
    return problems;
  }

  @Override
  public List<Problem> settingProblems(String user) throws SQLException {
    return access.roleProblems(user);
  }

  @Override
  public List<Problem> missingAccess(String current, String next) throws SQLException {
    return access.missing(current, next);
  }

  @Override
  public List<Problem> alternationProblems(String first, String second) throws SQLException {
    // Until both act as one role, repairing single differences would grant to the wrong one.
    Optional<Problem> ownership = access.ownershipProblem(first, second);
    return ownership.isPresent() ? List.of(ownership.get()) : AdminSql.super.alternationProblems(first, second);
  }
}
