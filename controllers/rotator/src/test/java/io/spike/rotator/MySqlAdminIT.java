package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("clients")
@Tag("nightly")
class MySqlAdminIT extends MySqlAdminCases {

  @Override
  TestDatabase startDatabase(int port) throws Exception {
    return TestDatabase.strictMySql(home, port, System.getenv().getOrDefault("SPIKE_TEST_MYSQLD", "mysqld"));
  }

  @Override
  String heading() {
    return "MySQL";
  }

  @Override
  String restoreOwnPasswordSql() {
    return "set password = '" + OLD + "'";
  }

  @Override
  String defaultRoleSql(String role, String user) {
    return "set default role " + role + " to " + user;
  }

  @Override
  String logSetting() {
    return "log_raw";
  }

  @Override
  void reducePrivileges(String name) throws SQLException {
    execute("drop role " + name + "_admin_role", "revoke all privileges, grant option from " + name + "_admin",
        "grant create user on *.* to " + name + "_admin");
  }

  @Test
  void connectionsAreNotEndedWithoutRole() throws Exception {
    runRecipe("direct");
    execute("drop role direct_admin_role", "grant connection_admin on *.* to direct_admin");
    try (DatabaseAdmin admin = open("direct"); Connection _ = connect("direct_a", OLD)) {
      assertThat(admin.reset("direct_a", NEW, true).warnings()).singleElement().asString().contains("CREATE ROLE");
    }
    repair("direct");
  }

  @Test
  void retainedPasswordIsDiscarded() throws Exception {
    runRecipe("retained");
    execute("alter user retained_a identified by 'Other-password-3' retain current password password history 5");
    try (DatabaseAdmin admin = open("retained")) {
      admin.reset("retained_a", NEW, false);
    }
    assertThat(database.accepts(credential("retained_a", OLD))).isFalse();
  }
}
