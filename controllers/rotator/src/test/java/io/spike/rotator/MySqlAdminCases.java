package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import org.junit.jupiter.api.Test;

/** What holds for MySQL and MariaDB, with password validation. */
abstract class MySqlAdminCases extends DatabaseAdminCases {

  abstract String defaultRoleSql(String role, String user);

  /** The setting with which the server logs passwords. */
  abstract String logSetting();

  @Override
  String disableSql(String user) {
    return "alter user " + user + " account lock";
  }

  @Override
  String takeLockSql(long key) {
    return "select get_lock('spike-rotator-" + Long.toHexString(key) + "', 60)";
  }

  @Test
  void passwordNeedsSymbol() throws Exception {
    runRecipe("symbol");
    try (DatabaseAdmin admin = open("symbol")) {
      assertThat(admin.isValidPassword("OnlyLetters123")).isFalse();
      assertThatThrownBy(() -> admin.reset("symbol_a", "OnlyLetters123", true)).hasMessageContaining("policy");
      connect("symbol_a", OLD).close();
      for (int i = 0; i < 20; i++) {
        admin.setPassword("symbol_a", admin.newPassword(16));
      }
    }
  }

  @Test
  void textNeedsTlsOrPermission() throws Exception {
    runRecipe("clear");
    String withoutTls = plainUrl() + "?sslMode=disable&allowPublicKeyRetrieval=true";
    execute("set global require_secure_transport = 0");
    try {
      assertThatThrownBy(() -> open("clear", withoutTls, "allowCleartext: false"))
          .hasMessageContaining("as text without TLS");
      open("clear", withoutTls, "allowCleartext: true").close();
      open("clear", withoutTls, "").close();
      open("clear", plainUrl(), "allowCleartext: false").close();
    } finally {
      execute("set global require_secure_transport = 1");
    }
  }

  @Test
  void serverThatLogsPasswordsIsRefused() throws Exception {
    runRecipe("logged");
    execute("set global " + logSetting() + " = 1");
    try {
      assertThatThrownBy(() -> open("logged")).hasMessageContaining(logSetting());
    } finally {
      execute("set global " + logSetting() + " = 0");
    }
  }

  @Test
  void missingGrantsBlockSwitchUntilRepaired() throws Exception {
    runRecipe("reader");
    execute("create database d", "create table d.`a`` ON b`(`x, Y)` int, z int)", "create table d.t(id int)",
        "create function d.f() returns int deterministic return 1", "grant execute on function d.f to reader_a",
        "grant select (`x, Y)`, z), delete on d.`a`` ON b` to reader_a", "create role extra",
        "grant select on d.t to extra",
        "grant extra to reader_a, reader_b", defaultRoleSql("extra", "reader_a"));

    assertSwitchNeedsRepair("reader", "reader_b lacks", "select d.f(), `x, Y)`, z, id from d.`a`` ON b`, d.t");
  }

  /** The user and the procedure stand in for those of Amazon RDS. */
  @Test
  void rdsProcedureEndsConnections() throws Exception {
    runRecipe("rds");
    reducePrivileges("rds");
    execute("grant process on *.* to rds_admin", "grant select on mysql.* to rds_admin",
        "create user rdsadmin@localhost identified by '" + NEW + "'",
        "create procedure mysql.rds_kill(thread bigint) kill connection thread");
    try (Connection leaver = connect("rds_a", OLD)) {
      assertThat(check("rds", 10)).filteredOn(line -> !line.startsWith("--")).singleElement().asString()
          .contains("mysql.rds_kill");
      repair("rds");
      try (DatabaseAdmin admin = open("rds")) {
        assertThat(admin.reset("rds_a", NEW, true).warnings()).isEmpty();
      }
      assertThat(leaver.isValid(0)).isFalse();
    } finally {
      execute("drop procedure mysql.rds_kill", "drop user rdsadmin@localhost");
    }
  }

  @Test
  void checkNamesOtherUserOfSameDatabase() throws Exception {
    runRecipe("original");
    execute("create user original identified by '" + OLD + "'", "grant all on original.* to original");

    assertThat(check("original", 0)).anyMatch(line -> line.contains("WARNING: original can still log in"));
  }
}
