package io.spike.raft.model;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What an operator wants of the members: u8 kind, u8 whether it is only asked for, the node's name.
 *
 * @param kind whether a node joins or leaves
 * @param node its name
 * @param trial whether to say what would be refused, and to change nothing
 */
public record MembershipRequest(Kind kind, String node, boolean trial) {

  /** What becomes of a node; the order is wire format. */
  public enum Kind {
    /** A node that asks to join gets a vote, once it has caught up. */
    ADD,
    /** A member has no vote any more, and ends. */
    REMOVE,
    /** It leads. */
    LEAD
  }

  /** The same, to be done or to be tried. */
  public MembershipRequest asTrial(boolean only) {
    return new MembershipRequest(kind, node, only);
  }

  /** The bytes for the leader. */
  public byte[] encode() {
    byte[] name = node.getBytes(StandardCharsets.UTF_8);
    byte[] all = new byte[2 + name.length];
    all[0] = (byte) kind.ordinal();
    all[1] = (byte) (trial ? 1 : 0);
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
