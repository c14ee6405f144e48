package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSvidSource;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.peer.Grpc;
import io.spike.raft.peer.PeerChannel;
import io.spike.raft.peer.Transport;
import io.spike.raft.snapshot.SnapshotService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class PeerCertificateRotationIT {

  @Test
  @Tag("nightly")
  void frequentCertificateRotationFailsNoRequest(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withConnectionMaxAge(Duration.ofSeconds(2)));
        var timer = Executors.newSingleThreadScheduledExecutor()) {
      timer.scheduleAtFixedRate(() -> cluster.authority().rotateSvids(), 1, 1, TimeUnit.SECONDS);
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
      AtomicInteger written = new AtomicInteger();
      while (System.nanoTime() < end) {
        for (String node : cluster.names()) {
          cluster.write(node, "r" + written.incrementAndGet());
          assertThat(cluster.read(node)).isGreaterThanOrEqualTo(written.get());
        }
      }
      cluster.awaitEqual(written.get());
      timer.shutdownNow();
    }
  }

  @Test
  void peerIsRejectedOnOpenConnectionOnceItsCaIsUntrusted(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      RaftSettings settings = cluster.settings(name);
      try (DevSvidSource peer = cluster.authority().svidSource(SpiffeId.parse("spiffe://spike.ist/spike/nexus/other"));
          PeerChannel channel = new PeerChannel(settings.localMember().raftAddress(),
              Transport.clientSslContext(peer, _ -> true),
              Grpc.addressedTo(settings.groupId(), name), () -> null)) {
        assertThatThrownBy(() -> requestNewest(channel)).hasMessageContaining("this node's latest snapshot at index");
        cluster.identityOf(name).replaceBundles(
            Map.of("spike.ist", DevAuthority.create("spike.ist", Duration.ofHours(1)).x509Bundle()));
        assertThatThrownBy(() -> requestNewest(channel)).hasMessageContaining("UNAUTHENTICATED");
      }
    }
  }

  @Test
  void rotatingAndRemovingOldCaDoesNotLoseQuorum(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory)) {
      for (String node : cluster.names()) {
        cluster.write(node, "before-" + node);
        cluster.read(node);
      }

      cluster.authority().prepareAuthority();
      cluster.authority().rotateAuthority();
      cluster.authority().retireOldAuthorities();

      for (String node : cluster.names()) {
        await().atMost(TestCluster.TIMEOUT).ignoreExceptions().untilAsserted(() -> {
          cluster.write(node, "after-" + node);
          assertThat(cluster.read(node)).isGreaterThan(cluster.names().size());
        });
      }
    }
  }

  private static void requestNewest(PeerChannel channel) {
    ClientCalls.blockingUnaryCall(channel.forCall(), Grpc.NEWEST_METHOD, CallOptions.DEFAULT,
        SnapshotService.newestRequest(0));
  }

  @Test
  void peerWithWorkloadCertificateIsRejected(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      RaftSettings settings = cluster.settings(name);
      try (DevSvidSource workload = cluster.authority().svidSource(SpiffeId.parse("spiffe://spike.ist/workload/web"));
          PeerChannel channel = new PeerChannel(settings.localMember().raftAddress(),
              Transport.clientSslContext(workload, _ -> true), Grpc.addressedTo(settings.groupId(), name),
              () -> null)) {
        assertThatThrownBy(() -> requestNewest(channel)).hasMessageContaining("UNAVAILABLE");
      }
    }
  }
}
