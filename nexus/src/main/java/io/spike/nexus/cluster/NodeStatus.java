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
 * The status that a node sends to the other Raft members, for status reports and for choosing a leader. Immutable.
 * Append new fields at the end of the encoding: readers ignore what they do not know.
 *
 * @param address the URL at which clients reach it
 * @param reason why it is not serving, and any warnings; empty if there are none
 * @param keepers the state of each Keeper (a server that holds one root key shard), in shard order; empty if this
 *     node does not check them
 * @param holdsKey whether it holds the root key, though it may not serve yet
 * @param featureLevel the highest version of the log format that it supports; 0 if not reported
 * @param zone its availability zone; empty if not reported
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
   * Ranks this node as the target of a leadership transfer; higher is better. 0 if it is not unsealed, 1 if it has
   * problems, 2 if it is healthy but outside the preferred zone, and otherwise 3.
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
