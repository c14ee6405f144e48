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

  private static boolean unknown(Exception ofRatis) {
    return RatisGroup.failure(new CompletionException(ofRatis)).unknown();
  }

  @Test
  void errorsPossibleAfterAppendLeaveOutcomeUnknown() {
    assertThat(unknown(new ResourceUnavailableException("Failed to add a pending write request"))).isTrue();
    assertThat(unknown(new NotLeaderException(SELF, null, null))).isTrue();
  }

  @Test
  void errorsOnlyBeforeAppendHaveKnownOutcome() {
    assertThat(unknown(new LeaderNotReadyException(SELF))).isFalse();
    assertThat(unknown(new LeaderSteppingDownException("is stepping down"))).isFalse();
    assertThat(unknown(new ServerNotReadyException("is not in RUNNING"))).isFalse();
  }
}
