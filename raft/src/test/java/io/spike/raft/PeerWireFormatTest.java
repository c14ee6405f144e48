package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.model.Role;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.SelfReport;
import io.spike.raft.snapshot.Manifest;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerWireFormatTest {

  @Test
  void requestsAndResponsesRoundTrip() throws UnavailableException {
    byte[] request = PeerRpc.encode(77, PeerRpc.Kind.PROPOSE, new byte[]{1, 2, 3});
    assertThat(PeerRpc.id(request)).isEqualTo(77);
    assertThat(PeerRpc.kind(request)).isEqualTo(PeerRpc.Kind.PROPOSE);
    assertThat(PeerRpc.content(request)).containsExactly(1, 2, 3);
    assertThat(PeerRpc.result(PeerRpc.response(77, PeerRpc.Status.OK, new byte[]{9}))).containsExactly(9);
    assertThatThrownBy(() -> PeerRpc.result(
        PeerRpc.refusal(1, new UnavailableException(Reason.UNKNOWN_OUTCOME, true, "lost it"))))
        .isInstanceOfSatisfying(UnavailableException.class, e -> {
          assertThat(e.outcomeUnknown()).isTrue();
          assertThat(e).hasMessage("lost it");
        });
  }

  @Test
  void unknownRequestTypeDecodesAsNull() {
    byte[] request = PeerRpc.encode(1, PeerRpc.Kind.TERM, new byte[0]);
    request[8] = 99;
    assertThat(PeerRpc.kind(request)).isNull();
  }

  @Test
  void nodeStatusReportRoundTrips() {
    SelfReport report = SelfReport.decode(new SelfReport(2, 5, Role.CANDIDATE, -1, 123, new byte[]{7}).encode());
    assertThat(report.term()).isEqualTo(5);
    assertThat(report.role()).isEqualTo(Role.CANDIDATE);
    assertThat(report.appliedIndex()).isEqualTo(-1);
    assertThat(report.status()).containsExactly(7);
    assertThatThrownBy(() -> SelfReport.decode(new byte[5])).isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"../x", "/etc/passwd", "a/../../b", "", "a/./b"})
  void snapshotManifestRejectsPathTraversal(String name) {
    assertThatThrownBy(() -> new Manifest.Entry(name, 1, 1)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void snapshotManifestRoundTrips() throws IOException {
    Manifest manifest = new Manifest(new RaftPosition(2, 300),
        List.of(new Manifest.Entry("a/b.sst", 1L << 40, -5), new Manifest.Entry("CURRENT", 0, 0)));
    assertThat(Manifest.decode(manifest.encode())).isEqualTo(manifest);
  }

  @Test
  void jointConfigurationNeedsBothMajorities() {
    Voters joint = new Voters(Set.of("a", "b", "c"), Set.of("a", "d", "e"));
    assertThat(joint.isMajority(Set.of("a", "b"))).isFalse();
    assertThat(joint.isMajority(Set.of("a", "b", "d"))).isTrue();
    assertThat(new Voters(Set.of("a", "b", "c"), Set.of()).isMajority(Set.of("a"))).isFalse();
    assertThat(new Voters(Set.of("a", "b"), Set.of()).isMajority(Set.of("a"))).isFalse();
    assertThat(new Voters(Set.of("a"), Set.of()).isMajority(Set.of("a"))).isTrue();
  }
}
