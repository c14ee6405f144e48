package io.spike.rotator;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("clients")
@Tag("nightly")
class MariaDbReplicaIT extends ReplicaCases {
  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.mySql(home, port, "mariadbd");
  }

  @Override
  TestDatabase startReplica(Path home, int port) throws Exception {
    TestDatabase started = startDatabase(home, port);
    List<String> position = database.query("show master status").getFirst();
    started.execute("""
        change master to master_host = '127.0.0.1', master_port = %s, master_user = 'admin',
          master_password = '%s', master_log_file = '%s', master_log_pos = %s"""
        .formatted(database.address().split(":", -1)[1], TestDatabase.ADMIN_PASSWORD, position.get(0),
            position.get(1)));
    started.execute("start replica");
    started.execute("set global read_only = 1");
    return started;
  }

  @Override
  String heading() {
    return "MariaDB";
  }

  @Override
  void setReplayPaused(boolean isPaused) throws SQLException {
    replica.execute((isPaused ? "stop" : "start") + " replica sql_thread");
  }
}
