package io.spike.raft.model;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * An operator's request to add a node, remove it or make it the leader. Wire format: u8 kind, u8 dry-run flag, the
 * node's name.
 *
 * @param node its name
 * @param dryRun whether this is a dry run, which reports a refusal but changes nothing
 */
public record MembershipRequest(Kind kind, String node, boolean dryRun) {

  /** The requested change; the order is part of the wire format. */
  public enum Kind {
    /** A node that asks to join becomes a voter once it has caught up. */
    ADD,
    /** A member loses its vote and shuts down. */
    REMOVE,
    /** The node becomes the leader. */
    LEAD
  }

  public MembershipRequest withDryRun(boolean value) {
    return new MembershipRequest(kind, node, value);
  }

  public byte[] encode() {
    byte[] name = node.getBytes(StandardCharsets.UTF_8);
    byte[] all = new byte[2 + name.length];
    all[0] = (byte) kind.ordinal();
    all[1] = (byte) (dryRun ? 1 : 0);
    System.arraycopy(name, 0, all, 2, name.length);
    return all;
  }

  /** Reads what {@link #encode} wrote; empty for anything else. */
  public static Optional<MembershipRequest> decode(byte[] content) {
    if (content.length < 3 || content[0] < 0 || content[0] >= Kind.values().length) {
      return Optional.empty();
    }
    return Optional.of(new MembershipRequest(Kind.values()[content[0]],
        new String(content, 2, content.length - 2, StandardCharsets.UTF_8), content[1] == 1));
  }
}
