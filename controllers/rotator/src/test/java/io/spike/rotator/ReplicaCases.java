package io.spike.rotator;

import static io.spike.rotator.DatabaseAdminCases.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.PublishedCredential;
import io.spike.api.PublishedCredential.State;
import io.spike.api.Rotation;
import io.spike.identity.dev.HeldPorts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Revocations at a database with a real replica, by an administrator who is no superuser. */
@SuppressWarnings("NullAway.Init")
abstract class ReplicaCases extends DatabaseFixture {
  private final HeldPorts replicaPorts = new HeldPorts();
  TestDatabase replica;

  abstract TestDatabase startReplica(Path home, int port) throws Exception;

  /** The heading of the database's recipe in the manual. */
  abstract String heading();

  abstract void setReplayPaused(boolean isPaused) throws SQLException;

  @BeforeAll
  void attachReplica(@TempDir Path home) throws Exception {
    replica = startReplica(home, replicaPorts.next());
  }

  @AfterAll
  void stopReplica() throws Exception {
    try (replicaPorts; TestDatabase _ = replica) {
      // Closes whatever has started.
    }
  }

  /** Follows the manual with only the primary in the target, and returns the secret's path. */
  String createByRecipe(String name) throws Exception {
    for (String statement : DatabaseAdminCases.recipe(heading(), name)) {
      database.execute(statement);
    }
    database.createUser(name + "_last", OLD);
    Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions()
        .untilAsserted(() -> replica.database.connect(replica.url, name + "_last", OLD).close());
    String path = "tenants/" + name + "/db";
    spike.put(path + "-admin", Map.of("username", name + "_admin", "password", OLD));
    spike.put(path, Map.of("username", name + "_a", "password", OLD));
    define(name, path + "-admin", path, name + "_a", name + "_b");
    spike.setRule(path, name, 0);
    spike.settle(path);
    return path;
  }

  void addHost(String name, String address, String fields) throws Exception {
    defineHosts(name, database.address() + "," + address, fields);
  }

  private void defineHosts(String name, String hosts, String fields) throws Exception {
    spike.defineTarget(name,
        "{kind: %2$s, url: '%3$s', admin: tenants/%1$s/db-admin, secrets: {tenants/%1$s/db: [%1$s_a, %1$s_b]}, %4$s}"
            .formatted(name, database.kind, database.url.replace(database.address(), hosts), fields));
  }

  Connection connectToReplica(String name) throws SQLException {
    return replica.database.connect(replica.url, name + "_a", OLD);
  }

  static PublishedCredential firstCredential(Rotation rotation) {
    return Objects.requireNonNull(rotation.verification()).credentials().getFirst();
  }

  private static String warnings(Rotation rotation) {
    return String.join("\n", Objects.requireNonNull(rotation.verification()).warnings());
  }

  @Test
  void revocationEndsSessionsOnListedReplica() throws Exception {
    String path = createByRecipe("listed");
    addHost("listed", replica.address(), "testUrl: '" + replica.url + "'");
    try (Connection leaver = connectToReplica("listed")) {
      Rotation revoked = spike.rotate(path, true);

      assertThat(leaver.isValid(0)).as("the session on the replica; %s", revoked).isFalse();
      assertThatThrownBy(() -> connectToReplica("listed")).isInstanceOf(SQLException.class);
      assertThat(warnings(revoked)).isEmpty();
      assertThat(firstCredential(revoked).state()).isEqualTo(State.REVOKED);
    }
  }

  @Test
  void unlistedReplicaLeavesRevocationUnverified() throws Exception {
    String path = createByRecipe("unlisted");
    try (Connection leaver = connectToReplica("unlisted")) {
      Rotation revoked = spike.rotate(path, true);

      assertThat(leaver.isValid(0)).isTrue();
      assertThat(firstCredential(revoked).state()).isEqualTo(State.REVOKED_UNVERIFIED);
      assertThat(warnings(revoked)).contains("replicas");
      assertThat(check("unlisted")).contains("WARNING: the database has replicas");
    }
  }

  @Test
  void routineRotationRevokesNothingWhileReplicaHasSession() throws Exception {
    String path = createByRecipe("routine");
    addHost("routine", replica.address(), "");
    try (Connection application = connectToReplica("routine")) {
      spike.rotate(path, false);
      spike.admin.rotations().rotate(path, false);

      assertThat(firstCredential(spike.settle(path)).state()).isEqualTo(State.REJECTED);
      assertThat(application.isValid(0)).isTrue();
    }
  }

  @Test
  void unreachableHostFailsRevocationUntilRepeated() throws Exception {
    String path = createByRecipe("down");
    String address = "127.0.0.1:" + replicaPorts.next();
    addHost("down", address, "");

    Rotation revoked = spike.rotate(path, true);

    assertThat(revoked.error()).contains("did not cover version 1");
    assertThat(warnings(revoked)).contains("host 2 of url");
    assertThat(check("down")).contains("PROBLEM: cannot log in at host 2 of url");
    addHost("down", replica.address(), "");
    spike.admin.rotations().rotate(path, true);
    assertThat(firstCredential(spike.settle(path)).state()).isEqualTo(State.REVOKED);
  }

  @Test
  void replicaIsNeverChangedInPlaceOfPrimary() throws Exception {
    String path = createByRecipe("alone");
    defineHosts("alone", "127.0.0.1:" + replicaPorts.next() + "," + replica.address(), "");

    assertThat(spike.rotate(path, true).error()).contains("read-only; repair the primary");

    assertThat(database.accepts(spike.read(path))).isTrue();
  }

  @Test
  @Tag("nightly")
  void laggingReplicaFailsRevocation() throws Exception {
    String path = createByRecipe("lagging");
    addHost("lagging", replica.address(), "");
    setReplayPaused(true);
    try {
      Rotation revoked = spike.rotate(path, true);

      connectToReplica("lagging").close();
      assertThat(revoked.error()).contains("did not cover version 1");
    } finally {
      setReplayPaused(false);
    }
  }
}
