package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.spike.api.Routes;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.testkit.DocumentedMetrics;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Some metrics exist only with backups or a server certificate, which the shared cluster does not have. */
@Tag("clients")
class DocumentedMetricsIT {

  @Test
  void leaderExportsEveryDocumentedMetric(@TempDir Path directory) throws Exception {
    Map<String, String> variables = new HashMap<>(new WebAuthority(directory.resolve("web")).nodeVariables());
    variables.put("SPIKE_NEXUS_BACKUP_TARGET", Files.createDirectory(directory.resolve("backups")).toString());
    variables.put("SPIKE_BACKUP_CONTINUOUS", "true");
    try (TestCluster cluster = TestCluster.ready(directory.resolve("data"), 3, variables)) {
      AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
      admin.ok("/v1/tenants", "{'name':'acme','limits':{'bytes':1000,'secrets':10,'stored-bytes':100000000}}");
      admin.ok(SecretEndpoints.WRITE_TYPED.target(),
          "{'path':'tenants/acme/db','data':{'k':'v'},'attributes':{'expirationDate':'2200-01-01T00:00:00Z'}}");

      await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
        int index = cluster.leader();
        // A node counts only the requests that it has served itself.
        cluster.client(index, TestCluster.SUPERUSER).post(Routes.SECRETS + "?action=get",
            "{\"path\":\"tenants/acme/db\"}");
        NexusNode leader = cluster.node(index);
        leader.wakeMetricScans();
        URI metrics = URI.create("http://127.0.0.1:" + leader.healthPort().orElseThrow() + "/metrics");
        try (InputStream response = metrics.toURL().openStream()) {
          DocumentedMetrics.NEXUS.assertExportedIn(new String(response.readAllBytes(), UTF_8));
        }
      });
    }
  }
}
