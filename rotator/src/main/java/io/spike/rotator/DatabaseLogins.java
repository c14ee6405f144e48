package io.spike.rotator;

import java.sql.Connection;
import java.sql.SQLException;

/** Tries credentials as an application would. Needs no administrator. */
record DatabaseLogins(TargetConfig.OfDatabase config) {

  Login tryPublished(String user, String password) {
    try (Connection session = config.database().connect(config.url(), config.database().loginName(user), password)) {
      Database.execute(session, "select 1");
      return new Login(Login.Outcome.ACCEPTED, "");
    } catch (SQLException e) {
      return new Login(config.database().isWrongPassword(e) ? Login.Outcome.REJECTED : Login.Outcome.UNREACHABLE,
          Database.describe(e, password));
    }
  }

  Login tryReplaced(String user, String password) {
    return tryPublished(user, password);
  }
}
