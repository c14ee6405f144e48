package io.spike.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Member;
import io.spike.raft.peer.Grpc;
import io.spike.raft.peer.PeerChannel;
import io.spike.raft.peer.PeerClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class MembersTest {

  private static final Member ONE = new Member("one", "127.0.0.1:1");
  private static final Member TWO = new Member("two", "127.0.0.1:2");
  private static final Member THREE = new Member("three", "127.0.0.1:3");

  private static PeerClient client(Member member, ScheduledExecutorService timer) {
    return new PeerClient(member.id(),
        new PeerChannel(member.raftAddress(), null, Grpc.addressedTo(UUID.randomUUID(), member.id()), () -> null),
        Duration.ofMinutes(1), timer);
  }

  @Test
  void peerConnectionsFollowRaftConfigurationChanges() {
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Members members = new Members("one", List.of(ONE, TWO), member -> client(member, timer))) {
      List<String> connected = new ArrayList<>();
      members.onEachPeer(client -> connected.add(client.peer()));

      members.onConfiguration(List.of(ONE, new Member("two", "10.0.0.1:2"), THREE));
      assertThat(connected).containsExactly("two", "three");
      assertThat(members.clients()).containsOnlyKeys("two", "three");
      assertThat(members.inOrder()).as("a configured address takes precedence").containsExactly(ONE, TWO, THREE);

      members.onConfiguration(List.of(ONE));
      assertThat(members.clients()).as("settings do not confer membership").isEmpty();
      members.onConfiguration(List.of(THREE));
      assertThat(members.clients()).as("a non-member contacts the configured peers").containsOnlyKeys("two", "three");
    }
  }

  @Test
  void addressAnnouncedByPeerOverridesSettingsAndRaftConfiguration() {
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Members members = new Members("one", List.of(ONE, TWO), member -> client(member, timer))) {
      assertThat(members.updateAddress("two", "10.0.0.9:2")).isTrue();
      assertThat(members.updateAddress("two", "10.0.0.9:2")).as("unchanged address").isFalse();
      assertThat(members.updateAddress("three", "10.0.0.9:3")).as("not yet a member").isFalse();
      members.onConfiguration(List.of(ONE, TWO, THREE));
      assertThat(members.address("two")).isEqualTo("10.0.0.9:2");
      assertThat(members.address("three")).isEqualTo("10.0.0.9:3");
      assertThat(members.address("four")).isNull();
    }
  }
}
