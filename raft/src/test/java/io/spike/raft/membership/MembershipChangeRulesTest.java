package io.spike.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.membership.ChangeRules.GroupState;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import io.spike.raft.peer.PeerName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MembershipChangeRulesTest {

  private static final long TERM = 7;
  private static final long NEEDED = 5000;

  private static PeerName peer(String id) {
    return PeerName.parse(id);
  }

  private static PeerReport healthy(String id, long applied) {
    PeerName peer = peer(id);
    return new PeerReport(peer.name(), true, peer.generation(), Role.FOLLOWER, TERM, applied, 0, 1, new byte[0], "");
  }

  private static PeerReport unreachable(String name) {
    return PeerReport.unreachable(name, "");
  }

  /** A view in which node a is the leader. */
  private static GroupState view(Set<String> voters, PeerReport... reports) {
    Set<PeerName> all = voters.stream().map(PeerName::parse).collect(Collectors.toSet());
    List<PeerReport> allReports = new ArrayList<>(List.of(reports));
    allReports.add(healthy("a", NEEDED));
    return new GroupState(peer("a"), all.stream().map(PeerName::name).collect(Collectors.toSet()), all, false, TERM,
        NEEDED,
        allReports);
  }

  private static GroupState with(GroupState view, UnaryOperator<GroupState> change) {
    return change.apply(view);
  }

  private static final GroupState THREE = view(Set.of("a", "b", "c"), healthy("b", NEEDED), unreachable("c"));

  @Test
  void unreachableMemberIsReplaceableWithHealthyQuorum() {
    assertThat(ChangeRules.checkDiscard(peer("c"), THREE)).isEmpty();
    assertThat(ChangeRules.nextGeneration(peer("c"), THREE)).isEqualTo(1);
  }

  @Test
  void replacementIsRejectedForOlderNodeIncarnationAndAllowedForNewer() {
    GroupState replaced = view(Set.of("a", "b", "c.3"), healthy("b", NEEDED), unreachable("c"));
    assertThat(ChangeRules.checkDiscard(peer("c.2"), replaced)).get().asString().contains("generation 3");
    assertThat(ChangeRules.checkDiscard(peer("c"), replaced)).isPresent();
    assertThat(ChangeRules.checkDiscard(peer("c.3"), replaced)).isEmpty();
    assertThat(ChangeRules.nextGeneration(peer("c.3"), replaced)).isEqualTo(4);
    // This generation was approved, but stopped before it joined.
    assertThat(ChangeRules.checkDiscard(peer("c.4"), replaced)).isEmpty();
    assertThat(ChangeRules.nextGeneration(peer("c.4"), replaced)).isEqualTo(5);
  }

  @Test
  void replacingNonMemberOrLeaderOrRunningNodeIsRejected() {
    assertThat(ChangeRules.checkDiscard(peer("d"), THREE)).get().asString().contains("node 'd' is not a member");
    assertThat(ChangeRules.checkDiscard(peer("a"), THREE)).get().asString()
        .contains("the current leader has the same node ID");
    GroupState running = view(Set.of("a", "b", "c"), healthy("b", NEEDED), healthy("c", NEEDED));
    assertThat(ChangeRules.checkDiscard(peer("c"), running)).get().asString().contains("running");
  }

  @Test
  void concurrentChangeIsRejected() {
    GroupState joint = with(THREE,
        v -> new GroupState(v.self(), v.members(), v.voters(), true, v.term(), v.requiredIndex(), v.reports()));
    assertThat(ChangeRules.checkDiscard(peer("c"), joint)).get().asString().contains("in progress");
    assertThat(ChangeRules.checkJoin(peer("c.1"), joint)).get().asString().contains("in progress");
  }

  @Test
  void replacementRequiresHealthyMajorityOfOthers() {
    Set<String> voters = Set.of("a", "b", "c");
    PeerReport otherTerm = new PeerReport("b", true, 0, Role.FOLLOWER, TERM - 1, NEEDED, 0, 1, new byte[0], "");
    PeerReport otherGeneration = healthy("b.1", NEEDED);
    PeerReport behind = healthy("b", NEEDED - 1);
    for (PeerReport unhealthy : List.of(unreachable("b"), otherTerm, otherGeneration, behind)) {
      assertThat(ChangeRules.checkDiscard(peer("c"), view(voters, unhealthy, unreachable("c"))))
          .as(unhealthy.toString()).get()
          .asString().contains("do not form a healthy quorum; unreachable or lagging: b");
    }
    // A group of two tolerates no failure; a group of five tolerates two.
    assertThat(ChangeRules.checkDiscard(peer("b"), view(Set.of("a", "b"), unreachable("b")))).isPresent();
    PeerReport[] five = Stream.of(healthy("b", NEEDED), healthy("c", NEEDED), unreachable("d"), unreachable("e"))
        .toArray(PeerReport[]::new);
    assertThat(ChangeRules.checkDiscard(peer("e"), view(Set.of("a", "b", "c", "d", "e"), five))).isEmpty();
    five[0] = unreachable("b");
    assertThat(ChangeRules.checkDiscard(peer("e"), view(Set.of("a", "b", "c", "d", "e"), five))).isPresent();
  }

  @Test
  void replacementNodeMayJoinOnlyIfReachableAndNewer() {
    Set<String> voters = Set.of("a", "b", "c");
    PeerReport slow = healthy("b", NEEDED - 500);
    assertThat(ChangeRules.checkJoin(peer("c.1"), view(voters, slow, healthy("c.1", -1)))).isEmpty();
    assertThat(ChangeRules.checkJoin(peer("c.1"), view(voters, slow, unreachable("c")))).isPresent();
    assertThat(ChangeRules.checkJoin(peer("c.2"), view(voters, slow, healthy("c.1", -1)))).isPresent();
    assertThat(ChangeRules.checkJoin(peer("c"), view(voters, slow, healthy("c", -1)))).isPresent();
    assertThat(ChangeRules.checkJoin(peer("c.1"), view(voters, unreachable("b"), healthy("c.1", -1)))).isPresent();
  }

  @Test
  void addingMemberRequiresQuorumOfEnlargedCluster() {
    assertThat(ChangeRules.checkAdd(peer("d.7"), THREE)).as("three of four are healthy").isEmpty();
    assertThat(ChangeRules.checkAdd(peer("c.7"), THREE)).get().asString().contains("is already a member");
    GroupState lost = view(Set.of("a", "b", "c", "d", "e"), healthy("b", NEEDED), healthy("c", NEEDED),
        unreachable("d"),
        unreachable("e"));
    assertThat(ChangeRules.checkAdd(peer("f.7"), lost)).as("four of six").isEmpty();
    GroupState two = view(Set.of("a", "b"), unreachable("b"));
    assertThat(ChangeRules.checkAdd(peer("c.7"), two)).as("two of three").isEmpty();
    GroupState even = view(Set.of("a", "b", "c"), unreachable("b"), unreachable("c"));
    assertThat(ChangeRules.checkAdd(peer("d.7"), even)).get().asString().contains("b, c are unreachable");
  }

  @Test
  void removingMemberMustPreserveQuorum() {
    assertThat(ChangeRules.checkRemove("c", THREE)).as("the unreachable member").isEmpty();
    assertThat(ChangeRules.checkRemove("b", THREE)).get().asString().contains("c is unreachable");
    assertThat(ChangeRules.checkRemove("d", THREE)).get().asString().contains("node 'd' is not a member");
    assertThat(ChangeRules.checkRemove("a", view(Set.of("a")))).get().asString().contains("the only member");
  }

  @Test
  void peerNameRoundTripsWithIncarnationNumber() {
    assertThat(peer("nexus-3")).isEqualTo(new PeerName("nexus-3", 0)).hasToString("nexus-3");
    assertThat(peer("nexus-3.12")).isEqualTo(new PeerName("nexus-3", 12)).hasToString("nexus-3.12");
  }
}
