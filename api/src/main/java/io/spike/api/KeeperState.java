package io.spike.api;

import java.util.Locale;

/** The state of the root key shard on a Keeper (a server that holds one shard), as known to the leader. */
public enum KeeperState {
  /** Holds the shard that matches its commitment, the hash that the cluster recorded for it. */
  HOLDS_SHARD,
  /** Holds no shard. */
  EMPTY,
  /** Did not respond. */
  UNREACHABLE,
  /** Holds a shard that matches no commitment. */
  WRONG_SHARD,
  /** Not queried yet; also the fallback for a value from a newer version. */
  UNKNOWN;

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The string used in responses. */
  public String wire() {
    return wire;
  }

  /** Parses a wire string; returns {@link #UNKNOWN} if it is not recognized. */
  public static KeeperState fromWire(String wire) {
    for (KeeperState state : values()) {
      if (state.wire.equals(wire))
        return state;
    }
    return UNKNOWN;
  }
}
