package io.spike.chaos.run;

import static io.spike.chaos.fault.Fault.*;
import static io.spike.chaos.fault.Fault.LOSE_DISKS;
import static io.spike.chaos.fault.Fault.RESTORE_BACKUP;

import io.spike.chaos.cluster.ClusterSpec;
import io.spike.chaos.cluster.ClusterSpec.Compaction;
import io.spike.chaos.fault.Fault;
import io.spike.chaos.fault.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/** The faults that a run injects, and the cluster that it needs. All but {@link #SITE_LOST} share their workloads and checkers. */
enum Scenario {

  // @formatter:off
  CRASH(KILL_LEADER, KILL_FOLLOWER, KILL_ALL, STOP_LEADER, PAUSE_LEADER, PAUSE_FOLLOWER),
  ISOLATION(ISOLATE_LEADER),
  PARTITION(ISOLATE_FOLLOWER, BRIDGE, ONE_WAY_FROM_LEADER, ONE_WAY_TO_LEADER, FLAPPING),
  NETWORK(PACKET_LOSS, PACKET_DELAY, MOVE_LEADER, MOVE_FOLLOWER),
  CLOCK(LEADER_CLOCK_AHEAD, LEADER_CLOCK_BEHIND, FOLLOWER_CLOCK),
  POWER(POWER_LOSS_LEADER, POWER_LOSS_ALL),
  BLACKOUT(POWER_LOSS_ALL),
  DISK(DISK_FULL, BIT_FLIP, BIT_FLIP, DISK_REPLACED),
  SICK_NODE(LEADER_DISK_HANGS, FOLLOWER_DISK_HANGS, LEADER_DISK_SLOW, FOLLOWER_DISK_SLOW, LEADER_STARVED,
      FOLLOWER_STARVED, LEADER_LOG_BLOCKED, FOLLOWER_LOG_BLOCKED, LEADER_LOST_WITHOUT_DNS, FOLLOWER_LOST_WITHOUT_DNS,
      LEADER_BLACK_HOLE, FOLLOWER_BLACK_HOLE),
  /** One fault, which lasts a minute for each round. */
  THROTTLED(ALL_THROTTLED),
  /** Any four consecutive seeds cover three and five nodes, with and without snapshots. */
  LOST_DISKS(LOSE_DISKS),
  RESTORE(RESTORE_BACKUP, KILL_LEADER),
  /** Ends with the loss of all servers; see {@link SiteLoss}. */
  SITE_LOST(KILL_LEADER, TARGET_DOWN, TARGET_HANGS, ROOT_KEY_ROTATION, TENANT_KEY_ROTATION),
  KEEPERS(KEEPER_DOWN, KEEPERS_LOST, TOTAL_OUTAGE),
  IDENTITY(LEADER_SVID_EXPIRES, FOLLOWER_SVID_EXPIRES, CA_ROTATION),
  MAINTENANCE(ROOT_KEY_ROTATION, TENANT_KEY_ROTATION, REPLACE_MEMBER, SNAPSHOT_INSTALL, BACKUP, KILL_LEADER),
  /** Runs once in this order, so that the limit starts on an existing log. */
  AUDIT_STORAGE(KILL_FOLLOWER, KILL_DURING_REPACKING, ARCHIVE_HANGS, POWER_LOSS_ALL, ARCHIVE_DOWN, TENANT_KEY_ROTATION,
      KILL_DURING_EXPIRY, DISK_REPLACED),
  /** Each of these overlaps one of {@link #DURING_NETWORK_FAULTS}. */
  MIXED(ISOLATE_LEADER, BRIDGE, ONE_WAY_FROM_LEADER, FLAPPING, PACKET_LOSS, PACKET_DELAY),
  /** A sample of the other scenarios on one cluster. */
  SMOKE(PAUSE_LEADER, ISOLATE_LEADER, ONE_WAY_FROM_LEADER, LEADER_CLOCK_AHEAD, POWER_LOSS_ALL,
      DISK_FULL, BIT_FLIP, KEEPERS_LOST, ROOT_KEY_ROTATION, TENANT_KEY_ROTATION, REPLACE_MEMBER, BACKUP),
  /** Starts from the last release, and runs once in this order. */
  UPGRADE(UPGRADE_NODE, KILL_LEADER, UPGRADE_NODE, ISOLATE_LEADER, ROLL_BACK_NODE, UPGRADE_NODE, POWER_LOSS_ALL,
      UPGRADE_NODE, UPGRADE_KEEPERS, KILL_ALL);
  // @formatter:on

  private static final List<Fault> DURING_NETWORK_FAULTS = List.of(KILL_LEADER, KILL_FOLLOWER, KILL_ALL, PAUSE_LEADER,
      POWER_LOSS_LEADER, POWER_LOSS_ALL, ROOT_KEY_ROTATION, TENANT_KEY_ROTATION);
  /** Longer than any clock jump. */
  private static final Duration SVID_LIFETIME = Duration.ofDays(7);
  private static final Duration SHORT_SVID_LIFETIME = Duration.ofSeconds(12);
  private static final Duration WARM_UP = Duration.ofSeconds(15);

  @SuppressWarnings("ImmutableEnumChecker")
  private final List<Fault> faults;

  Scenario(Fault... faults) {
    this.faults = List.of(faults);
  }

  List<Fault> faults() {
    return faults;
  }

  Schedule schedule(long seed, int rounds) {
    // Random's first values are nearly equal for neighboring seeds.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    return switch (this) {
      case UPGRADE, AUDIT_STORAGE -> Schedule.ordered(faults, random);
      case SITE_LOST -> SiteLossPlan.of(seed).schedule(rounds, random);
      case THROTTLED ->
        new Schedule(List.of(new Schedule.Entry(WARM_UP, faults, Duration.ofMinutes(rounds), random.nextLong())));
      case MIXED -> Schedule.shuffled(faults, rounds, random).overlappedWith(DURING_NETWORK_FAULTS, random);
      default -> Schedule.shuffled(faults, rounds, random);
    };
  }

  ClusterSpec clusterSpec(Path launcher, long seed) {
    return new ClusterSpec(launcher, this == LOST_DISKS && seed % 2 == 1 ? 5 : 3,
        this == IDENTITY ? SHORT_SVID_LIFETIME : SVID_LIFETIME, needsFakeClocks(),
        this == BLACKOUT || !hasSnapshots(seed)
            ? Compaction.RARE
            : this == LOST_DISKS || faults.contains(SNAPSHOT_INSTALL) ? Compaction.FREQUENT : Compaction.NORMAL,
        this == AUDIT_STORAGE,
        this == SITE_LOST ? Optional.of(SiteLossPlan.of(seed).backupInterval()) : Optional.empty(),
        this == SITE_LOST ? SiteLossPlan.of(seed).rootRotationInterval() : Optional.empty());
  }

  /** Without snapshots, a node's store has never been flushed when the first fault strikes. */
  boolean hasSnapshots(long seed) {
    return this != LOST_DISKS || seed / 2 % 2 == 1;
  }

  /** Whether the faults wait until each node has erased destroyed values from its files, which takes a snapshot. */
  boolean waitsForErasure() {
    return this == BLACKOUT || this == LOST_DISKS;
  }

  /** These faults lose responses and acknowledged state, which makes a client repeat its batch. */
  boolean writesBatches() {
    return this == CRASH || this == ISOLATION || this == POWER;
  }

  boolean needsFakeClocks() {
    return faults.contains(LEADER_CLOCK_AHEAD) || faults.contains(KILL_DURING_EXPIRY);
  }

  /** The disk faults may all hit followers, and the same node may lead again after all have stopped. */
  int minimumLeaderChanges() {
    return this == DISK || this == BLACKOUT || this == LOST_DISKS || this == THROTTLED ? 0 : 1;
  }

  @Override
  public String toString() {
    return Options.toKebabCase(this);
  }
}
