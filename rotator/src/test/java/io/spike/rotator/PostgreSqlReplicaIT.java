package io.spike.rotator;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

@Tag("clients")
class PostgreSqlReplicaIT extends ReplicaCases {
  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.postgreSql(home, port);
  }

  @Override
  TestDatabase startReplica(Path home, int port) throws Exception {
    return database.startStandby(home, port);
  }

  @Override
  String heading() {
    return "PostgreSQL";
  }

  @Override
  void setReplayPaused(boolean isPaused) throws SQLException {
    replica.execute(isPaused ? "select pg_wal_replay_pause()" : "select pg_wal_replay_resume()");
  }
}
