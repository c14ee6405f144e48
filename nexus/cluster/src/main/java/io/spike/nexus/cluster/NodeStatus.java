package io.spike.nexus.cluster;

import io.spike.api.KeeperState;
import io.spike.api.SealState;
import io.spike.api.ShardStorage;
import io.spike.api.cluster.ProblemCode;
import io.spike.keeper.StorageReport;
import io.spike.raft.model.PeerReport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The status that a node sends to the other Raft members, for status reports and for choosing a leader. Immutable.
 * Append new fields at the end of the encoding: readers ignore what they do not know.
 *
 * @param clientAddress the URL at which clients reach it
 * @param problems why it is not serving, and any warnings; empty if there are none
 * @param keeperStates the state of each Keeper (a server that holds one root key shard), in shard order; empty if this
 *     node does not check them
 * @param hasRootKey whether it holds the root key, though it may not serve yet
 * @param maxFeatureLevel the highest version of the log format that it supports; 0 if not reported
 * @param zone its availability zone; empty if not reported
 * @param freeDiskBytes usable disk space in bytes; -1 if not reported
 * @param secondsUntilDiskFull its forecast for that disk; -1 if it has none
 * @param diskSpace how near that disk is to its {@link DiskReserve}
 * @param keeperStorage whether each Keeper has saved its shard, like {@code keeperStates}; empty if not reported
 * @param upgradeHold whether it is configured to hold the feature level after an upgrade
 * @param problemList all that it has found, including {@code problems}
 */
public record NodeStatus(SealState sealState, String clientAddress, String version, String problems,
    List<KeeperState> keeperStates,
    boolean hasRootKey, int maxFeatureLevel, String zone, long freeDiskBytes, long secondsUntilDiskFull,
    DiskSpace diskSpace, List<StorageReport> keeperStorage, boolean upgradeHold,
    List<NodeProblem> problemList, BackupReport backups) {

  /** The status of a node whose report is missing or unreadable, as those of releases before the previous one are. */
  public static final NodeStatus UNKNOWN = new NodeStatus(SealState.UNKNOWN, "", "", "", List.of(), false, 0, "", -1,
      -1,
      DiskSpace.AMPLE, List.of(), false,
      List.of(NodeProblem.unknown("its status cannot be read; check that it runs this release or the previous one")),
      BackupReport.NONE);

  public NodeStatus {
    keeperStates = List.copyOf(keeperStates);
    keeperStorage = List.copyOf(keeperStorage);
    problemList = List.copyOf(problemList);
  }

  /** Whether the peer has sent a status, readable or not. */
  public static boolean isReported(PeerReport peer) {
    return peer.reachable() && peer.status().length > 0;
  }

  /**
   * Ranks this node as the target of a leadership transfer; higher is better. 0 if it is sealed or stalled, 1 if it has
   * problems, 2 if it is healthy but outside the preferred zone, and otherwise 3.
   *
   * @param preferredLeaderZone the preferred leader zone; empty for none
   */
  public int leaderPriority(String preferredLeaderZone) {
    if (sealState != SealState.UNSEALED || isStalled()) {
      return 0;
    }
    if (!problems.isEmpty()) {
      return 1;
    }
    return preferredLeaderZone.isEmpty() || zone.equals(preferredLeaderZone) ? 3 : 2;
  }

  /** Whether its storage hangs, so that it could not save a vote for itself. */
  public boolean isStalled() {
    return problemList.stream().anyMatch(found -> found.code() == ProblemCode.STORAGE_STALLED);
  }

  public byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(sealState.wire());
      out.writeUTF(clientAddress);
      out.writeUTF(version);
      out.writeUTF(problems);
      out.writeByte(keeperStates.size());
      for (KeeperState state : keeperStates) {
        out.writeUTF(state.wire());
      }
      out.writeBoolean(hasRootKey);
      out.writeShort(maxFeatureLevel);
      out.writeUTF(zone);
      out.writeLong(freeDiskBytes);
      out.writeLong(secondsUntilDiskFull);
      out.writeBoolean(diskSpace.hasReached(DiskSpace.Level.RESERVE));
      out.writeByte(keeperStorage.size());
      for (StorageReport storage : keeperStorage) {
        out.writeUTF(storage.state().wire());
        out.writeUTF(storage.problem());
      }
      out.writeBoolean(upgradeHold);
      out.writeUTF(diskSpace.level().name());
      out.writeLong(diskSpace.freeBytes());
      out.writeLong(diskSpace.reserveBytes());
      out.writeShort(problemList.size());
      for (NodeProblem problem : problemList) {
        out.writeUTF(problem.code().wire());
        out.writeUTF(problem.detail());
      }
      backups.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads {@link #encode}; {@link #UNKNOWN} for anything else. */
  public static NodeStatus decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      SealState sealState = SealState.fromWire(in.readUTF());
      String clientAddress = in.readUTF();
      String version = in.readUTF();
      String problems = in.readUTF();
      List<KeeperState> keeperStates = new ArrayList<>();
      for (int n = in.readUnsignedByte(); n > 0; n--) {
        keeperStates.add(KeeperState.fromWire(in.readUTF()));
      }
      boolean hasRootKey = in.readBoolean();
      int maxFeatureLevel = in.readUnsignedShort();
      String zone = in.readUTF();
      long freeDiskBytes = in.readLong();
      long secondsUntilDiskFull = in.readLong();
      // Whether the disk has reached its reserve, which the disk space below repeats.
      in.skipNBytes(1);
      List<StorageReport> keeperStorage = readKeeperStorage(in);
      boolean upgradeHold = in.readBoolean();
      DiskSpace diskSpace = new DiskSpace(DiskSpace.Level.valueOf(in.readUTF()), in.readLong(), in.readLong());
      return new NodeStatus(sealState, clientAddress, version, problems, keeperStates, hasRootKey, maxFeatureLevel,
          zone, freeDiskBytes, secondsUntilDiskFull, diskSpace, keeperStorage, upgradeHold, readProblems(in),
          BackupReport.read(in));
    } catch (IOException | IllegalArgumentException _) {
      return UNKNOWN;
    }
  }

  private static List<NodeProblem> readProblems(DataInputStream in) throws IOException {
    List<NodeProblem> found = new ArrayList<>();
    for (int n = in.readUnsignedShort(); n > 0; n--) {
      found.add(NodeProblem.fromWire(in.readUTF(), in.readUTF()));
    }
    return found;
  }

  private static List<StorageReport> readKeeperStorage(DataInputStream in) throws IOException {
    List<StorageReport> storage = new ArrayList<>();
    for (int n = in.readUnsignedByte(); n > 0; n--) {
      storage.add(new StorageReport(ShardStorage.fromWire(in.readUTF()), in.readUTF()));
    }
    return storage;
  }
}
