package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Rotation;
import io.spike.identity.dev.HeldPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A planned move in the middle of a rotation, with a real PostgreSQL server. */
@Tag("nightly")
class FrozenClusterIT {

  private static final String ROLE = "spiffe://spike.ist/spike/pilot/role/";
  private static final String PATH = "tenants/shop/db";

  @Test
  void publishedPasswordWorksThroughoutMove(@TempDir Path databaseHome, @TempDir Path home, @TempDir Path newHome)
      throws Exception {
    Path target = Files.createDirectory(home.resolve("backups"));
    Path shards = home.resolve("shards");
    try (HeldPorts ports = new HeldPorts();
        TestDatabase database = TestDatabase.postgreSql(databaseHome, ports.next());
        RotatorFixture old = new RotatorFixture(home, "--set", "SPIKE_NEXUS_BACKUP_TARGET=" + target, "--set",
            "SPIKE_BACKUP_CONTINUOUS=true");
        RotatorFixture successor = new RotatorFixture(newHome, "--empty")) {
      old.exportShards(shards);
      database.createUser("app", "first");
      old.put("tenants/shop/admin", Map.of("username", "admin", "password", TestDatabase.ADMIN_PASSWORD));
      old.put(PATH, Map.of("username", "app", "password", "first"));
      old.defineTarget("db", "{kind: postgresql, url: '%s', admin: tenants/shop/admin, secrets: {%s: [app]}}"
          .formatted(database.url, PATH));
      old.setRule(PATH, "db", 0);
      Awaitility.await().atMost(Duration.ofMinutes(1))
          .until(() -> Objects.requireNonNull(old.admin.cluster().continuousBackup()).problem() == null);

      Rotation requested = old.admin.rotations().rotate(PATH, false);
      assertThatThrownBy(() -> old.rotator(step -> {
        if (step == Rotator.Step.APPLIED) {
          assertThat(old.cli("operator", "move", "start", "--yes").err()).contains("a credential is being rotated");
          assertThat(old.cli("operator", "move", "start", "--yes", "--force").orFail().err())
              .contains("unfinished rotations: 1");
        }
      }).rotate(requested)).hasMessageContaining("frozen for a planned move");
      old.reconciler(InstantSource.system()).reconcile(PATH);
      assertThat(database.accepts(old.read(PATH))).isTrue();

      assertThat(
          successor.cluster.spikeAs(ROLE + "restore", "operator", "backup", "restore", "--from", target.toString(),
              "--temp-dir", newHome.toString(), "--yes").orFail().out())
          .contains("No write is lost");
      successor.submitShard(shards).orFail();
      Files.writeString(successor.targets, Files.readString(old.targets));
      successor.cli("secret", "rotation", "resume").orFail();
      successor.resume(PATH);
      assertThat(successor.read(PATH).get("password")).isNotEqualTo("first");
      assertThat(database.accepts(successor.read(PATH))).isTrue();
    }
  }
}
