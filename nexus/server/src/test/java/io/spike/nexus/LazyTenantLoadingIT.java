package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.secret.ExpirationScanner;
import io.spike.nexus.secret.MetadataReader;
import io.spike.store.EventStore;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restarted node unwraps a tenant's keys for a request, and not for its own tasks or reports. */
@Tag("faults")
class LazyTenantLoadingIT {

  private static final int TENANTS = 5;
  private static final String SECRETS = "/v1/store/secrets";

  @TempDir
  Path data;

  @Test
  void restartedNodeLoadsOnlyRequestedTenant() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      RawHttps pilot = cluster.client(0, TestCluster.SUPERUSER);
      for (int i = 0; i < TENANTS; i++) {
        assertThat(pilot.post("/v1/tenants", "{\"name\":\"t" + i + "\"}").status()).isEqualTo(200);
      }
      cluster.stop(0);
      cluster.start(0);
      cluster.awaitServing();

      EventStore store = cluster.node(0).store();
      assertThat(new ExpirationScanner(store, new MetadataReader(store, Instant::now)).scan().summaries()).isEmpty();
      URI metrics = URI.create("http://127.0.0.1:" + cluster.node(0).healthPort().orElseThrow() + "/metrics");
      try (InputStream in = metrics.toURL().openStream()) {
        assertThat(new String(in.readAllBytes(), UTF_8)).contains("spike_tenant_secrets{tenant=\"t4\"}");
      }
      assertThat(store.sealManager().deferredTenantCount()).isEqualTo(TENANTS);

      assertThat(pilot.post(SECRETS, "{\"path\":\"tenants/t2/db\",\"values\":{\"v\":\"x\"}}").status()).isEqualTo(200);
      assertThat(pilot.post(SECRETS + "?action=get", "{\"path\":\"tenants/t2/db\"}").body())
          .isEqualTo("{\"data\":{\"v\":\"x\"}}");
      assertThat(store.sealManager().deferredTenantCount()).isEqualTo(TENANTS - 1);
    }
  }
}
