package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.AuditStream;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.identity.TrustRoot;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.KeeperServer;
import io.spike.store.crypto.SecretBytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DevRecoveryShardFileTest {

  private static final int OLD = 1;
  private static final int NEW = 2;

  @TempDir
  private Path parent;
  private DevDirectory directory;
  private DevIdentities identities;
  private Roles roles;
  private final List<KeeperServer> keepers = new ArrayList<>();
  private ClusterLayout layout;
  private DevShardFile recovery;

  @BeforeEach
  void startThreeKeepers() throws Exception {
    directory = DevDirectory.open(parent.resolve("cluster"), false);
    identities = DevIdentities.start(directory, new TrustRoot("spike.ist", ""), Duration.ofMinutes(10));
    roles = Roles.from(Environment.trustRoots(identities.trustRoot()));
    for (int i = 0; i < 3; i++) {
      keepers.add(KeeperServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null,
          identities.svidSource("/spike/keeper"), roles, new AuditStream(_ -> {}, true)));
    }
    layout = new ClusterLayout(new UUID(0, 1), List.of(),
        keepers.stream().map(keeper -> new ClusterLayout.Keeper("keeper", keeper.port())).toList());
    recovery = new DevShardFile(directory.shardFile(), layout, identities);
  }

  @AfterEach
  void end() throws Exception {
    recovery.close();
    keepers.forEach(KeeperServer::close);
    identities.close();
    directory.close();
  }

  @Test
  @Tag("slow")
  void refreshStoresRotatedShardsAndKeepsOldShardOfUnreachableKeeper() throws Exception {
    contribute(OLD, 1, 2, 3);
    assertThat(recovery.refresh()).isTrue();
    assertThat(lines()).containsExactly(line(1, OLD), line(2, OLD), line(3, OLD));
    contribute(NEW, 1, 2, 3);
    keepers.get(2).close();
    assertThat(recovery.refresh()).isFalse();
    assertThat(lines()).containsExactly(line(1, NEW), line(2, NEW), line(3, OLD));
  }

  @Test
  @Tag("slow")
  void refreshWithTooFewReachableShardsLeavesFileUnchanged() throws Exception {
    contribute(OLD, 1, 2, 3);
    recovery.refresh();
    contribute(NEW, 1);
    keepers.get(1).close();
    keepers.get(2).close();
    assertThat(recovery.refresh()).isFalse();
    assertThat(lines()).containsExactly(line(1, OLD), line(2, OLD), line(3, OLD));
  }

  @Test
  @Tag("slow")
  void refreshAtShutdownUpdatesButNeverCreatesFile() throws Exception {
    contribute(OLD, 1, 2, 3);
    recovery.refreshBeforeStop();
    assertThat(recovery.exists()).isFalse();
    recovery.refresh();
    contribute(NEW, 1, 2, 3);
    recovery.refreshBeforeStop();
    assertThat(lines()).containsExactly(line(1, NEW), line(2, NEW), line(3, NEW));
  }

  /** Sends these Keepers a shard for the root epoch. Every byte of the shard is the epoch number. */
  private void contribute(int epoch, int... indexes) throws Exception {
    List<URI> addresses = layout.keepers().stream().map(keeper -> URI.create(keeper.address())).toList();
    byte[] bytes = new byte[32];
    Arrays.fill(bytes, (byte) epoch);
    try (SvidSource nexus = identities.svidSource("/spike/nexus");
        KeeperClient client = new KeeperClient(nexus, roles, addresses);
        SecretBytes shard = SecretBytes.copyAndWipe(bytes)) {
      for (int index : indexes) {
        client.contribute(index, shard, epoch, 0);
      }
    }
  }

  private List<String> lines() throws Exception {
    return Files.readAllLines(directory.shardFile());
  }

  private static String line(int index, int epoch) {
    return "spike:" + index + ":" + "0%d".formatted(epoch).repeat(32);
  }
}
