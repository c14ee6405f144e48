package io.spike.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class JoiningTest {

  /** The response of a node that has applied the configuration at this Raft index. */
  private static byte[] configuration(long index, String... voters) {
    RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
    for (String voter : voters) {
      members.addPeers(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(voter)).setAddress("127.0.0.1:1"));
    }
    return LogEntryProto.newBuilder().setIndex(index).setConfigurationEntry(members).build().toByteArray();
  }

  @Test
  void removalFromClusterIsDeterminedByNewestPeerConfiguration() {
    byte[] before = configuration(10, "nexus-1", "nexus-2");
    byte[] with = configuration(20, "nexus-1", "nexus-2", "nexus-4.15");
    byte[] after = configuration(30, "nexus-1", "nexus-2");
    byte[] silent = new byte[0];
    assertThat(JoinAnnouncer.isRemoved("nexus-4", List.of(before, silent, with)))
        .as("one peer has a stale configuration")
        .isFalse();
    assertThat(JoinAnnouncer.isRemoved("nexus-4", List.of(with, after, before))).isTrue();
    assertThat(JoinAnnouncer.isRemoved("nexus-4", List.of(silent, silent))).as("no peer has a configuration").isFalse();
  }
}
