package io.spike.chaos.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The cluster settings that differ between fault test scenarios.
 *
 * @param launcher the {@code spike} script of the build that the servers start with
 * @param nodes the number of Nexus nodes
 * @param fakeClocks whether the nodes run with libfaketime
 * @param hasArchive whether the nodes have an audit archive
 * @param backupInterval between full backups; if present, continuous backup is on
 */
public record ClusterSpec(Path launcher, int nodes, Duration svidLifetime, boolean fakeClocks, Compaction compaction,
    boolean hasArchive, Optional<Duration> backupInterval, Optional<Duration> rootRotationInterval) {

  boolean needsMinio() {
    return hasArchive || backupInterval.isPresent();
  }

  /** How often nodes take snapshots, purge their Raft log and erase destroyed values. */
  public record Compaction(int snapshotEntries, int keptEntries, int segmentBytes, int erasureSeconds) {

    /** About one snapshot in ten seconds. */
    public static final Compaction NORMAL = new Compaction(500, 100, 65_536, 20);
    /** Shortens the wait until a stopped node needs a snapshot. */
    public static final Compaction FREQUENT = new Compaction(150, 30, 65_536, 20);
    /** A snapshot flushes the store, and so would hide a Raft log that was not flushed. */
    public static final Compaction RARE = new Compaction(100_000, 100, 1_048_576, 600);
  }
}
