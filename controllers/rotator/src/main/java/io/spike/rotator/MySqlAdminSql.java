package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * MySQL gets a password as text, which it removes from its logs. MariaDB logs statements as they are, so it gets a hash
 * unless it validates passwords.
 */
final class MySqlAdminSql implements AdminSql {

  /** Access denied to a database, a thread, a table, a column, an operation or a procedure. */
  private static final Set<Integer> DENIED = Set.of(1044, 1095, 1142, 1143, 1227, 1370);
  private static final MySqlGrants.Privilege RDS_KILL = new MySqlGrants.Privilege("EXECUTE", "", "PROCEDURE ",
      "`mysql`", "`rds_kill`");
  /** An account as a target names it. */
  private static final String ACCOUNT = "if(host = '%' and user not like '%@%', user, concat(user, '@', host))";
  private static final int NO_SUCH_THREAD = 1094;
  private static final int NO_SUCH_USER = 1133;
  private static final int LOCK_TIMEOUT = 1205;
  private static final Pattern CONNECTION_LIMIT = Pattern.compile("MAX_CONNECTIONS_PER_HOUR ([0-9]+)");
  private static final Set<Integer> PASSWORD_REUSED = Set.of(1819, 3638);

  private final Connection session;
  private final boolean canSendText;
  private final boolean isMariaDb;
  private final boolean needsText;
  /**
   * Without an active role or SUPER, MySQL's KILL locks the privilege cache. That can deadlock with a concurrent SET
   * PASSWORD, and then blocks all changes of users.
   */
  private final boolean canKillSafely;
  /** Amazon RDS offers a procedure in place of the privilege to end the connections of others. */
  private final boolean usesRdsKill;
  private final String self;
  /** As of the login, since a later global grant does not reach this session. */
  private final MySqlGrants ownGrants;
  private final Problem cannotRead;
  private final Problem cannotList;
  private final Problem cannotEnd;
  private final Problem cannotAlter;
  private List<String> lastChange = List.of();

  MySqlAdminSql(Connection session, boolean canSendText) throws SQLException {
    this.session = session;
    this.canSendText = canSendText;
    // The last two fix how SHOW GRANTS quotes names.
    Database.execute(session,
        "set session lock_wait_timeout = 2, autocommit = 1, sql_mode = '', sql_quote_show_create = 1");
    isMariaDb = Database.isTrue(session, "select version() like '%MariaDB%'");
    needsText = !isMariaDb || Database.isTrue(session, """
        select @@strict_password_validation from information_schema.plugins
        where plugin_type = 'PASSWORD VALIDATION' and plugin_status = 'ACTIVE'""");
    self = quote(Database.column(session, "select current_user()").getFirst());
    if (!isMariaDb) {
      Database.execute(session, "set role all");
    }
    ownGrants = MySqlGrants.parse(Database.column(session, "show grants"));
    canKillSafely = isMariaDb || ownGrants.has("SUPER", "*")
        || Database.isTrue(session, "select current_role() <> 'NONE'");
    cannotRead = lack("read users and their privileges", "SELECT ON mysql.*");
    cannotList = lack("see connections", "PROCESS ON *.*");
    boolean isRds = ownGrants.has("SELECT", "`mysql`")
        && Database.isTrue(session, "select 1 from mysql.user where user = 'rdsadmin'");
    usesRdsKill = isRds && !canKill() && ownGrants.has(RDS_KILL);
    cannotEnd = isRds
        ? lack("end connections", "EXECUTE ON PROCEDURE mysql.rds_kill")
        : isMariaDb
            ? lack("end connections", "CONNECTION ADMIN ON *.*")
            : new Problem("the administrator needs a role to end connections", "CREATE ROLE IF NOT EXISTS rotator_role",
                "GRANT CONNECTION_ADMIN ON *.* TO rotator_role", "GRANT rotator_role TO " + self);
    cannotAlter = lack("change users", "CREATE USER ON *.*");
  }

  private boolean canKill() {
    return canKillSafely && (isMariaDb
        ? ownGrants.has("CONNECTION ADMIN", "*")
        : ownGrants.has("CONNECTION_ADMIN", "*") || ownGrants.has("SUPER", "*"));
  }

  private Problem lack(String action, String privilege) {
    return new Problem("the administrator cannot " + action, "GRANT " + privilege + " TO " + self);
  }

  @Override
  public boolean tryLock(long key) throws SQLException {
    Database.execute(session, "set session wait_timeout = " + IDLE_TIMEOUT_SECONDS);
    return Database.isTrue(session, "select get_lock(?, 0)", lockName(key));
  }

  @Override
  public List<String> lockHolders(long key) throws SQLException {
    return Database.column(session, "select is_used_lock(?)", lockName(key));
  }

  private static String lockName(long key) {
    return "spike-rotator-" + Long.toHexString(key);
  }

  /** Host names ignore case. */
  @Override
  public boolean isSelf(String user) {
    return self.equalsIgnoreCase(quote(user));
  }

  @Override
  public void requireConfidentiality() throws SQLException {
    if (!needsText) {
      return;
    }
    if (!canSendText) {
      throw DatabaseUrl.cleartextRefusal(MySql.VERIFY_PARAMETER);
    }
    String setting = isMariaDb ? "general_log" : "log_raw";
    if (Database.isTrue(session, "select @@" + setting)) {
      throw new SQLException("the server would log the password; turn off its " + setting + " setting");
    }
  }

  @Override
  public String serverId() throws SQLException {
    return Database.column(session, "select concat_ws(' ', @@hostname, @@port, @@server_id, @@datadir)").getFirst();
  }

  @Override
  public boolean isReadOnly() throws SQLException {
    return Database.isTrue(session, "select concat(@@read_only) not in ('0', 'OFF')");
  }

  @Override
  public PasswordPolicy passwordPolicy() throws SQLException {
    if (!needsText) {
      return PasswordPolicy.NONE;
    }
    // A dot follows the prefix for MySQL's component, and an underscore for plugins.
    String prefix = isMariaDb ? "simple_password_check" : "validate_password";
    Map<String, String> settings = new HashMap<>();
    Database.rows(session, "show global variables like '" + prefix + "_%'")
        .forEach(row -> settings.putIfAbsent(row.getFirst().substring(prefix.length() + 1), row.getLast()));
    if (isMariaDb) {
      return new PasswordPolicy(number(settings, "minimal_length"), number(settings, "letters_same_case"),
          number(settings, "digits"), number(settings, "other_characters"));
    }
    return "LOW".equals(settings.get("policy"))
        ? new PasswordPolicy(number(settings, "length"), 0, 0, 0)
        : new PasswordPolicy(number(settings, "length"), number(settings, "mixed_case_count"),
            number(settings, "number_count"), number(settings, "special_char_count"));
  }

  private static int number(Map<String, String> settings, String name) {
    return Integer.parseInt(settings.getOrDefault(name, "0"));
  }

  @Override
  public void setPassword(String user, String password) throws SQLException {
    requireConfidentiality();
    // Unlike ALTER USER, this fails for a user of another plugin, instead of switching it to a weaker one.
    String sql = "set password for ?@? = " + (needsText ? "password(?)" : "?");
    if (!isMariaDb) {
      sql = "alter user ?@? identified by ?";
    } else if (needsText) {
      Database.execute(session, "set session slow_query_log = 0");
    }
    try {
      Database.execute(session, sql, MySql.name(user), MySql.host(user), needsText ? password : nativeHash(password));
      lastChange = List.of(user, password);
    } catch (SQLException e) {
      // A password history forbids repeating a change. The next login with that password then clears MySQL's cache.
      if (!PASSWORD_REUSED.contains(e.getErrorCode()) || !lastChange.equals(List.of(user, password))) {
        throw e;
      }
    }
  }

  @Override
  public boolean discardOtherPasswords(String user) throws SQLException {
    if (isMariaDb) {
      // SET PASSWORD changes only the first of several methods, which a user can have from version 10.4.
      return (session.getMetaData().getDatabaseMajorVersion() * 100
          + session.getMetaData().getDatabaseMinorVersion() < 1004)
          || readUser("select 1 from mysql.global_priv where json_length(priv, '$.auth_or') > 1 and", user).isEmpty();
    }
    change(cannotAlter, "alter user " + quote(user) + " discard old password");
    return true;
  }

  @Override
  public Optional<LoginState> loginState(String user) throws SQLException {
    if (!isMariaDb) {
      return readUser("select account_locked, max_connections from mysql.user where", user).stream().findFirst()
          .map(row -> new LoginState(row.getFirst().equals("N"), Long.parseLong(row.getLast())));
    }
    try {
      // A user that keeps changing its password would starve a read of MariaDB's table.
      String sql = read("show create user ?@?", MySql.name(user), MySql.host(user)).getFirst().getFirst();
      String options = sql.substring(Math.max(sql.lastIndexOf('`'), sql.lastIndexOf('\'')));
      Matcher limit = CONNECTION_LIMIT.matcher(options);
      return Optional
          .of(new LoginState(!options.contains("ACCOUNT LOCK"), limit.find() ? Long.parseLong(limit.group(1)) : 0));
    } catch (SQLException e) {
      if (e.getErrorCode() == NO_SUCH_USER) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public String loginStateSql(String user, LoginState state) {
    return "ALTER USER " + quote(user) + " WITH MAX_CONNECTIONS_PER_HOUR " + state.limit() + " ACCOUNT "
        + (state.isEnabled() ? "UNLOCK" : "LOCK");
  }

  @Override
  public void setLoginState(String user, LoginState state) throws SQLException {
    change(cannotAlter, loginStateSql(user, state));
  }

  /** The server does not show which of several accounts of one name a connection uses. */
  @Override
  public List<String> connections(String user) throws SQLException {
    return processes("user = cast(? as binary) and command <> 'Connect'", user);
  }

  @Override
  public List<String> pendingLogins(String user) throws SQLException {
    return processes("(user = 'unauthenticated user' or (user = cast(? as binary) and command = 'Connect'))", user);
  }

  private List<String> processes(String condition, String user) throws SQLException {
    // Without the privilege, the list silently omits other users.
    if (!isSelf(user) && !ownGrants.has("PROCESS", "*")) {
      throw new MissingPrivilegeException(cannotList);
    }
    return Database.column(session,
        "select id from information_schema.processlist where id <> connection_id() and " + condition, MySql.name(user));
  }

  @Override
  public void endConnection(String id) throws SQLException {
    if (!canKillSafely && !usesRdsKill) {
      throw new MissingPrivilegeException(cannotEnd);
    }
    try {
      change(cannotEnd,
          usesRdsKill ? "call mysql.rds_kill(" + Long.parseLong(id) + ")" : "kill connection " + Long.parseLong(id));
    } catch (SQLException e) {
      if (e.getErrorCode() != NO_SUCH_THREAD) {
        throw e;
      }
    }
  }

  /** Replicas get the password's hash with its salt. */
  @Override
  public String replayMark(String user) throws SQLException {
    return readUser("select sha2(authentication_string, 256) from mysql.user where", user) + " " + loginState(user);
  }

  @Override
  public boolean hasReplayed(String user, String mark) throws SQLException {
    return replayMark(user).equals(mark);
  }

  @Override
  public Topology topology() throws SQLException {
    if (!ownGrants.has("PROCESS", "*")) {
      throw new MissingPrivilegeException(cannotList);
    }
    String processes = "select 1 from information_schema.processlist where ";
    return new Topology(Database.column(session, processes + "command like 'Binlog Dump%'").size(),
        Database.isTrue(session, processes + "user = 'system user' and command in ('Slave_IO', 'Connect')"),
        clusterSize());
  }

  /** Counts the members of Aurora, Group Replication or Galera. */
  private int clusterSize() throws SQLException {
    if (!show("variables", "aurora_version").isEmpty()) {
      return Database.column(session, "select 1 from information_schema.replica_host_status").size();
    }
    return show("variables", "group_replication_group_name").isEmpty()
        ? Integer.parseInt("0" + show("status", "wsrep_cluster_size"))
        : Database.column(session, "select 1 from performance_schema.replication_group_members").size();
  }

  private String show(String kind, String name) throws SQLException {
    return Database.rows(session, "show global " + kind + " like '" + name + "'").stream().map(List::getLast)
        .findFirst().orElse("");
  }

  @Override
  public boolean isContention(SQLException failure) {
    return failure.getErrorCode() == LOCK_TIMEOUT;
  }

  @Override
  public List<Problem> missingPrivileges(String user) throws SQLException {
    List<Problem> problems = new ArrayList<>();
    if (isMariaDb && !ownGrants.has("UPDATE", "`mysql`")) {
      problems.add(lack("change passwords", "UPDATE ON mysql.*"));
    }
    if (!ownGrants.has("CREATE USER", "*") && !isMariaDb) {
      problems.add(cannotAlter);
    }
    if (!ownGrants.has("PROCESS", "*")) {
      problems.add(cannotList);
    }
    if (!canKill() && !usesRdsKill) {
      problems.add(cannotEnd);
    }
    if (!ownGrants.has("SELECT", "`mysql`")) {
      problems.add(cannotRead);
    } else if (!isMariaDb && !ownGrants.has("SYSTEM_USER", "*") && grants(user).has("SYSTEM_USER", "*")) {
      problems.add(lack("change the system user " + user, "SYSTEM_USER ON *.*"));
    } else if (!needsText
        && readUser("select 1 from mysql.user where plugin = 'mysql_native_password' and", user).isEmpty()) {
      problems.add(new Problem(user + " cannot be given a hash; switch it to mysql_native_password"));
    }
    return problems;
  }

  @Override
  public List<String> enabledUsers() throws SQLException {
    List<String> enabled = new ArrayList<>();
    for (List<String> row : read("select " + ACCOUNT + " from mysql.user where user <> '' and host <> '' order by 1")) {
      if (loginState(row.getFirst()).filter(LoginState::isEnabled).isPresent()) {
        enabled.add(row.getFirst());
      }
    }
    return enabled;
  }

  @Override
  public List<String> peersOf(String user) throws SQLException {
    return read(
        "select " + ACCOUNT + " from mysql.db where db in (select db from mysql.db where user = ? and host = lower(?))",
        MySql.name(user), MySql.host(user)).stream().map(List::getFirst).toList();
  }

  @Override
  public List<Problem> missingAccess(String current, String next) throws SQLException {
    return grants(current).missingFrom(grants(next)).stream().map(MySqlGrants.Privilege::sql)
        .map(privilege -> new Problem(next + " lacks " + privilege, "GRANT " + privilege + " TO " + quote(next)))
        .toList();
  }

  /** With those of the roles that are active after a login. */
  private MySqlGrants grants(String user) throws SQLException {
    List<List<String>> lines = new ArrayList<>();
    if (isMariaDb) {
      lines.addAll(read("show grants for ?@?", MySql.name(user), MySql.host(user)));
      for (List<String> role : readUser(
          "select role from mysql.user join mysql.roles_mapping using (user, host) where role = default_role and",
          user)) {
        lines.addAll(read("show grants for ?", role.getFirst()));
      }
    } else {
      List<List<String>> roles = readUser("""
          select from_user, from_host from (select *, to_user user, to_host host from mysql.role_edges) e
          where (@@activate_all_roles_on_login or (user, host, from_user, from_host) in
            (select user, host, default_role_user, default_role_host from mysql.default_roles)) and""", user);
      lines
          .addAll(read("show grants for ?@?" + (roles.isEmpty() ? "" : " using ?@?" + ", ?@?".repeat(roles.size() - 1)),
              Stream.concat(Stream.of(MySql.name(user), MySql.host(user)), roles.stream().flatMap(List::stream))
                  .toArray()));
    }
    return MySqlGrants.parse(lines.stream().map(List::getFirst).toList());
  }

  /** @param query up to its last condition, which selects the user */
  private List<List<String>> readUser(String query, String user) throws SQLException {
    return read(query + " user = ? and host = lower(?)", MySql.name(user), MySql.host(user));
  }

  private List<List<String>> read(String sql, Object... parameters) throws SQLException {
    try {
      return Database.rows(session, sql, parameters);
    } catch (SQLException e) {
      throw DENIED.contains(e.getErrorCode()) ? new MissingPrivilegeException(cannotRead) : e;
    }
  }

  private void change(Problem ifDenied, String sql) throws SQLException {
    try (Statement statement = session.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
    } catch (SQLException e) {
      throw DENIED.contains(e.getErrorCode()) ? new MissingPrivilegeException(ifDenied) : e;
    }
  }

  private static String quote(String user) {
    return "`" + MySql.name(user).replace("`", "``") + "`@`" + MySql.host(user).replace("`", "``") + "`";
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
