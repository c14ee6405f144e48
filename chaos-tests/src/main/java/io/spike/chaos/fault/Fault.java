package io.spike.chaos.fault;

import java.io.IOException;
import java.util.Locale;

/** Every fault that a scenario can name. Each one removes its cause before it returns. */
public enum Fault {

  // @formatter:off
  KILL_LEADER(step -> ProcessFaults.kill(step, step.leader())),
  KILL_FOLLOWER(step -> ProcessFaults.kill(step, step.follower())),
  KILL_ALL(ProcessFaults::killAll),
  STOP_LEADER(ProcessFaults::stopLeader),
  PAUSE_LEADER(step -> ProcessFaults.pause(step, step.leader())),
  PAUSE_FOLLOWER(step -> ProcessFaults.pause(step, step.follower())),

  ISOLATE_LEADER(step -> NetworkFaults.isolate(step, step.leader())),
  ISOLATE_FOLLOWER(step -> NetworkFaults.isolate(step, step.follower())),
  BRIDGE(NetworkFaults::partitionLeaderFromOneFollower),
  ONE_WAY_FROM_LEADER(NetworkFaults::oneWayFromLeader),
  ONE_WAY_TO_LEADER(NetworkFaults::oneWayToLeader),
  FLAPPING(NetworkFaults::flap),
  PACKET_LOSS(NetworkFaults::losePackets),
  PACKET_DELAY(NetworkFaults::delayPackets),
  MOVE_LEADER(step -> NetworkFaults.restartAtNewAddress(step, step.leader())),
  MOVE_FOLLOWER(step -> NetworkFaults.restartAtNewAddress(step, step.follower())),

  LEADER_CLOCK_AHEAD(step -> ClockFaults.jump(step, step.leader(), 1)),
  LEADER_CLOCK_BEHIND(step -> ClockFaults.jump(step, step.leader(), -1)),
  FOLLOWER_CLOCK(step ->
      ClockFaults.jump(step, step.follower(), step.random().nextBoolean() ? 1 : -1)),

  DISK_FULL(DiskFaults::fill),
  BIT_FLIP(DiskFaults::flipBit),
  DISK_REPLACED(DiskFaults::replaceWithEmptyDisk),
  LOSE_DISKS(LostDisks::inject),
  POWER_LOSS_LEADER(DiskFaults::cutLeadersPower),
  POWER_LOSS_ALL(DiskFaults::cutAllPower),

  KEEPER_DOWN(KeeperFaults::restartNodeWithoutOneKeeper),
  KEEPERS_LOST(KeeperFaults::killAllKeepers),
  TOTAL_OUTAGE(KeeperFaults::totalOutage),

  LEADER_SVID_EXPIRES(step -> IdentityFaults.expireCertificate(step, step.leader())),
  FOLLOWER_SVID_EXPIRES(step -> IdentityFaults.expireCertificate(step, step.follower())),
  CA_ROTATION(IdentityFaults::rotateAuthority),

  ROOT_KEY_ROTATION(Maintenance::rotateRootKey),
  TENANT_KEY_ROTATION(Maintenance::rotateTenantKeys),
  REPLACE_MEMBER(Maintenance::replaceMember),
  SNAPSHOT_INSTALL(Maintenance::installSnapshot),
  BACKUP(Restores::backUp),
  RESTORE_BACKUP(Restores::restoreBackup),

  UPGRADE_NODE(Upgrades::upgradeNode),
  ROLL_BACK_NODE(Upgrades::rollBackNode),
  UPGRADE_KEEPERS(Upgrades::upgradeKeepers);
  // @formatter:on

  @FunctionalInterface
  interface Injection {
    void run(FaultInjection step) throws IOException, InterruptedException;
  }

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Injection injection;

  Fault(Injection injection) {
    this.injection = injection;
  }

  void inject(FaultInjection step) throws IOException, InterruptedException {
    injection.run(step);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
