package io.spike.raft.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

/** Node "a" is stalled. */
class ProgressReportTest {

  private static final Voters THREE = new Voters(Set.of("a", "b", "c"), Set.of());
  private static final ProgressReport B = report("b", 10, true, 7);
  private static final ProgressReport C = report("c", 10, true, 7);

  @Test
  void longestLogThenUnsealedNodeTakesOver() {
    assertThat(successor(2, THREE, report("b", 10, false, 7), C)).contains("c");
    assertThat(successor(2, THREE, report("b", 10, false, 8), C)).contains("b");
  }

  @Test
  void sealedMajorityDoesNotTakeOver() {
    assertThat(successor(60, THREE, report("b", 10, false, 7), report("c", 10, false, 7))).isEmpty();
  }

  @Test
  void minorityDoesNotTakeOver() {
    assertThat(successor(60, THREE, B)).isEmpty();
    assertThat(successor(60, THREE, B, report("outsider", 10, true, 7))).isEmpty();
    assertThat(successor(60, new Voters(Set.of("a"), Set.of()))).isEmpty();
    assertThat(successor(60, new Voters(THREE.current(), Set.of("a", "b")), B, C)).isEmpty();
  }

  @Test
  void slowPeersTakeOverOnlyFromMuchSlowerNode() {
    ProgressReport slow = report("c", 1000, true, 7);
    assertThat(successor(3, THREE, B, slow)).isEmpty();
    assertThat(successor(4, THREE, B, slow)).isPresent();
  }

  @Test
  void reportRoundTrips() {
    assertThat(ProgressReport.decode("b", B.encode())).isEqualTo(B);
  }

  private static ProgressReport report(String name, long waitMillis, boolean eligible, long lastIndex) {
    return new ProgressReport(new PeerName(name, 0), 3, Duration.ofMillis(waitMillis), eligible,
        TermIndex.valueOf(2, lastIndex));
  }

  private static Optional<String> successor(int stallSeconds, Voters voters, ProgressReport... peers) {
    return ProgressReport.chooseSuccessor(Duration.ofSeconds(stallSeconds), voters, List.of(peers))
        .map(peer -> peer.node().name());
  }
}
