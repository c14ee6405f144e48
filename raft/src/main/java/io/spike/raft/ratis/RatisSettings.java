package io.spike.raft.ratis;

import static io.spike.raft.model.RaftSettings.MAX_ENTRY_BYTES;

import io.spike.raft.model.RaftSettings;
import io.spike.store.memory.MemoryBudget;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Ratis' settings. Uses its typed setters, since unknown keys are silently ignored; a test reads each one back.
 * Stateless.
 */
public final class RatisSettings {

  private static final long MIB = 1 << 20;

  private RatisSettings() {}

  public static RaftProperties of(RaftSettings settings) {
    return of(settings, MemoryBudget.PROCESS);
  }

  static RaftProperties of(RaftSettings settings, MemoryBudget memory) {
    RaftProperties p = new RaftProperties();
    setMemory(p, settings, memory);
    setTimeouts(p, settings);
    setLog(p, settings);
    setSnapshots(p, settings);
    setTransport(p, settings);
    return p;
  }

  private static void setMemory(RaftProperties p, RaftSettings settings, MemoryBudget memory) {
    long heapBytes = Math.max(MAX_ENTRY_BYTES, memory.heapShare(64 * MIB));
    // Ratis keeps whole segments on the heap, and evicts only when it starts a new one. A smaller segment than configured is safe:
    // LogPadding writes the configured size, which closes the open segment of every node.
    RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf(Math.min(settings.segmentBytes(), heapBytes)));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 2);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf(heapBytes));
    // Entries that wait for the disk, and entries in flight to each follower that is catching up.
    RaftServerConfigKeys.Log.setQueueByteLimit(p, SizeInBytes.valueOf(Math.max(2 * MAX_ENTRY_BYTES, heapBytes)));
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(p, Math.clamp(heapBytes / MAX_ENTRY_BYTES, 2, 8));
  }

  private static void setTimeouts(RaftProperties p, RaftSettings settings) {
    RaftServerConfigKeys.Rpc.setTimeoutMin(p, time(settings.electionMin()));
    RaftServerConfigKeys.Rpc.setTimeoutMax(p, time(settings.electionMax()));
    // After a start, there is no leader to disrupt.
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, millis(300));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, millis(600));
    RaftServerConfigKeys.Rpc.setSlownessTimeout(p, millis(10_000));
    RaftServerConfigKeys.LeaderElection.setPreVote(p, true);
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, millis(2000));
    RaftServerConfigKeys.Notification.setNoLeaderTimeout(p, millis(5000));
    // We use our own confirmed reads; this is a safety net for code that reads through Ratis by mistake.
    RaftServerConfigKeys.Read.setOption(p, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    // An early election may be won while the old leader's lease is still valid.
    RaftServerConfigKeys.Read.setLeaderLeaseEnabled(p, false);
    RaftServerConfigKeys.Read.setTimeout(p, millis(2000));
    RaftServerConfigKeys.Write.setElementLimit(p, 64);
    RaftServerConfigKeys.Write.setByteLimit(p, SizeInBytes.valueOf(32 * MIB));
    // The cache keeps each batch's whole reply on the heap; exactly-once comes from the store, not from this cache.
    RaftServerConfigKeys.RetryCache.setExpiryTime(p, millis(10_000));
    RaftServerConfigKeys.setStagingTimeout(p, millis(60_000));
    // Ratis would shut down after a one-minute pause, such as a laptop's sleep. Nothing here relies on elapsed time.
    RaftServerConfigKeys.setCloseThreshold(p, TimeDuration.valueOf(36_500, TimeUnit.DAYS));
  }

  private static void setLog(RaftProperties p, RaftSettings settings) {
    RaftServerConfigKeys.setStorageDir(p, List.of(new File(settings.directory().toString())));
    RaftServerConfigKeys.setStorageFreeSpaceMin(p, SizeInBytes.valueOf(settings.freeSpaceMin()));
    // Preallocated with zeros, so that fdatasync need not update the file size.
    RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf(Math.min(4 * MIB, settings.segmentBytes())));
    RaftServerConfigKeys.Log.setWriteBufferSize(p, SizeInBytes.valueOf(8 * MIB));
    RaftServerConfigKeys.Log.setForceSyncNum(p, 4096);
    RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
    // Both would treat entries as durable before they are on disk.
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(p, false);
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(p, false);
    RaftServerConfigKeys.Log.setCorruptionPolicy(p, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    RaftServerConfigKeys.Log.setPurgeGap(p, 1);
    // Otherwise a dead peer prevents the log from ever being purged.
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(p, true);
    RaftServerConfigKeys.Log.setPurgePreservationLogNum(p, settings.keptEntries());
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(p, millis(0));
    // By default a leader retries a dead follower every second, later every five, which delays a restarted node.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(p, "1ms,10, 200ms,1000000");
  }

  private static void setSnapshots(RaftProperties p, RaftSettings settings) {
    // Notification mode: we fetch snapshots ourselves. Must be the same on all nodes.
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(p, false);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(p, SizeInBytes.valueOf(2 * MIB));
    GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(p, millis(2000));
    GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(p, 1);
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, true);
    // Our own prepared snapshots trigger first; Ratis' automatic ones are the fallback.
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(p,
        settings.snapshotEveryEntries() + settings.snapshotEveryEntries() / 8);
    RaftServerConfigKeys.Snapshot.setCreationGap(p, 1);
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(p, false);
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(p, 2);
  }

  private static void setTransport(RaftProperties p, RaftSettings settings) {
    RaftConfigKeys.Rpc.setType(p, new PatchedGrpc());
    GrpcConfigKeys.Server.setHost(p, settings.bindHost());
    GrpcConfigKeys.Server.setPort(p, settings.localMember().port());
    GrpcConfigKeys.Client.setPort(p, settings.localMember().port());
    GrpcConfigKeys.Admin.setPort(p, settings.localMember().port());
    GrpcConfigKeys.setMessageSizeMax(p, SizeInBytes.valueOf(16 * MIB));
    GrpcConfigKeys.Server.setHeartbeatChannel(p, true);
  }

  private static TimeDuration time(Duration duration) {
    return millis(duration.toMillis());
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }
}
