package io.spike.api;

import java.util.Locale;

/** A Nexus node's role in its Raft group. */
public enum NodeRole {
  /** Orders the writes. */
  LEADER,
  /** Follows a leader. */
  FOLLOWER,
  /** Is requesting votes in an election. */
  CANDIDATE,
  /** Did not respond to the reporting node. */
  UNREACHABLE,
  /** The fallback for a value from a newer version. */
  UNKNOWN;

  private final String wire = name().toLowerCase(Locale.ROOT);

  /** The string used in responses. */
  public String wire() {
    return wire;
  }

  /** Parses a wire string; returns {@link #UNKNOWN} if it is not recognized. */
  public static NodeRole fromWire(String wire) {
    for (NodeRole role : values()) {
      if (role.wire.equals(wire))
        return role;
    }
    return UNKNOWN;
  }
}
