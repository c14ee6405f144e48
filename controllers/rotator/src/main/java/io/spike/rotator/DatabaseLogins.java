package io.spike.rotator;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Tries credentials as an application would, without an administrator. A call causes at most one failed authentication
 * on each route, since more could lock the account.
 */
record DatabaseLogins(TargetConfig.OfDatabase config) {

  private static final String AT_TEST_URL = "through testUrl: ";
  private static final Login ACCEPTED = new Login(Login.Outcome.ACCEPTED, "");

  /** Accepted only if a query works on every route. Stops at the first failure. */
  Login tryPublished(String user, String password) {
    for (DatabaseUrl route : config.routes()) {
      Login login = tryRoute(route, user, password, true);
      if (login.outcome() != Login.Outcome.ACCEPTED) {
        return login;
      }
    }
    return ACCEPTED;
  }

  /** Omits {@code testUrl}, where a pooler would learn the password and use it for its older clients. */
  Login tryDirect(String user, String password) {
    return tryRoute(config.directRoute(), user, password, true);
  }

  /** Accepted if any route accepts it, and rejected only if all reject it. */
  Login tryReplaced(String user, String password) {
    List<Login> failures = new ArrayList<>();
    for (DatabaseUrl route : config.routes()) {
      Login login = tryRoute(route, user, password, false);
      if (login.outcome() == Login.Outcome.ACCEPTED) {
        return login;
      }
      failures.add(login);
    }
    return failures.stream().filter(login -> login.outcome() == Login.Outcome.UNREACHABLE).findFirst()
        .orElse(failures.getFirst());
  }

  private Login tryRoute(DatabaseUrl route, String user, String password, boolean isPublished) {
    Database database = config.database();
    boolean isTestUrl = !route.equals(config.directRoute());
    String error = "";
    // The drivers would repeat a wrong password on each host.
    for (DatabaseUrl host : (isPublished ? route : database.forReplacedPassword(route)).splitByHost()) {
      try (Connection session = database.connect(host, database.loginName(user), password)) {
        if (isPublished) {
          Database.execute(session, "select 1");
        }
        return ACCEPTED;
      } catch (SQLException e) {
        error = (isTestUrl ? AT_TEST_URL : "") + Database.describe(e, password);
        if (database.isWrongPassword(e)) {
          return new Login(Login.Outcome.REJECTED, error, isTestUrl);
        }
      }
    }
    return new Login(Login.Outcome.UNREACHABLE, error, isTestUrl);
  }
}
