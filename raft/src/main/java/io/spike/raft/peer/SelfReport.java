package io.spike.raft.peer;

import io.spike.raft.model.Role;
import java.nio.ByteBuffer;

/**
 * A node's Raft status, sent in response to a peer's request for its term. Wire format: i32 generation, u64 term, u8
 * role, u64 applied, u64 clock, then the status bytes.
 *
 * @param generation how often the node was replaced; an earlier generation's acknowledgements do not count for a later
 *     one
 * @param term its Raft term when it responded
 * @param appliedIndex the Raft index that its replica has applied
 * @param clockNanos its clock, nanoseconds since 1970-01-01T00:00:00Z
 * @param status the application layer's node status, opaque here
 */
public record SelfReport(int generation, long term, Role role, long appliedIndex, long clockNanos, byte[] status) {

  private static final int FIXED_BYTES = Integer.BYTES + 3 * Long.BYTES + 1;

  public byte[] encode() {
    return ByteBuffer.allocate(FIXED_BYTES + status.length).putInt(generation).putLong(term).put((byte) role.ordinal())
        .putLong(appliedIndex)
        .putLong(clockNanos).put(status).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for anything else. */
  public static SelfReport decode(byte[] content) {
    if (content.length < FIXED_BYTES) {
      throw new IllegalArgumentException("truncated node status report: " + content.length + " bytes");
    }
    ByteBuffer in = ByteBuffer.wrap(content);
    int generation = in.getInt();
    long term = in.getLong();
    int role = in.get();
    Role[] roles = Role.values();
    if (role < 0 || role >= roles.length) {
      throw new IllegalArgumentException("unknown role " + role);
    }
    long appliedIndex = in.getLong();
    long clockNanos = in.getLong();
    byte[] status = new byte[in.remaining()];
    in.get(status);
    return new SelfReport(generation, term, roles[role], appliedIndex, clockNanos, status);
  }
}
