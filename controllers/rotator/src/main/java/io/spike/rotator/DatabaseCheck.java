package io.spike.rotator;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Examines a database's set-up. It changes nothing, and takes no lock.
 *
 * @param pathByUser the secret of each server and user, shared by the checks of all targets
 * @param earlierUsersByPath the login names in the kept versions of each secret and of its derived keys
 */
record DatabaseCheck(TargetConfig.OfDatabase config, CheckReport report, Map<List<String>, String> pathByUser,
    Map<String, Set<String>> earlierUsersByPath) {

  /** @param lengthByPath the password length of each secret that has a rule */
  void run(Values admin, Map<String, Long> lengthByPath) {
    try (Connection session = DatabaseAdmin.connect(config, List.of(admin))) {
      report.addSuccess("the administrator logs in");
      for (DatabaseUrl route : config.routes()) {
        checkTls(route);
      }
      AdminSql server = config.database().adminSql(session, config.directRoute());
      if (config.hasProxy()) {
        checkPooler(admin);
      }
      checkReplicas(server, admin);
      checkPasswords(server, lengthByPath);
      config.usersByPath().forEach((path, users) -> checkUsers(server, path, users));
    } catch (RotationException e) {
      report.add(new Problem(String.valueOf(e.getMessage())));
      report.addUnchecked("privileges and ownership", "they need the administrator");
    } catch (SQLException e) {
      report.addUnchecked("privileges and ownership", Database.describe(e, ""));
    }
  }

  private void checkTls(DatabaseUrl route) throws SQLException {
    String field = route.equals(config.directRoute()) ? "url" : "testUrl";
    if (config.database().isVerified(route)) {
      report.addSuccess(field + " requires TLS with a trusted certificate");
    } else if (route.isCleartextAllowed()) {
      report.addSuccess(field + " needs no TLS, because "
          + (route.cleartext() == DatabaseUrl.Cleartext.ALWAYS ? "of allowCleartext" : "it is on loopback"));
    } else {
      report.add(new Problem(
          field + " does not require TLS with a trusted certificate; set " + config.database().verifyParameter()));
    }
  }

  private void checkPooler(Values admin) {
    try {
      new PgBouncer(config, admin).requireAccess();
      report.addSuccess("the administrator can end the clients of PgBouncer");
    } catch (SQLException e) {
      report.add(new Problem(
          "a revocation cannot end the clients of a pooler at testUrl (" + Database.describe(e, admin.get("password"))
              + "); with PgBouncer, add the administrator to admin_users and auth_file"));
    }
  }

  private void checkReplicas(AdminSql server, Values admin) throws SQLException {
    try (Replicas replicas = new Replicas(config, server, List.of(admin))) {
      replicas.failures().forEach(failure -> report.add(new Problem(failure + "; a revocation needs every host")));
      if (replicas.failures().isEmpty()) {
        replicas.findUnlisted().ifPresent(
            cause -> report.addWarning(cause + "; a revocation is verified only if url lists every replica"));
      }
    }
  }

  private void checkPasswords(AdminSql server, Map<String, Long> lengthByPath) throws SQLException {
    try {
      server.requireConfidentiality();
    } catch (SQLException e) {
      report.add(new Problem(Database.describe(e, "")));
    }
    if (server.isReadOnly()) {
      report.add(new Problem("the server is read-only; name the primary in url"));
    }
    PasswordPolicy policy = server.passwordPolicy();
    lengthByPath.forEach((path, length) -> {
      try {
        policy.generate(length);
      } catch (RotationException e) {
        report.add(new Problem(path + ": " + e.getMessage()));
      }
    });
  }

  private void checkUsers(AdminSql server, String path, List<String> users) {
    String names = String.join(" and ", users);
    try {
      Set<Problem> missing = new LinkedHashSet<>();
      List<Problem> settings = new ArrayList<>();
      for (String user : users) {
        if (server.isSelf(user) && !path.equals(config.admin())) {
          report.add(new Problem(path + " lists the administrator as its user; give it users of its own"));
        }
        String other = pathByUser.putIfAbsent(List.of(server.serverId(), user), path);
        if (other != null && !other.equals(path)) {
          report.add(new Problem(other + " has the same user " + user
              + " under another name of this server; give each secret its own users"));
        }
        if (!checkLoginState(server, user)) {
          report.addUnchecked("the access of " + names, "a user is missing");
          return;
        }
        missing.addAll(server.missingPrivileges(user));
        settings.addAll(server.settingProblems(user));
      }
      if (missing.isEmpty()) {
        // Fails if the server's views of connections have been restricted.
        server.pendingLogins(users.getFirst());
      }
      report.add(missing.stream().map(server::withTransaction).toList(),
          "the administrator can rotate and revoke " + names);
      settings.stream().map(server::withTransaction).forEach(report::add);
      // Their repair changes what there is to compare.
      if (users.size() > 1 && settings.isEmpty()) {
        report.add(server.alternationProblems(users.getFirst(), users.getLast()).stream().map(server::withTransaction)
            .toList(), names + " have the same access");
      }
      new OriginalUserCheck(config, server, report).run(path, users, earlierUsersByPath.getOrDefault(path, Set.of()));
    } catch (SQLException e) {
      report.addUnchecked("the access of " + names, Database.describe(e, ""));
    }
  }

  /** False if the user is known not to exist. */
  private boolean checkLoginState(AdminSql server, String user) throws SQLException {
    try {
      LoginState state = server.loginState(user).orElse(null);
      if (state == null) {
        report.add(new Problem("the user " + user + " does not exist; create it, or correct the target"));
        return false;
      }
      if (state.isSuspended()) {
        report.add(new Problem("an unfinished revocation has disabled " + user + "; rotate its secret with --revoke"));
      } else if (!state.isEnabled()) {
        // Only a comment, so that running the script does not undo an operator's decision.
        report.add(new Problem(user + " is disabled; unless that is intended, run: "
            + server.loginStateSql(user, new LoginState(true, state.limit()))));
      }
    } catch (AdminSql.MissingPrivilegeException e) {
      report.addUnchecked("whether " + user + " may log in", Database.describe(e, ""));
    }
    return true;
  }
}
