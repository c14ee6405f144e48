package io.spike.raft.peer;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A node's request to the leader to join the cluster, or to be replaced because its data is lost or corrupt. Wire
 * format: i32 generation, u8 length of the name, name, reason, both UTF-8.
 *
 * @param node the node to be replaced or admitted
 * @param reason one sentence that names the file
 */
public record AdmissionRequest(PeerName node, String reason) {

  public byte[] encode() {
    byte[] name = node.name().getBytes(StandardCharsets.UTF_8);
    byte[] reasonBytes = reason.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Integer.BYTES + 1 + name.length + reasonBytes.length).putInt(node.generation())
        .put((byte) name.length).put(name).put(reasonBytes).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link UnavailableException} for anything else. */
  public static AdmissionRequest decode(byte[] content) throws UnavailableException {
    try {
      ByteBuffer in = ByteBuffer.wrap(content);
      int generation = in.getInt();
      byte[] name = new byte[in.get()];
      in.get(name);
      byte[] reason = new byte[in.remaining()];
      in.get(reason);
      return new AdmissionRequest(new PeerName(new String(name, StandardCharsets.UTF_8), generation),
          new String(reason, StandardCharsets.UTF_8));
    } catch (RuntimeException _) {
      throw new UnavailableException(Reason.NOT_LEADER, "malformed admission request");
    }
  }
}
