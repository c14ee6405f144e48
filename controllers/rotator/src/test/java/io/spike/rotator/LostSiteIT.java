package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.dev.HeldPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loses the cluster at the moment when only PostgreSQL and the pending value know a password. */
@Tag("nightly")
class LostSiteIT {

  private static final String ROLE = "spiffe://spike.ist/spike/pilot/role/";
  private static final String ADMIN = "tenants/shop/admin";

  @Test
  void administratorsPendingPasswordSurvives(@TempDir Path databaseHome, @TempDir Path home, @TempDir Path newHome)
      throws Exception {
    Path target = Files.createDirectory(home.resolve("target"));
    Path remains = home.resolve("remains");
    Path shards = home.resolve("shards");
    try (HeldPorts ports = new HeldPorts();
        TestDatabase database = TestDatabase.postgreSql(databaseHome, ports.next())) {
      String definition = "{kind: postgresql, url: '%s', admin: %s, secrets: {%s: [admin]}}".formatted(database.url,
          ADMIN, ADMIN);
      try (RotatorFixture lost = new RotatorFixture(home, "--set", "SPIKE_NEXUS_BACKUP_TARGET=" + target, "--set",
          "SPIKE_BACKUP_CONTINUOUS=true")) {
        lost.exportShards(shards);
        lost.defineTarget("db", definition);
        lost.put(ADMIN, Map.of("username", "admin", "password", TestDatabase.ADMIN_PASSWORD));
        lost.setRule(ADMIN, "db", 0);
        // Warms up, so that the next rotation is quicker than a routine upload.
        lost.rotate(ADMIN, false);
        Awaitility.await().atMost(Duration.ofMinutes(2))
            .until(() -> Objects.requireNonNull(lost.admin.cluster().continuousBackup()).unsafeAgeMillis() == 0);

        assertThatThrownBy(
            () -> lost.crashingAfter(Rotator.Step.APPLIED).rotate(lost.admin.rotations().rotate(ADMIN, false)))
            .isInstanceOf(RotatorFixture.Crash.class);
        Files.move(target, remains);
        assertThat(database.accepts(lost.read(ADMIN))).isFalse();
      }

      try (RotatorFixture restored = new RotatorFixture(newHome, "--empty")) {
        restored.cluster.spikeAs(ROLE + "restore", "operator", "backup", "restore", "--from", remains.toString(),
            "--temp-dir", newHome.toString(), "--yes").orFail();
        restored.submitShard(shards).orFail();
        restored.defineTarget("db", definition);
        restored.cli("secret", "rotation", "resume").orFail();
        restored.resume(ADMIN);

        assertThat(database.accepts(restored.read(ADMIN))).isTrue();
      }
    }
  }
}
