package io.spike.api;

import java.util.Locale;

/** Whether a Nexus node can decrypt its data. */
public enum SealState {
  /** It has the root key. */
  UNSEALED,
  /** It has no root key, but is still a full replica. */
  SEALED,
  /** An operator sealed the cluster: no node fetches the root key until an operator unseals it. */
  SEALED_BY_OPERATOR,
  /** The cluster was never bootstrapped. */
  UNINITIALIZED,
  /** The root key is recorded, but not all Keepers have their shards yet. */
  INITIALIZING,
  /** The node is unreachable; also the fallback for a value from a newer version. */
  UNKNOWN;

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The string used in responses. */
  public String wire() {
    return wire;
  }

  /** Parses a wire string; returns {@link #UNKNOWN} if it is not recognized. */
  public static SealState fromWire(String wire) {
    for (SealState state : values()) {
      if (state.wire.equals(wire))
        return state;
    }
    return UNKNOWN;
  }
}
