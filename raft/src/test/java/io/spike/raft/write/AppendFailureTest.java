package io.spike.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.ratis.RatisGroup;
import java.util.concurrent.CompletionException;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.junit.jupiter.api.Test;

class AppendFailureTest {

  private static final RaftGroupMemberId SELF = RaftGroupMemberId.valueOf(RaftPeerId.valueOf("a"),
      RaftGroupId.randomId());

  private static boolean isOutcomeUnknown(Exception ratisError) {
    return RatisGroup.toAppendFailure(new CompletionException(ratisError)).outcomeUnknown();
  }

  @Test
  void errorsThatMayFollowLogAppendLeaveWriteOutcomeUnknown() {
    assertThat(isOutcomeUnknown(new ResourceUnavailableException("Failed to add a pending write request"))).isTrue();
    assertThat(isOutcomeUnknown(new NotLeaderException(SELF, null, null))).isTrue();
  }

  @Test
  void errorsThatPrecedeLogAppendMeanWriteDefinitelyFailed() {
    assertThat(isOutcomeUnknown(new LeaderNotReadyException(SELF))).isFalse();
    assertThat(isOutcomeUnknown(new LeaderSteppingDownException("is stepping down"))).isFalse();
    assertThat(isOutcomeUnknown(new ServerNotReadyException("is not in RUNNING"))).isFalse();
  }
}
