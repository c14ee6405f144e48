package io.spike.api;

import java.util.Locale;

/** Whether the root key shard on a Keeper (a server that holds one shard) would survive the Keeper's restart. */
public enum ShardStorage {
  /** The Keeper has no sealer. */
  MEMORY_ONLY,
  /** The shard is on disk, and the sealer has decrypted it. */
  SAVED,
  /** The Keeper has no shard yet, or is saving it. */
  PENDING,
  /** The last attempt to encrypt, write and decrypt failed. */
  FAILED,
  /** The Keeper is empty, and has a saved shard that it cannot decrypt. */
  UNREADABLE,
  /** The shard is on disk, but the key file was replaced, or the next boot will get another key. */
  KEY_CHANGED,
  /** Not reported; also the fallback for a value from a newer version. */
  UNKNOWN;

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The string used in responses. */
  public String wire() {
    return wire;
  }

  /** Whether the sealer could not save or read the shard. */
  public boolean isFailure() {
    return this == FAILED || this == UNREADABLE;
  }

  /** Parses a wire string; returns {@link #UNKNOWN} if it is not recognized. */
  public static ShardStorage fromWire(String wire) {
    for (ShardStorage state : values()) {
      if (state.wire.equals(wire))
        return state;
    }
    return UNKNOWN;
  }
}
