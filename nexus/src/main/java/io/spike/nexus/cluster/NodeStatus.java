package io.spike.nexus.cluster;

import io.spike.api.KeeperState;
import io.spike.api.SealState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The status that a node reports to its peers. Immutable. Append new fields at the end: readers ignore what they do not
 * know.
 *
 * @param address the client address
 * @param reason why it is not serving; empty if it is
 * @param keepers the state of each Keeper's shard, index 1 first; empty if it does not check them
 * @param holdsKey whether it holds the root key, though it may not serve yet
 * @param featureLevel the highest supported feature level; 0 if not reported
 * @param zone its zone; empty if not reported
 * @param free usable disk space in bytes; -1 if not reported
 * @param secondsUntilFull its forecast for that disk; -1 if it has none
 */
public record NodeStatus(SealState seal, String address, String version, String reason, List<KeeperState> keepers,
    boolean holdsKey, int featureLevel, String zone, long free, long secondsUntilFull) {

  /** The status of a node whose report is missing or unreadable. */
  public static final NodeStatus UNKNOWN = new NodeStatus(SealState.UNKNOWN, "", "", "", List.of(), false, 0, "", -1);

  public NodeStatus {
    keepers = List.copyOf(keepers);
  }

  /** Without a disk forecast. */
  public NodeStatus(SealState seal, String address, String version, String reason, List<KeeperState> keepers,
      boolean holdsKey, int featureLevel, String zone, long free) {
    this(seal, address, version, reason, keepers, holdsKey, featureLevel, zone, free, -1);
  }

  /**
   * How well it would lead, as {@link io.spike.raft.model.TransferCandidates} have it.
   *
   * @param leading the preferred leader zone; empty for none
   */
  public int fitness(String leading) {
    if (seal != SealState.UNSEALED) {
      return 0;
    }
    if (!reason.isEmpty()) {
      return 1;
    }
    return leading.isEmpty() || zone.equals(leading) ? 3 : 2;
  }

  public byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(seal.wire());
      out.writeUTF(address);
      out.writeUTF(version);
      out.writeUTF(reason);
      out.writeByte(keepers.size());
      for (KeeperState state : keepers) {
        out.writeUTF(state.wire());
      }
      out.writeBoolean(holdsKey);
      out.writeShort(featureLevel);
      out.writeUTF(zone);
      out.writeLong(free);
      out.writeLong(secondsUntilFull);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads {@link #encode}; {@link #UNKNOWN} for anything else. */
  public static NodeStatus decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      SealState seal = SealState.fromWire(in.readUTF());
      String address = in.readUTF();
      String version = in.readUTF();
      String reason = in.readUTF();
      List<KeeperState> keepers = new ArrayList<>();
      for (int n = in.readUnsignedByte(); n > 0; n--) {
        keepers.add(KeeperState.fromWire(in.readUTF()));
      }
      return new NodeStatus(seal, address, version, reason, keepers, in.available() > 0 && in.readBoolean(),
          in.available() > 0 ? in.readUnsignedShort() : 0, in.available() > 0 ? in.readUTF() : "",
          in.available() > 0 ? in.readLong() : -1, in.available() > 0 ? in.readLong() : -1);
    } catch (IOException _) {
      return UNKNOWN;
    }
  }
}
