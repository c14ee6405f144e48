package io.spike.api;

import java.util.Locale;

/** What a node without data has found at its backup target. */
public enum BackupTargetState {
  /** The node has no target. */
  NOT_CONFIGURED,
  /** The target had no cluster's backups a few seconds ago. */
  EMPTY,
  /** It has full backups or increments, verified or not. */
  HAS_BACKUPS,
  /** It cannot be listed, so it may have backups. */
  UNREADABLE,
  /** It is a directory without backups that the node cannot write to. */
  UNWRITABLE,
  /** Not checked yet, or not recently; also the fallback for a value from a newer version. */
  UNKNOWN;

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The string used in responses. */
  public String wire() {
    return wire;
  }

  /** Parses a wire string; returns {@link #UNKNOWN} if it is not recognized. */
  public static BackupTargetState fromWire(String wire) {
    for (BackupTargetState state : values()) {
      if (state.wire.equals(wire))
        return state;
    }
    return UNKNOWN;
  }
}
