package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is removed from the cluster closes its store before it stops listening. */
@Tag("faults")
class ClosedStoreIT {

  @Test
  void routeLookupInClosedStoreReturns503(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 1)) {
      RawHttps client = cluster.client(0, TestCluster.SUPERUSER);
      assertThat(client.text("GET", "/v1/secret/data/db", "").status()).isEqualTo(404);

      cluster.node(0).store().log().close();

      assertThat(client.text("GET", "/v1/secret/data/db", "").status()).isEqualTo(503);
    }
  }
}
