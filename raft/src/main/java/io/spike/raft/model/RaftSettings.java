package io.spike.raft.model;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;

/**
 * A node's Raft settings. Immutable; {@link #of} returns the production values, and each {@code with} method changes
 * one setting.
 *
 * @param groupId the group's identity; nodes of different groups never communicate
 * @param self this node's name, one of {@code members}
 * @param members the voters at first start; afterwards the group's own configuration applies. Addresses are as this
 *     node reaches them
 * @param directory holds Ratis' log, vote and snapshots; must be on the same file system as the replica's files
 * @param bindHost address to listen on, with the port of this node's Raft address; {@code 0.0.0.0} for all
 * @param electionMin minimum election timeout
 * @param electionMax maximum election timeout
 * @param snapshotEveryBytes a snapshot is taken after this many bytes of proposals
 * @param snapshotEveryEntries or at the latest after this many Raft entries
 * @param keptEntries trailing Raft entries kept after a snapshot, so that a briefly absent node needs no snapshot
 * @param segmentBytes size of a Raft log file, the unit in which the log is purged
 * @param snapshotBytesPerSecond rate limit for fetching a snapshot from a peer
 * @param connectionMaxAge peer connections are renewed after this time, so that rotated SVIDs and removed bundles take
 *     effect; the old connection may last up to half as long again
 * @param freeSpaceMin free bytes required at start
 * @param clock timestamps batches
 * @param halt terminates the process when it would otherwise keep running in a broken state
 * @param stallTimeout how long a small write may hang before this node counts as stalled
 */
public record RaftSettings(UUID groupId, String self, List<Member> members, Path directory, String bindHost,
    Duration electionMin, Duration electionMax, long snapshotEveryBytes, long snapshotEveryEntries, long keptEntries,
    long segmentBytes, long snapshotBytesPerSecond, Duration connectionMaxAge, long freeSpaceMin, InstantSource clock,
    Halt halt, Duration stallTimeout) {

  private static final long MIB = 1 << 20;
  /** The largest Raft entry. A larger one would make the leader step down, so batches are limited to less. */
  public static final long MAX_ENTRY_BYTES = 4 * MIB;

  /** Validates the settings; throws {@link IllegalArgumentException} with one sentence that names the fault. */
  public RaftSettings {
    members = List.copyOf(members);
    directory = directory.toAbsolutePath().normalize();
    if (members.stream().map(Member::id).distinct().count() != members.size()) {
      throw new IllegalArgumentException("the member list contains a duplicate node ID");
    }
    if (members.stream().map(Member::raftAddress).distinct().count() != members.size()) {
      throw new IllegalArgumentException("the member list contains a duplicate Raft address");
    }
    if (members.stream().noneMatch(member -> member.id().equals(self))) {
      throw new IllegalArgumentException("node '" + self + "' is not in the member list");
    }
    if (electionMin.isNegative() || electionMin.isZero() || electionMax.compareTo(electionMin) <= 0) {
      throw new IllegalArgumentException(
          "invalid election timeout range: " + electionMin + " to " + electionMax);
    }
  }

  /** The production settings. */
  public static RaftSettings of(UUID groupId, String self, List<Member> members, Path directory) {
    String host = members.stream().filter(m -> m.id().equals(self)).map(Member::host).findFirst().orElse("");
    return new RaftSettings(groupId, self, members, directory, ListenHost.of(host), Duration.ofMillis(1000),
        Duration.ofMillis(2000),
        256 * MIB, 100_000, 1000, 32 * MIB, 64 * MIB, Duration.ofMinutes(15), 1024 * MIB, InstantSource.system(),
        Halt.PROCESS, Duration.ofSeconds(2));
  }

  public Member localMember() {
    return members.stream().filter(member -> member.id().equals(self)).findFirst().orElseThrow();
  }

  public RaftSettings withElection(Duration min, Duration max) {
    return new RaftSettings(groupId, self, members, directory, bindHost, min, max, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, segmentBytes, snapshotBytesPerSecond, connectionMaxAge, freeSpaceMin, clock,
        halt, stallTimeout);
  }

  public RaftSettings withSnapshots(long everyBytes, long everyEntries, long kept) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, everyBytes,
        everyEntries, kept, segmentBytes, snapshotBytesPerSecond, connectionMaxAge, freeSpaceMin, clock, halt,
        stallTimeout);
  }

  public RaftSettings withSegmentBytes(long bytes) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, bytes, snapshotBytesPerSecond, connectionMaxAge, freeSpaceMin, clock, halt,
        stallTimeout);
  }

  public RaftSettings withSnapshotBytesPerSecond(long bytes) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, segmentBytes, bytes, connectionMaxAge, freeSpaceMin, clock, halt,
        stallTimeout);
  }

  /** A copy with another maximum connection age: at least one second, ideally half an SVID's lifetime. */
  public RaftSettings withConnectionMaxAge(Duration age) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, segmentBytes, snapshotBytesPerSecond, age, freeSpaceMin, clock, halt,
        stallTimeout);
  }

  public RaftSettings withFreeSpaceMin(long bytes) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, segmentBytes, snapshotBytesPerSecond, connectionMaxAge, bytes, clock, halt,
        stallTimeout);
  }

  public RaftSettings withClock(InstantSource source) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, segmentBytes, snapshotBytesPerSecond, connectionMaxAge, freeSpaceMin, source,
        halt, stallTimeout);
  }

  public RaftSettings withStallTimeout(Duration timeout) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, segmentBytes, snapshotBytesPerSecond, connectionMaxAge, freeSpaceMin, clock,
        halt, timeout);
  }

  public RaftSettings withHalt(Halt newHalt) {
    return new RaftSettings(groupId, self, members, directory, bindHost, electionMin, electionMax, snapshotEveryBytes,
        snapshotEveryEntries, keptEntries, segmentBytes, snapshotBytesPerSecond, connectionMaxAge, freeSpaceMin, clock,
        newHalt, stallTimeout);
  }
}
