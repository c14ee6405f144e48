package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.PublishedCredential.State;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

  @Test
  void routineRotationRevokesNothingWhileReplicaLags() throws Exception {
    String path = createByRecipe("behind");
    addHost("behind", replica.address(), "");
    setReplayPaused(true);
    try {
      spike.rotate(path, false);
      spike.admin.rotations().rotate(path, false);

      assertThat(firstCredential(spike.settle(path)).state()).isEqualTo(State.REJECTED);
      connectToReplica("behind").close();
    } finally {
      setReplayPaused(false);
    }
  }
}
