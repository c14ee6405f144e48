package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DevClusterLayoutTest {

  @TempDir
  private Path directory;

  @Test
  void assignsDistinctPorts() throws Exception {
    try (PortReservations ports = new PortReservations()) {
      ClusterLayout layout = ClusterLayout.allocate(ClusterLayout.FIRST_PORT, 9, 9, ports);
      IntStream all = IntStream.concat(layout.keepers().stream().mapToInt(ClusterLayout.Keeper::port),
          layout.nodes().stream()
              .flatMapToInt(node -> IntStream.of(node.apiPort(), node.raftPort(), node.healthPort())));
      assertThat(all.boxed()).doesNotHaveDuplicates().hasSize(36);
    }
  }

  @Test
  void skipsPortInUse() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PortReservations ports = new PortReservations()) {
      assertThat(ports.reserveNextFree(taken.getLocalPort())).isGreaterThan(taken.getLocalPort());
    }
  }

  @Test
  void skipsPortReservedByAnotherCluster() throws Exception {
    try (DatagramSocket chosen = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        PortReservations ports = new PortReservations()) {
      assertThat(ports.reserveNextFree(chosen.getLocalPort())).isGreaterThan(chosen.getLocalPort());
    }
  }

  @Test
  void storeAndLoadRoundTrip() throws Exception {
    try (PortReservations ports = new PortReservations()) {
      ClusterLayout layout = ClusterLayout.allocate(ClusterLayout.FIRST_PORT, 3, 5, ports);
      layout.store(directory);
      assertThat(ClusterLayout.load(directory)).isEqualTo(layout);
      assertThat(layout.threshold()).isEqualTo(3);
    }
  }

  @Test
  void storeReplacesFileAtomically() throws Exception {
    ClusterLayout one = new ClusterLayout(new java.util.UUID(0, 1), java.util.List.of(), java.util.List.of());
    one.store(directory);
    try (java.io.BufferedReader before = Files.newBufferedReader(directory.resolve(ClusterLayout.FILE))) {
      new ClusterLayout(new java.util.UUID(0, 2), java.util.List.of(), java.util.List.of()).store(directory);
      assertThat(before.lines()).contains("group=" + one.group());
    }
    assertThat(directory).isDirectoryNotContaining("glob:**.new");
  }

  @Test
  @Tag("slow")
  void portInUseErrorNamesPortAndNode() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PortReservations ports = new PortReservations()) {
      ClusterLayout layout = new ClusterLayout(java.util.UUID.randomUUID(), java.util.List.of(),
          java.util.List.of(new ClusterLayout.Keeper("keeper-1", taken.getLocalPort())));
      assertThatThrownBy(() -> layout.reservePorts(ports)).isInstanceOf(DevException.class)
          .hasMessageContaining("port " + taken.getLocalPort() + " of keeper-1 is in use");
    }
  }

  @Test
  @Tag("slow")
  void nodeStartIsUnaffectedByPortConflictOfAnotherNode() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PortReservations ports = new PortReservations()) {
      ClusterLayout layout = new ClusterLayout(java.util.UUID.randomUUID(),
          java.util.List.of(new ClusterLayout.Nexus("nexus-1", 0, 0, taken.getLocalPort()),
              new ClusterLayout.Nexus("nexus-2", 0, 0, 0)),
          java.util.List.of(new ClusterLayout.Keeper("keeper-1", 0)));
      layout.reservePorts("nexus-2", ports);
      layout.reservePorts("keeper-1", ports);
      assertThatThrownBy(() -> layout.reservePorts("nexus-1", ports)).isInstanceOf(DevException.class)
          .hasMessageContaining("port " + taken.getLocalPort() + " of nexus-1 is in use");
    }
  }

  @Test
  void damagedLayoutErrorNamesField() throws Exception {
    Files.writeString(directory.resolve(ClusterLayout.FILE),
        "format=1\nkeepers=1\nkeeper-1=8443\nnodes=1\nnexus-1=8553 8554\n");
    assertThatThrownBy(() -> ClusterLayout.load(directory)).isInstanceOf(DevException.class)
        .hasMessageContaining(ClusterLayout.FILE + " is damaged: 'nexus-1' is missing or incomplete");
  }

  @Test
  void formatsMembersAndKeepersAsServerSettings() {
    ClusterLayout layout = new ClusterLayout(new java.util.UUID(0, 1),
        Stream.of(1, 2).map(i -> new ClusterLayout.Nexus("nexus-" + i, 8000 + i, 8100 + i, 8200 + i)).toList(),
        Stream.of(1, 2).map(i -> new ClusterLayout.Keeper("keeper-" + i, 8300 + i)).toList());
    assertThat(layout.members()).isEqualTo(
        "nexus-1@127.0.0.1:8101=https://127.0.0.1:8001,nexus-2@127.0.0.1:8102=https://127.0.0.1:8002");
    assertThat(layout.keeperPeers()).isEqualTo("https://127.0.0.1:8301,https://127.0.0.1:8302");
  }
}
