package io.spike.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.junit.jupiter.api.Test;

class StuckFollowerTest {

  private final StuckFollowerDetector stuck = new StuckFollowerDetector();

  @Test
  void followerIsStuckAfterConsecutiveFailedChecks() {
    for (int i = 1; i < StuckFollowerDetector.REQUIRED_CHECKS; i++) {
      assertThat(stuck.check(follower(1, 60_000))).as("check %d", i).isFalse();
    }
    assertThat(stuck.check(follower(1, 60_000))).isTrue();
  }

  @Test
  void healthyCheckResetsFailureCount() {
    for (RoleInfoProto healthy : new RoleInfoProto[]{follower(0, 60_000), follower(3, 200),
        RoleInfoProto.newBuilder().setLeaderInfo(LeaderInfoProto.getDefaultInstance()).build()}) {
      for (int i = 1; i < StuckFollowerDetector.REQUIRED_CHECKS; i++) {
        assertThat(stuck.check(follower(1, 60_000))).isFalse();
      }
      assertThat(stuck.check(healthy)).isFalse();
      assertThat(stuck.check(follower(1, 60_000))).as("the count starts over").isFalse();
      assertThat(stuck.check(healthy)).isFalse();
    }
  }

  private static RoleInfoProto follower(int inFlight, long silentMillis) {
    return RoleInfoProto.newBuilder().setFollowerInfo(FollowerInfoProto.newBuilder().setOutstandingOp(inFlight)
        .setLeaderInfo(ServerRpcProto.newBuilder().setLastRpcElapsedTimeMs(silentMillis))).build();
  }
}
