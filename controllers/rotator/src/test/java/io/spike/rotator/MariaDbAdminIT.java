package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("clients")
@Tag("nightly")
class MariaDbAdminIT extends MySqlAdminCases {

  @Override
  TestDatabase startDatabase(int port) throws Exception {
    return TestDatabase.strictMySql(home, port, "mariadbd");
  }

  @Override
  String heading() {
    return "MariaDB";
  }

  @Override
  String restoreOwnPasswordSql() {
    return "set password = password('" + OLD + "')";
  }

  @Override
  String defaultRoleSql(String role, String user) {
    return "set default role " + role + " for " + user;
  }

  @Override
  String logSetting() {
    return "general_log";
  }

  @Override
  void reducePrivileges(String name) throws SQLException {
    execute("revoke all privileges, grant option from " + name + "_admin",
        "grant update on mysql.* to " + name + "_admin");
  }

  @Test
  void secondPasswordIsReported() throws Exception {
    runRecipe("second");
    execute("install soname 'auth_ed25519'",
        "alter user second_a identified via mysql_native_password using password('%1$s') or ed25519 using password('%1$s')"
            .formatted(OLD));
    try (DatabaseAdmin admin = open("second")) {
      DatabaseAdmin.Reset reset = admin.reset("second_a", NEW, true);
      assertThat(reset.isComplete()).isFalse();
      assertThat(reset.warnings()).singleElement().asString().contains("several authentication methods");
    }
  }
}
