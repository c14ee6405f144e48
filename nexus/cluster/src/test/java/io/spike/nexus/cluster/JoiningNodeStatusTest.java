package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Member;
import io.spike.raft.model.Newcomer;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import org.junit.jupiter.api.Test;

class JoiningNodeStatusTest {

  private static String waitsFor(boolean admitted, long applied) {
    PeerReport report = new PeerReport("nexus-4", true, 0, Role.FOLLOWER, 1, applied, 0, 0, new byte[0], "");
    return Membership.waitReason(new Newcomer(new Member("nexus-4", "d:8555"), admitted, report), 70);
  }

  @Test
  void joiningNodeProgressStaysBetweenZeroAndTotalEntries() {
    assertThat(waitsFor(true, 30)).endsWith("30 of 70 entries applied");
    assertThat(waitsFor(true, -1)).endsWith("0 of 70 entries applied");
    assertThat(waitsFor(true, 71)).endsWith("70 of 70 entries applied");
  }

  @Test
  void statusExplainsWhyUnapprovedOrUnreachableNodeHasNotJoined() {
    assertThat(waitsFor(false, 0)).contains("spike operator members add nexus-4");
    assertThat(Membership.waitReason(
        new Newcomer(new Member("nexus-4", "d:8555"), true, PeerReport.unreachable("nexus-4", "")), 70))
        .contains("unreachable at its advertised address");
  }
}
