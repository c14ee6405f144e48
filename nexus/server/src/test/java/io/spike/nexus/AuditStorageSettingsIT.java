package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit size limit and archive, from the node's settings and through the API. */
@Tag("faults")
class AuditStorageSettingsIT {

  private static final String STORAGE = "/v1/audit/storage";
  private static final String RETENTION = "/v1/audit/retention";

  @TempDir
  private Path directory = Path.of("");

  private static RawHttps.Response post(RawHttps client, String path, String json) throws Exception {
    return client.post(path, json.replace('\'', '"'));
  }

  @Test
  void newClusterGetsLimitAndOmittedSettingsStay() throws Exception {
    Path archive = directory.resolve("archive");
    try (TestCluster cluster = TestCluster.ready(directory, 1,
        Map.of("SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "1MiB", "SPIKE_NEXUS_AUDIT_ARCHIVE", archive.toString()))) {
      TestCluster.await("the limit is set", () -> cluster.leaderStore().log().storage().archives());
      RawHttps client = cluster.client(0, TestCluster.SUPERUSER);
      assertThat(post(client, STORAGE, "{'archive':false}").body()).contains("\"sizeLimit\":1048576,\"archive\":false");
      assertThat(post(client, STORAGE, "{}").status()).isEqualTo(400);
      assertThat(post(client, STORAGE, "{'sizeLimit':100}").status()).isEqualTo(400);

      RawHttps.Response outage = post(client, STORAGE, "{'archive':true}");
      assertThat(outage.status()).isEqualTo(503);
      assertThat(outage.header("X-Spike-Message")).contains(archive + " does not exist");
      Files.createDirectory(archive);
      assertThat(post(client, STORAGE, "{'archive':true}").status()).isEqualTo(200);
      assertThat(archive).isEmptyDirectory();
      assertThat(post(client, STORAGE, "{'sizeLimit':" + (1L << 52) + "}").body()).contains("\"archive\":true",
          "does not fit");

      RawHttps auditor = cluster.client(0, TestCluster.SUPERUSER.replace("superuser", "auditor"));
      assertThat(post(auditor, STORAGE + "?action=get", "{}").status()).isEqualTo(200);
      assertThat(post(auditor, STORAGE, "{'sizeLimit':0}").status()).isEqualTo(401);

      assertThat(post(client, RETENTION, "{'keepSummary':true}").status()).isEqualTo(200);
      assertThat(post(client, RETENTION, "{'answers':9}").body()).contains("\"keepSummary\":true");
      assertThat(post(client, RETENTION, "{'keepSummary':false}").body())
          .isEqualTo("{\"tenant\":\"\",\"answers\":9,\"denials\":0}");
    }
  }

  @Test
  void newClusterIsLimitedByDefault() throws Exception {
    try (TestCluster cluster = TestCluster.asInProduction(directory, 1, FeatureLevel.NEWEST)) {
      RawHttps client = cluster.client(0, TestCluster.SUPERUSER);
      TestCluster.await("the limit is set", () -> cluster.leaderStore().log().storage().enabled());

      assertThat(post(client, STORAGE + "?action=get", "{}").body())
          .contains("\"sizeLimit\":" + directory.toFile().getTotalSpace() / 100 * 15 + ",");
      assertThat(client.get("/v1/cluster").body()).doesNotContain("no-audit-limit");
    }
  }

  @Test
  void upgradedClusterCompactsAndReportsMissingLimit() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 1, FeatureLevel.DEFAULT_COMPACTION - 1)) {
      cluster.stop(0);
      cluster.setVariable("SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "15%");
      cluster.setMaxFeatureLevel(FeatureLevel.NEWEST);
      cluster.restart(0);
      cluster.awaitServing();
      TestCluster.await("compaction is on", () -> cluster.leaderStore().log().storage().enabled());
      RawHttps client = cluster.client(0, TestCluster.SUPERUSER);
      assertThat(post(client, STORAGE + "?action=get", "{}").body()).contains("\"sizeLimit\":0,");
      assertThat(client.get("/v1/cluster").body()).contains("no-audit-limit");

      assertThat(post(client, STORAGE, "{'sizeLimit':0}").status()).isEqualTo(200);

      assertThat(client.get("/v1/cluster").body()).doesNotContain("no-audit-limit");
    }
  }

  @Test
  void archivingNeedsConfiguredArchive() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 1)) {
      assertThat(post(cluster.client(0, TestCluster.SUPERUSER), STORAGE, "{'archive':true}").header("X-Spike-Message"))
          .contains("set SPIKE_NEXUS_AUDIT_ARCHIVE");
    }
  }
}
