package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.store.EventStore;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a fast clock is corrected, log time stands still. The work that needs checkpoints must go on. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // each test starts the cluster
class PausedLogTimeIT {

  private TestCluster cluster;
  private EventStore store;
  private AuditCaller superuser;

  @BeforeEach
  void signWithFastClockAndCorrectIt(@TempDir Path data) throws Exception {
    cluster = TestCluster.ready(data, 1);
    store = cluster.leaderStore();
    superuser = new AuditCaller(cluster, TestCluster.SUPERUSER);
    superuser.ok(AuditEndpoints.SET_AUDIT_STORAGE.target(), "{'sizeLimit':524288}");

    cluster.advanceAllClocks(Duration.ofHours(1));
    long written = put("tenants/gone/db");
    TestCluster.await("the write is signed", () -> store.log().checkpointState().treeSize() >= written);
    cluster.advanceAllClocks(Duration.ofHours(-1));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void erasureOfTenantCompletes() throws Exception {
    superuser.ok(Routes.TENANTS + "?action=erase", "{'name':'gone','confirm':'gone'}");

    TestCluster.await("the erasure is certified",
        () -> store.state().tenants().values().stream()
            .anyMatch(tenant -> tenant.lifecycle().certificateSequence() != 0));
  }

  @Test
  void newEntryCanBeProved() throws Exception {
    long written = put("tenants/kept/db");

    assertThat(superuser.post(Routes.AUDIT_SPAN, "{'first':%d,'last':%d}".formatted(written, written)).status())
        .isEqualTo(200);
  }

  private long put(String path) throws Exception {
    return Position.parse(superuser.put(path, "{'password':'1'}")).sequence();
  }
}
