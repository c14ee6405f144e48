package io.spike.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import io.spike.store.memory.MemoryBudget;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

class RatisSettingsTest {

  private static final RaftSettings SETTINGS = RaftSettings.of(UUID.randomUUID(), "nexus-1",
      List.of(new Member("nexus-1", "127.0.0.1:8554"), new Member("nexus-2", "127.0.0.1:8555")),
      Path.of("/data/raft"));
  private static final RaftProperties PROPERTIES = RatisSettings.of(SETTINGS, new MemoryBudget(4L << 30, 1L << 30));

  private static long millis(TimeDuration duration) {
    return duration.toLong(TimeUnit.MILLISECONDS);
  }

  @Test
  void smallHeapGetsSmallSegmentsAndQueues() {
    RaftProperties small = RatisSettings.of(SETTINGS, new MemoryBudget(512L << 20, 192L << 20));
    assertThat(
        List.of(RaftServerConfigKeys.Log.segmentSizeMax(small), RaftServerConfigKeys.Log.segmentCacheSizeMax(small),
            RaftServerConfigKeys.Log.queueByteLimit(small)))
        .allMatch(size -> size.getSize() == 12L << 20);
    assertThat(GrpcConfigKeys.Server.leaderOutstandingAppendsMax(small)).isEqualTo(3);
  }

  @Test
  void everyRatisPropertyHasExpectedValue() {
    Map<String, Object> actual = new TreeMap<>();
    actual.put("storage.dir", RaftServerConfigKeys.storageDir(PROPERTIES).toString());
    actual.put("free", RaftServerConfigKeys.storageFreeSpaceMin(PROPERTIES).getSize());
    actual.put("timeout.min", millis(RaftServerConfigKeys.Rpc.timeoutMin(PROPERTIES)));
    actual.put("timeout.max", millis(RaftServerConfigKeys.Rpc.timeoutMax(PROPERTIES)));
    actual.put("first.min", millis(RaftServerConfigKeys.Rpc.firstElectionTimeoutMin(PROPERTIES)));
    actual.put("first.max", millis(RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(PROPERTIES)));
    actual.put("slowness", millis(RaftServerConfigKeys.Rpc.slownessTimeout(PROPERTIES)));
    actual.put("pre-vote", RaftServerConfigKeys.LeaderElection.preVote(PROPERTIES));
    actual.put("step-down", millis(RaftServerConfigKeys.LeaderElection.leaderStepDownWaitTime(PROPERTIES)));
    actual.put("no-leader", millis(RaftServerConfigKeys.Notification.noLeaderTimeout(PROPERTIES)));
    actual.put("read", RaftServerConfigKeys.Read.option(PROPERTIES).name());
    actual.put("lease", RaftServerConfigKeys.Read.leaderLeaseEnabled(PROPERTIES));
    actual.put("read.timeout", millis(RaftServerConfigKeys.Read.timeout(PROPERTIES)));
    actual.put("write.elements", RaftServerConfigKeys.Write.elementLimit(PROPERTIES));
    actual.put("write.bytes", RaftServerConfigKeys.Write.byteLimit(PROPERTIES).getSize());
    actual.put("segment", RaftServerConfigKeys.Log.segmentSizeMax(PROPERTIES).getSize());
    actual.put("preallocated", RaftServerConfigKeys.Log.preallocatedSize(PROPERTIES).getSize());
    actual.put("buffer", RaftServerConfigKeys.Log.writeBufferSize(PROPERTIES).getSize());
    actual.put("force", RaftServerConfigKeys.Log.forceSyncNum(PROPERTIES));
    actual.put("cache.num", RaftServerConfigKeys.Log.segmentCacheNumMax(PROPERTIES));
    actual.put("cache.size", RaftServerConfigKeys.Log.segmentCacheSizeMax(PROPERTIES).getSize());
    actual.put("metadata", RaftServerConfigKeys.Log.logMetadataEnabled(PROPERTIES));
    actual.put("async-flush", RaftServerConfigKeys.Log.asyncFlushEnabled(PROPERTIES));
    actual.put("unsafe-flush", RaftServerConfigKeys.Log.unsafeFlushEnabled(PROPERTIES));
    actual.put("corruption", RaftServerConfigKeys.Log.corruptionPolicy(PROPERTIES).name());
    actual.put("purge.gap", RaftServerConfigKeys.Log.purgeGap(PROPERTIES));
    actual.put("purge.snapshot", RaftServerConfigKeys.Log.purgeUptoSnapshotIndex(PROPERTIES));
    actual.put("purge.kept", RaftServerConfigKeys.Log.purgePreservationLogNum(PROPERTIES));
    actual.put("appender.bytes", RaftServerConfigKeys.Log.Appender.bufferByteLimit(PROPERTIES).getSize());
    actual.put("appender.wait", millis(RaftServerConfigKeys.Log.Appender.waitTimeMin(PROPERTIES)));
    actual.put("appender.retry", RaftServerConfigKeys.Log.Appender.retryPolicy(PROPERTIES));
    actual.put("install", RaftServerConfigKeys.Log.Appender.installSnapshotEnabled(PROPERTIES));
    actual.put("chunk", RaftServerConfigKeys.Log.Appender.snapshotChunkSizeMax(PROPERTIES).getSize());
    actual.put("install.timeout", millis(GrpcConfigKeys.Server.installSnapshotRequestTimeout(PROPERTIES)));
    actual.put("install.elements", GrpcConfigKeys.Server.installSnapshotRequestElementLimit(PROPERTIES));
    actual.put("snapshot.auto", RaftServerConfigKeys.Snapshot.autoTriggerEnabled(PROPERTIES));
    actual.put("snapshot.threshold", RaftServerConfigKeys.Snapshot.autoTriggerThreshold(PROPERTIES));
    actual.put("snapshot.gap", RaftServerConfigKeys.Snapshot.creationGap(PROPERTIES));
    actual.put("snapshot.stop", RaftServerConfigKeys.Snapshot.triggerWhenStopEnabled(PROPERTIES));
    actual.put("snapshot.kept", RaftServerConfigKeys.Snapshot.retentionFileNum(PROPERTIES));
    actual.put("retry-cache", millis(RaftServerConfigKeys.RetryCache.expiryTime(PROPERTIES)));
    actual.put("staging", millis(RaftServerConfigKeys.stagingTimeout(PROPERTIES)));
    actual.put("close", RaftServerConfigKeys.closeThreshold(PROPERTIES).toLong(TimeUnit.DAYS));
    actual.put("transport", RaftConfigKeys.Rpc.type(PROPERTIES, _ -> {}).name());
    actual.put("message", GrpcConfigKeys.messageSizeMax(PROPERTIES, _ -> {}).getSize());
    actual.put("heartbeats", GrpcConfigKeys.Server.heartbeatChannel(PROPERTIES));
    actual.put("host", GrpcConfigKeys.Server.host(PROPERTIES));
    actual.put("ports", List.of(GrpcConfigKeys.Server.port(PROPERTIES), GrpcConfigKeys.Client.port(PROPERTIES),
        GrpcConfigKeys.Admin.port(PROPERTIES)));

    Map<String, Object> expected = new TreeMap<>();
    expected.put("storage.dir", "[/data/raft]");
    expected.put("free", 1L << 30);
    expected.put("timeout.min", 1000L);
    expected.put("timeout.max", 2000L);
    expected.put("first.min", 300L);
    expected.put("first.max", 600L);
    expected.put("slowness", 10_000L);
    expected.put("pre-vote", true);
    expected.put("step-down", 2000L);
    expected.put("no-leader", 5000L);
    expected.put("read", "LINEARIZABLE");
    expected.put("lease", false);
    expected.put("read.timeout", 2000L);
    expected.put("write.elements", 64);
    expected.put("write.bytes", 32L << 20);
    expected.put("segment", 32L << 20);
    expected.put("preallocated", 4L << 20);
    expected.put("buffer", 8L << 20);
    expected.put("force", 4096);
    expected.put("cache.num", 2);
    expected.put("cache.size", 64L << 20);
    expected.put("metadata", false);
    expected.put("async-flush", false);
    expected.put("unsafe-flush", false);
    expected.put("corruption", "EXCEPTION");
    expected.put("purge.gap", 1);
    expected.put("purge.snapshot", true);
    expected.put("purge.kept", 1000L);
    expected.put("appender.bytes", 4L << 20);
    expected.put("appender.wait", 0L);
    expected.put("appender.retry", "1ms,10, 200ms,1000000");
    expected.put("install", false);
    expected.put("chunk", 2L << 20);
    expected.put("install.timeout", 2000L);
    expected.put("install.elements", 1);
    expected.put("snapshot.auto", true);
    expected.put("snapshot.threshold", 112_500L);
    expected.put("snapshot.gap", 1L);
    expected.put("snapshot.stop", false);
    expected.put("snapshot.kept", 2);
    expected.put("retry-cache", 10_000L);
    expected.put("staging", 60_000L);
    expected.put("close", 36_500L);
    expected.put("transport", PatchedGrpc.class.getName());
    expected.put("message", 16L << 20);
    expected.put("heartbeats", true);
    expected.put("host", "127.0.0.1");
    expected.put("ports", List.of(8554, 8554, 8554));
    assertThat(actual).isEqualTo(expected);
  }
}
