package io.spike.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.TestCluster;
import io.spike.raft.model.Member;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.AdmissionRequest;
import io.spike.raft.peer.PeerName;
import io.spike.raft.ratis.LeaderView;
import io.spike.raft.ratis.RatisGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node a is the leader, b is a follower, and c is damaged and requests replacement. */
@Tag("faults")
class NodeReplacementApprovalIT {

  private static final byte[] REQUEST = new AdmissionRequest(new PeerName("c", 0), "its log is corrupt").encode();

  /** A leader under constant load, whose follower always lags slightly. */
  private static final class BusyLeader implements LeaderView {
    private final NodeReplacements replacements;
    private long term = 7;
    private long end = 5000;
    private long applied = 4000;
    private String running = "";
    private long lastResponse = System.nanoTime() - TimeUnit.HOURS.toNanos(1);

    BusyLeader() {
      Map<String, Member> members = Map.of("a", new Member("a", "127.0.0.1:1"), "b", new Member("b", "127.0.0.1:2"),
          "c", new Member("c", "127.0.0.1:3"));
      replacements = new NodeReplacements(new MembershipChanges(members, new PeerName("a", 0), this,
          _ -> CompletableFuture.completedFuture(reports()), () -> {},
          Thread::startVirtualThread), () -> false);
    }

    private List<PeerReport> reports() {
      return List.of(report("a", end), report("b", applied),
          running.isEmpty() ? PeerReport.unreachable("c", "") : report(running, applied));
    }

    private PeerReport report(String id, long at) {
      return new PeerReport(id, true, 0, Role.FOLLOWER, term, at, 0, 1, new byte[0], "");
    }

    /** Appends this many entries, and applies as many on the follower. */
    void advance(long entries) {
      end += entries;
      applied += entries;
    }

    /** Records a Raft response from the requesting node. */
    void recordResponse() {
      lastResponse = System.nanoTime();
    }

    boolean isApproved() {
      try {
        return ByteBuffer.wrap(replacements.approveDiscard(REQUEST).join()).getInt() == 1;
      } catch (CompletionException e) {
        assertThat(e).hasCauseInstanceOf(UnavailableException.class);
        return false;
      }
    }

    @Override
    public boolean isReadyLeader() {
      return true;
    }

    @Override
    public long term() {
      return term;
    }

    @Override
    public long commitIndex() {
      return end;
    }

    @Override
    public long lastIndex() {
      return end;
    }

    @Override
    public OptionalLong nanosSinceLastResponse(PeerName peer) {
      assertThat(peer).isEqualTo(new PeerName("c", 0));
      return OptionalLong.of(System.nanoTime() - lastResponse);
    }

    @Override
    public Voters voters() {
      return new Voters(Set.of("a", "b", "c"), Set.of());
    }

    @Override
    public CompletableFuture<?> changeVoters(@Nullable PeerName leaves, @Nullable PeerName joins, String address) {
      throw new AssertionError("unexpected membership change");
    }
  }

  @Test
  void slightlyLaggingFollowerDoesNotBlockReplacement() {
    BusyLeader group = new BusyLeader();
    assertThat(group.isApproved()).isFalse();
    group.advance(500);
    assertThat(group.isApproved()).isFalse();
    // The follower now has the whole log as of the first request, although it has never been fully caught up.
    group.advance(500);
    assertThat(group.isApproved()).isTrue();
  }

  @Test
  void catchUpTargetResetsIfReplacedNodeMayHaveNewerEntries() {
    BusyLeader group = new BusyLeader();
    assertThat(group.isApproved()).isFalse();
    group.advance(1000);
    group.recordResponse();
    assertThat(group.isApproved()).as("the requester responded to Raft in the meantime").isFalse();
    group.advance(1000);
    group.term++;
    assertThat(group.isApproved()).as("first request in a new term").isFalse();
    group.advance(1000);
    group.running = "c";
    assertThat(group.isApproved()).as("the requester is still running").isFalse();
    group.running = "";
    assertThat(group.isApproved()).isTrue();
  }

  @Test
  void leaderTracksTimeSinceEachFollowersLastResponse(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      String leader = cluster.leader();
      cluster.write(leader, "heard by all");
      cluster.awaitEqual(1);
      RatisGroup group = new RatisGroup(cluster.ratis(leader),
          RaftGroupId.valueOf(cluster.settings(leader).groupId()));
      PeerName peer = new PeerName(name, 0);
      // Establish a baseline well below the later silence, even on a slow machine.
      Awaitility.await().atMost(Duration.ofSeconds(30))
          .until(() -> group.nanosSinceLastResponse(peer).orElse(Long.MAX_VALUE) < TimeUnit.SECONDS.toNanos(2));
      long end = group.lastIndex();
      cluster.kill(name);
      cluster.write(leader, "without it");
      assertThat(group.lastIndex()).isGreaterThan(end);
      Awaitility.await().atMost(Duration.ofSeconds(30))
          .until(() -> group.nanosSinceLastResponse(peer).orElse(0) > TimeUnit.SECONDS.toNanos(3));
      assertThat(group.nanosSinceLastResponse(new PeerName("non-member", 0))).isEmpty();
    }
  }

  @Test
  void malformedRequestIsRejected() {
    assertThatThrownBy(() -> new BusyLeader().replacements.approveDiscard(new byte[2]).join())
        .hasMessageContaining("malformed admission request");
  }
}
