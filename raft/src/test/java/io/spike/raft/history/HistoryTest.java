package io.spike.raft.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.history.HistoryFile.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryTest {

  private static final History DATA = History.decode("a:01:data");

  @TempDir
  Path directory;

  private LocalHistory node(History history, boolean required) throws IOException {
    return new LocalHistory("node-1", new HistoryFile(directory), new Content(history, required));
  }

  private History saved() throws IOException {
    return new HistoryFile(directory).read().orElseThrow().history();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"groups without data merge, a::empty, b::empty, true",
      "a follower that has not received the first proposal, a::empty, a:01:data, true",
      "a node that lost its disk, b::empty, a:01:data, false",
      "an upgraded node and a lost disk, b::empty, :01:data, false",
      "an upgraded node and a newer one, :01:data, a:01:data, true",
      "two restores of one backup, a:01:data, a:02:data, false",
      "an unfinished restore beside a survivor, b::data, :01:data, false",
      "data from an older version and its upgraded cluster, ::data, :01:data, true",
      "data from an older version and a cluster that was initialized later, ::data, a:01:data, false",
      "a damaged node and any data, -::data, a:01:data, true",
      "a damaged node and a lost disk, -::data, b::empty, false",
      "data from an older version and a lost disk, ::data, b::empty, false"})
  void historiesMatchOnlyIfTheyCanBelongToSameLog(String description, String one, String other, boolean expected) {
    assertThat(History.decode(one).matches(History.decode(other))).as(description).isEqualTo(expected);
    assertThat(History.decode(other).matches(History.decode(one))).as(description).isEqualTo(expected);
  }

  @Test
  void followerIsMarkedAsHoldingDataOnlyAfterCommit() throws IOException {
    LocalHistory follower = node(History.empty(), false);
    History leader = History.empty();

    assertThat(follower.adoptLeaderHistory(leader, () -> true)).isEmpty();
    assertThat(saved()).as("the next leader may still drop the proposal").isEqualTo(leader);
    assertThat(follower.adoptLeaderHistory(leader.withData(), () -> false)).isEmpty();
    assertThat(saved()).isEqualTo(leader.withData());

    assertThat(follower.adoptLeaderHistory(History.empty(), () -> false)).isPresent();
    assertThat(follower.abandonIfSupersededBy(DATA)).isFalse();
    assertThat(saved()).isEqualTo(leader.withData());
  }

  @Test
  void leaderWithEmptyLogGeneratesOneHistoryIdPerTerm() throws IOException {
    History inherited = History.empty();
    LocalHistory leader = node(inherited, false);

    History first = leader.historyForLeaderTerm(2, () -> false);

    assertThat(first).isNotEqualTo(inherited).isEqualTo(saved()).isEqualTo(leader.historyForLeaderTerm(2, () -> false));
    assertThat(leader.historyForLeaderTerm(3, () -> true)).as("with a proposal in its log").isEqualTo(first);
    assertThat(leader.historyForLeaderTerm(4, () -> false)).isNotEqualTo(first);
  }

  @Test
  void peersWithoutHistoryIdAreRejectedAfterAllNodesUpgrade() throws IOException {
    assertThat(node(DATA, false).adoptLeaderHistory(null, () -> true)).isEmpty();
    assertThat(saved()).isEqualTo(DATA);

    LocalHistory upgraded = node(DATA, true);
    assertThat(upgraded.adoptLeaderHistory(null, () -> true)).isPresent();
    assertThat(upgraded.findRaftRequestRefusal(null)).isPresent();
    assertThat(upgraded.findRefusal(null)).as("a request to join").isEmpty();
  }

  @Test
  void nodeWithPreUpgradeDataAdoptsLeadersHistoryId() throws IOException {
    LocalHistory follower = node(History.empty(), false);

    assertThat(follower.adoptLeaderHistory(null, () -> true)).isEmpty();
    assertThat(saved()).isEqualTo(History.UNIDENTIFIED);
    History upgraded = History.UNIDENTIFIED.withHistoryId("01");
    assertThat(follower.adoptLeaderHistory(upgraded, () -> false)).isEmpty();
    assertThat(saved()).isEqualTo(upgraded);
  }

  @Test
  void emptyNodeRejectsFormerClusterAfterFindingOneWithData() throws IOException {
    History group = History.empty();
    LocalHistory node = node(group, false);

    assertThat(node.abandonIfSupersededBy(History.empty())).isFalse();
    assertThat(node.abandonIfSupersededBy(DATA)).isTrue();
    assertThat(node.adoptLeaderHistory(group, () -> true)).isPresent();
    assertThat(saved().hasData()).isFalse();
  }

  @Test
  void emptyNodeDoesNotYieldToInterruptedBootstrap() throws IOException {
    assertThat(node(History.empty(), false).abandonIfSupersededBy(History.empty().withData())).isFalse();
  }

  @Test
  void wipedNodeRefusesCandidateWhoseLogHoldsProposal() throws IOException {
    History group = History.empty();
    LocalHistory candidate = node(group, false);
    History withProposal = candidate.historyForElection(() -> true);
    assertThat(saved()).isEqualTo(group);
    assertThat(node(group, false).findRaftRequestRefusal(withProposal)).isEmpty();
    LocalHistory wiped = node(History.empty(), false);
    assertThat(wiped.findRaftRequestRefusal(withProposal)).isPresent();
    assertThat(wiped.findRaftRequestRefusal(candidate.historyForElection(() -> false))).isEmpty();
  }

  @Test
  void everyFlippedBitInHistoryFileIsDetected() throws IOException {
    node(DATA, true);
    Path file = directory.resolve("history");
    byte[] intact = Files.readAllBytes(file);
    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(file, damaged);
      assertThat(new HistoryFile(directory).read()).as("bit %d", bit).isEmpty();
    }
  }

  @Test
  void historyIdInRaftRequestSurvivesSerialization() throws IOException {
    RaftRpcRequestProto request = RaftRpcRequestProto.newBuilder().setCallId(7).build();

    assertThat(HistoryHeader.read(request)).isNull();
    assertThat(HistoryHeader.read(RaftRpcRequestProto.parseFrom(HistoryHeader.add(request, DATA).toByteArray())))
        .isEqualTo(DATA);
  }
}
