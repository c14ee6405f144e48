package io.spike.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.RaftMeters;
import java.util.Map;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.junit.jupiter.api.Test;

class RatisMetersTest {

  @Test
  void metricsUseNodeNamesWithoutIncarnationSuffix() {
    SegmentedRaftLogMetrics log = new SegmentedRaftLogMetrics(
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf("meter-4.2"), RaftGroupId.randomId()));
    try {
      Timekeeper.start(log.getSyncTimer()).close();
      log.getRegistry().gauge("follower_meter-3.1_match_index", () -> () -> 7L);
      RaftMeters meters = RatisMeters.of("meter-4");
      assertThat(meters.syncs()).isEqualTo(1);
      assertThat(meters.followerMatchIndexes()).isEqualTo(Map.of("meter-3", 7L));
      assertThat(RatisMeters.of("meter").syncs()).as("another node").isZero();
    } finally {
      log.unregister();
    }
  }
}
