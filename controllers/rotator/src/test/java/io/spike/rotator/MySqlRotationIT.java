package io.spike.rotator;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("clients")
@Tag("nightly")
class MySqlRotationIT extends DatabaseRotationCases {

  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    // MariaDB installs a program of the same name.
    return TestDatabase.mySql(home, port, System.getenv().getOrDefault("SPIKE_TEST_MYSQLD", "mysqld"));
  }
}
