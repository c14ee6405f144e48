package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.cluster.DiskSpace.Level;
import io.spike.store.EventStore;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node on a small file system, through each level of a filling disk. */
@Tag("chaos")
class FillingDiskIT {

  /** The reserve is 32 MiB. */
  private static final long DISK_BYTES = 128L << 20;
  private static final String LARGE = "{\"data\":{\"v\":\"" + "x".repeat(100_000) + "\"}}";
  private static final String SMALL = "{'data':{'v':'x'}}";

  @TempDir
  private Path directory = Path.of("");
  private long reads;

  @Test
  void endlessWriterStopsNoOtherTenant() throws Exception {
    Optional<String> error = Disk.mountError(directory);
    Prerequisites.require(error.isEmpty(), "mounting (" + error.orElse("") + ")");
    try (Disk disk = Disk.mountAt(Files.createDirectory(data()))) {
      disk.resize(DISK_BYTES);
      try (TestCluster cluster = TestCluster.ready(data(), 1, Map.of("SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "256KiB",
          "SPIKE_NEXUS_RAFT_SEGMENT_BYTES", "1048576", "SPIKE_NEXUS_RAFT_KEPT_ENTRIES", "20"))) {
        StorageTenant noisy = new StorageTenant(cluster, "noisy");
        StorageTenant quiet = new StorageTenant(cluster, "quiet");
        RawHttps reader = quiet.logIn(quiet.newSecretId());
        setFreeMebibytes(80);

        Response response;
        do {
          response = noisy.pilot.client().text("POST", "/v1/noisy/secret/data/big", LARGE);
          read(quiet, reader);
        } while (response.status() == 200);
        assertThat(response.body()).contains("fastest-growing");
        quiet.post(200, "secret/data/new", SMALL);

        eraseOneValue(noisy, quiet, reader);

        fillUntil(cluster, 44, Level.READ_ONLY);
        assertThat(quiet.post(503, "secret/data/new", SMALL).body()).contains("disks are nearly full");
        read(quiet, reader);

        fillUntil(cluster, 24, Level.RESERVE);
        quiet.vault(reader, 200, "GET", "sys/health", "");
        renewUntilRefusedThenRevoke(noisy);
        quiet.vault(reader, 200, "POST", "auth/token/renew-self", "");
        read(quiet, quiet.logIn(quiet.newSecretId()));
        await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> assertThat(auditedReads(quiet)).isEqualTo(reads));

        fillUntil(cluster, 12, Level.EXHAUSTED);
        quiet.vault(reader, 503, "GET", "secret/data/db", "");
        quiet.vault(reader, 503, "GET", "sys/health", "");
        noisy.pilot.ok(Routes.POLICIES, StorageTenant.policy("^db$"));
        noisy.vault(noisy.pilot.client(), 204, "DELETE", "secret/metadata/big", "");
        assertThat(noisy.used("stored-bytes")).isLessThan(1 << 20);

        Files.delete(data().resolve("ballast"));
        await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> noisy.post(200, "secret/data/big", LARGE));
      }
    }
  }

  /** That rewrites the files of all values. */
  private void eraseOneValue(StorageTenant noisy, StorageTenant quiet, RawHttps reader) throws Exception {
    noisy.post(204, "secret/destroy/big", "{'versions':[1]}");
    EventStore store = noisy.cluster.node(0).store();
    long removal = store.state().requireCluster().lastRemovalSequence();
    await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> {
      read(quiet, reader);
      return store.log().purgedSequenceByNode().values().stream().anyMatch(erased -> erased >= removal);
    });
  }

  private static void renewUntilRefusedThenRevoke(StorageTenant noisy) throws Exception {
    RawHttps workload = noisy.logIn(noisy.newSecretId());
    Response response;
    do {
      response = workload.text("POST", "/v1/auth/token/renew-self", "");
    } while (response.status() == 200);
    assertThat(response.body()).contains("hourly allowance");
    noisy.vault(workload, 204, "POST", "auth/token/revoke-self", "");
    noisy.pilot.ok(Routes.ISSUERS + "?action=block", "{'tenant':'noisy','issuer':'approle','subject':'web'}");
  }

  private void read(StorageTenant tenant, RawHttps client) throws Exception {
    tenant.vault(client, 200, "GET", "secret/data/db", "");
    reads++;
  }

  private static long auditedReads(StorageTenant tenant) throws Exception {
    return tenant.pilot.uses("{'path':'tenants/quiet/db'}").uses().stream().filter(SecretUse::read)
        .mapToLong(SecretUse::count).sum();
  }

  /** Adjusts until the level holds, because the node frees what it can meanwhile. */
  private void fillUntil(TestCluster cluster, long freeMebibytes, Level level) {
    await().atMost(TestCluster.TIMEOUT).during(Duration.ofSeconds(1)).until(() -> {
      setFreeMebibytes(freeMebibytes);
      return cluster.node(0).state().quorumDiskSpace().level() == level;
    });
  }

  private void setFreeMebibytes(long free) throws IOException {
    long excess = data().toFile().getUsableSpace() - (free << 20);
    try (FileChannel ballast = FileChannel.open(data().resolve("ballast"), StandardOpenOption.CREATE,
        StandardOpenOption.APPEND)) {
      if (excess > 0) {
        ballast.write(ByteBuffer.allocate(Math.toIntExact(excess)));
      } else {
        ballast.truncate(Math.max(0, ballast.size() + excess));
      }
    }
  }

  private Path data() {
    return directory.resolve("data");
  }
}
