package io.spike.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.TestCluster;
import io.spike.raft.peer.PeerName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class VoteIT {

  /** By default, gRPC backs off for a second after the first failure, and longer after each further one. */
  @Test
  void voteRequestReconnectsWithoutBackoff(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String candidate = cluster.follower();
      String voter = cluster.leader();
      RaftServer server = cluster.ratis(candidate);
      RequestVoteRequestProto vote = vote(server, voter);
      cluster.link(candidate, voter).refuse();
      assertThatThrownBy(() -> server.getServerRpc().requestVote(vote)).isInstanceOf(StatusRuntimeException.class);
      cluster.heal();
      assertThat(server.getServerRpc().requestVote(vote).getServerReply().getReplyId().toStringUtf8()).isEqualTo(voter);
    }
  }

  @Test
  void deadConnectionIsReplacedDespiteCancelledRequests(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory); var threads = Executors.newCachedThreadPool()) {
      String candidate = cluster.follower();
      String voter = cluster.leader();
      RaftServer server = cluster.ratis(candidate);
      RequestVoteRequestProto vote = vote(server, voter);
      server.getServerRpc().requestVote(vote);
      cluster.link(candidate, voter).abandonConnections();
      List<Callable<RequestVoteReplyProto>> election = List.of(() -> server.getServerRpc().requestVote(vote));
      Awaitility.await().atMost(Duration.ofSeconds(30))
          .until(() -> threads.invokeAll(election, 1, TimeUnit.SECONDS).getFirst().state() == Future.State.SUCCESS);
    }
  }

  /** As when a new leader stalls after its first heartbeat, before it has replicated an entry. */
  @Test
  void followerWithoutEntryOfCurrentTermStartsElection(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory, TestCluster::stableLeader)) {
      String leader = cluster.leader();
      String follower = cluster.follower();
      cluster.write(leader, "first");
      cluster.awaitEqual(1);
      RaftServer server = cluster.ratis(follower);
      RaftGroupId id = server.getGroupIds().iterator().next();
      RatisGroup group = new RatisGroup(server, id);
      PeerName followed = group.currentLeader().orElseThrow();
      Stream.of("node-1", "node-2", "node-3").filter(name -> !name.equals(leader) && !name.equals(follower))
          .forEach(cluster::kill);
      cluster.kill(leader);
      long term = group.term() + 1;
      server.appendEntries(AppendEntriesRequestProto.newBuilder().setLeaderTerm(term)
          .setServerRequest(RaftRpcRequestProto.newBuilder().setRequestorId(followed.id().toByteString())
              .setReplyId(server.getId().toByteString())
              .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(id.toByteString())))
          .build());

      assertThat(group.startElection(followed)).isTrue();
      TestCluster.await("the election begins", () -> group.term() > term);
    }
  }

  /** A pre-vote request, which has no side effects. */
  private static RequestVoteRequestProto vote(RaftServer server, String voter) {
    RaftGroupId group = server.getGroupIds().iterator().next();
    return RequestVoteRequestProto.newBuilder().setPreVote(true)
        .setServerRequest(RaftRpcRequestProto.newBuilder().setRequestorId(server.getId().toByteString())
            .setReplyId(RaftPeerId.valueOf(voter).toByteString())
            .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
        .build();
  }
}
