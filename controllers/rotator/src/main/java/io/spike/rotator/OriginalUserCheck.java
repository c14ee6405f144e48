package io.spike.rotator;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the account that an application used before it got rotated users. No rotation changes that account's password. */
record OriginalUserCheck(TargetConfig.OfDatabase config, AdminSql server, CheckReport report) {

  /** @param earlierNames the login names that the secret has published */
  void run(String path, List<String> users, Set<String> earlierNames) throws SQLException {
    // An administrator is a member of the users that it rotates, in any target.
    if (path.equals(config.admin())) {
      return;
    }
    Set<String> groups = new HashSet<>();
    Set<String> peers = new HashSet<>();
    for (String user : users) {
      groups.addAll(server.groupsOf(user));
      peers.addAll(server.peersOf(user));
    }
    List<String> rotated = config.usersByPath().values().stream().flatMap(List::stream)
        .map(config.database()::loginName).toList();
    for (String account : server.enabledUsers()) {
      String name = config.database().loginName(account);
      if (rotated.contains(name)) {
        continue;
      }
      if (groups.contains(account)) {
        addProblem(account, "the users of " + path + " get their access from it");
      } else if (earlierNames.contains(name)) {
        addProblem(account, "a version of " + path + " or of a derived key names it");
      } else if (peers.contains(account) && !server.isSelf(account)) {
        report.addWarning(account + " can still log in to a database of " + path
            + ", and is not rotated; if the application used it before, run: " + disableSql(account));
      }
    }
  }

  /** The statement is only a comment, because it would lock out an application that has not switched yet. */
  private void addProblem(String account, String evidence) throws SQLException {
    String problem = account + " can still log in and is not rotated, although " + evidence;
    report.add(new Problem(server.isSelf(account)
        ? problem + "; it is the administrator, so list its secret in the target, and rotate that with --revoke"
        : problem
            + "; list it in the target with a secret of its own, or once nothing uses it, end its connections and run: "
            + disableSql(account)));
  }

  private String disableSql(String account) throws SQLException {
    return server.loginStateSql(account,
        new LoginState(false, server.loginState(account).map(LoginState::limit).orElse(0L)));
  }
}
