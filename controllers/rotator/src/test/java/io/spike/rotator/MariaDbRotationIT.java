package io.spike.rotator;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("clients")
@Tag("nightly")
class MariaDbRotationIT extends DatabaseRotationCases {

  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.mySql(home, port, "mariadbd");
  }
}
