package io.spike.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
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
