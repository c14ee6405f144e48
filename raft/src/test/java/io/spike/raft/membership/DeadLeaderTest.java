package io.spike.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.membership.DeadLeaderProtocol.ProbeResult;
import io.spike.raft.membership.DeadLeaderProtocol.Suspicion;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

class DeadLeaderTest {

  private static final long TERM = 7;

  private static ProbeResult finding(String node, long term, boolean gone, boolean eligible, long index) {
    return new ProbeResult(PeerName.parse(node), term, gone, eligible, TermIndex.valueOf(TERM, index));
  }

  private static ProbeResult gone(String node) {
    return finding(node, TERM, true, true, 10);
  }

  @Test
  void leaderIsDeclaredDeadOnlyIfMajoritySuspectsIt() {
    Voters voters = new Voters(Set.of("a", "b", "c"), Set.of());
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a")))).isFalse();
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), gone("b")))).isTrue();
    assertThat(
        DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), finding("b", TERM, false, true, 10))))
        .isFalse();
  }

  @Test
  void reportsFromOtherTermsDuplicatesAndNonVotersDoNotCount() {
    Voters voters = new Voters(Set.of("a", "b", "c"), Set.of());
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM,
        List.of(gone("a"), finding("b", TERM + 1, true, true, 10)))).isFalse();
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), gone("a")))).isFalse();
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), gone("b.1")))).isFalse();
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), gone("non-member"))))
        .isFalse();
  }

  @Test
  void jointConsensusRequiresBothMajorities() {
    Voters voters = new Voters(Set.of("a", "b", "d"), Set.of("a", "b", "c"));
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), gone("d")))).isFalse();
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), gone("c"), gone("d"))))
        .isTrue();
    assertThat(DeadLeaderProtocol.isConfirmedByMajority(voters, TERM, List.of(gone("a"), gone("b")))).isTrue();
  }

  @Test
  void electionCandidatesRankByLogLengthThenEligibilityThenName() {
    ProbeResult mine = finding("b", TERM, true, true, 10);
    assertThat(DeadLeaderProtocol.countHigherPriority(mine, List.of(finding("a", TERM, true, true, 9)))).isZero();
    assertThat(DeadLeaderProtocol.countHigherPriority(mine, List.of(finding("c", TERM, true, true, 11)))).isEqualTo(1);
    assertThat(DeadLeaderProtocol.countHigherPriority(mine, List.of(finding("a", TERM, true, false, 10)))).isZero();
    assertThat(DeadLeaderProtocol.countHigherPriority(mine, List.of(finding("a", TERM, true, true, 10)))).isEqualTo(1);
    assertThat(DeadLeaderProtocol.countHigherPriority(mine, List.of(finding("a", TERM, false, true, 99))))
        .as("a node that does not suspect the leader").isZero();
  }

  @Test
  void electionCandidatesNeverTieInRank() {
    Random random = new Random(41);
    for (int round = 0; round < 10_000; round++) {
      List<ProbeResult> all = new ArrayList<>();
      for (String node : List.of("nexus-1", "nexus-2", "nexus-2.1", "nexus-3")) {
        all.add(new ProbeResult(PeerName.parse(node), TERM, true, random.nextBoolean(),
            TermIndex.valueOf(random.nextInt(2), random.nextInt(3))));
      }
      assertThat(all.stream().map(mine -> DeadLeaderProtocol.countHigherPriority(mine, all))).as("%s", all)
          .containsExactlyInAnyOrder(0, 1, 2, 3);
    }
  }

  @Test
  void messagesRoundTrip() throws UnavailableException {
    Suspicion suspicion = new Suspicion(PeerName.parse("nexus-3.2"), 1L << 40);
    assertThat(Suspicion.decode(suspicion.encode())).isEqualTo(suspicion);
    ProbeResult finding = finding("nexus-1.7", 12, true, false, 1L << 50);
    assertThat(ProbeResult.decode(finding.encode())).isEqualTo(finding);
    assertThat(ProbeResult.decode(finding("nexus-1", 0, false, true, 0).encode()))
        .isEqualTo(finding("nexus-1", 0, false, true, 0));
  }

  @Test
  void truncatedMessagesAreRejected() {
    assertThatThrownBy(() -> Suspicion.decode(new byte[7])).isInstanceOf(UnavailableException.class);
    assertThatThrownBy(() -> ProbeResult.decode(new byte[26])).isInstanceOf(IllegalArgumentException.class);
  }
}
