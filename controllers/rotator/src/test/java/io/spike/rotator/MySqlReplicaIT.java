package io.spike.rotator;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("clients")
@Tag("nightly")
class MySqlReplicaIT extends ReplicaCases {
  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.mySql(home, port, System.getenv().getOrDefault("SPIKE_TEST_MYSQLD", "mysqld"));
  }

  @Override
  TestDatabase startReplica(Path home, int port) throws Exception {
    TestDatabase started = startDatabase(home, port);
    List<String> position = database.query("show binary log status").getFirst();
    started.execute("""
        change replication source to source_host = '127.0.0.1', source_port = %s, source_user = 'admin',
          source_password = '%s', source_log_file = '%s', source_log_pos = %s, get_source_public_key = 1"""
        .formatted(database.address().split(":", -1)[1], TestDatabase.ADMIN_PASSWORD, position.get(0),
            position.get(1)));
    started.execute("start replica");
    started.execute("set global read_only = 1");
    return started;
  }

  @Override
  String heading() {
    return "MySQL";
  }

  @Override
  void setReplayPaused(boolean isPaused) throws SQLException {
    replica.execute((isPaused ? "stop" : "start") + " replica sql_thread");
  }
}
