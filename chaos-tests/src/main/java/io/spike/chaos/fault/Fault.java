package io.spike.chaos.fault;

import java.io.IOException;
import java.util.Locale;

/** Every fault that a scenario can name. Each one removes its cause before it returns. */
public enum Fault {

  // @formatter:off
  KILL_LEADER(injection -> ProcessFaults.kill(injection, injection.leader())),
  KILL_FOLLOWER(injection -> ProcessFaults.kill(injection, injection.follower())),
  KILL_ALL(ProcessFaults::killAll),
  STOP_LEADER(ProcessFaults::stopLeader),
  PAUSE_LEADER(injection -> ProcessFaults.pause(injection, injection.leader())),
  PAUSE_FOLLOWER(injection -> ProcessFaults.pause(injection, injection.follower())),

  ISOLATE_LEADER(injection -> NetworkFaults.isolate(injection, injection.leader())),
  ISOLATE_FOLLOWER(injection -> NetworkFaults.isolate(injection, injection.follower())),
  BRIDGE(NetworkFaults::partitionLeaderFromOneFollower),
  ONE_WAY_FROM_LEADER(NetworkFaults::oneWayFromLeader),
  ONE_WAY_TO_LEADER(NetworkFaults::oneWayToLeader),
  FLAPPING(NetworkFaults::flap),
  PACKET_LOSS(NetworkFaults::losePackets),
  PACKET_DELAY(NetworkFaults::delayPackets),
  MOVE_LEADER(injection -> NetworkFaults.restartAtNewAddress(injection, injection.leader())),
  MOVE_FOLLOWER(injection -> NetworkFaults.restartAtNewAddress(injection, injection.follower())),

  LEADER_CLOCK_AHEAD(injection -> ClockFaults.jump(injection, injection.leader(), 1)),
  LEADER_CLOCK_BEHIND(injection -> ClockFaults.jump(injection, injection.leader(), -1)),
  FOLLOWER_CLOCK(injection ->
      ClockFaults.jump(injection, injection.follower(), injection.random().nextBoolean() ? 1 : -1)),

  DISK_FULL(DiskFaults::fill),
  LEADER_DISK_HANGS(injection -> DiskFaults.hang(injection, injection.leader())),
  FOLLOWER_DISK_HANGS(injection -> DiskFaults.hang(injection, injection.follower())),
  BIT_FLIP(DiskFaults::flipBit),
  DISK_REPLACED(DiskFaults::replaceWithEmptyDisk),
  LOSE_DISKS(LostDisks::inject),
  POWER_LOSS_LEADER(DiskFaults::cutLeadersPower),
  POWER_LOSS_ALL(DiskFaults::cutAllPower),

  LEADER_DISK_SLOW(injection -> DiskFaults.slowDown(injection, injection.leader())),
  FOLLOWER_DISK_SLOW(injection -> DiskFaults.slowDown(injection, injection.follower())),
  LEADER_STARVED(injection -> ResourceFaults.starve(injection, injection.leader())),
  FOLLOWER_STARVED(injection -> ResourceFaults.starve(injection, injection.follower())),
  LEADER_LOG_BLOCKED(injection -> ResourceFaults.blockLog(injection, injection.leader())),
  FOLLOWER_LOG_BLOCKED(injection -> ResourceFaults.blockLog(injection, injection.follower())),
  LEADER_LOST_WITHOUT_DNS(injection -> NetworkFaults.isolateWithoutDns(injection, injection.leader())),
  FOLLOWER_LOST_WITHOUT_DNS(injection -> NetworkFaults.isolateWithoutDns(injection, injection.follower())),
  LEADER_BLACK_HOLE(injection -> NetworkFaults.blackHoleClients(injection, injection.leader())),
  FOLLOWER_BLACK_HOLE(injection -> NetworkFaults.blackHoleClients(injection, injection.follower())),
  ALL_THROTTLED(ResourceFaults::throttleAll),

  KEEPER_DOWN(KeeperFaults::restartNodeWithoutOneKeeper),
  KEEPERS_LOST(KeeperFaults::killAllKeepers),
  TOTAL_OUTAGE(KeeperFaults::totalOutage),

  LEADER_SVID_EXPIRES(injection -> IdentityFaults.expireCertificate(injection, injection.leader())),
  FOLLOWER_SVID_EXPIRES(injection -> IdentityFaults.expireCertificate(injection, injection.follower())),
  CA_ROTATION(IdentityFaults::rotateAuthority),

  ROOT_KEY_ROTATION(Maintenance::rotateRootKey),
  TENANT_KEY_ROTATION(Maintenance::rotateTenantKeys),
  REPLACE_MEMBER(Maintenance::replaceMember),
  SNAPSHOT_INSTALL(Maintenance::installSnapshot),
  BACKUP(Restores::backUp),
  RESTORE_BACKUP(Restores::restoreBackup),

  KILL_DURING_REPACKING(AuditStorageFaults::killDuringRepacking),
  ARCHIVE_HANGS(AuditStorageFaults::pauseArchive),
  ARCHIVE_DOWN(AuditStorageFaults::killArchive),
  KILL_DURING_EXPIRY(AuditStorageFaults::killDuringExpiry),

  TARGET_DOWN(TargetOutage.STOPPED::inject),
  TARGET_HANGS(TargetOutage.HANGING::inject),
  UPGRADE_NODE(Upgrades::upgradeNode),
  ROLL_BACK_NODE(Upgrades::rollBackNode),
  UPGRADE_KEEPERS(Upgrades::upgradeKeepers);
  // @formatter:on

  @FunctionalInterface
  interface FaultProcedure {
    void run(FaultInjection injection) throws IOException, InterruptedException;
  }

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final FaultProcedure procedure;

  Fault(FaultProcedure procedure) {
    this.procedure = procedure;
  }

  void inject(FaultInjection injection) throws IOException, InterruptedException {
    procedure.run(injection);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
