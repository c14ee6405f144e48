package io.spike.api;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Why a node returned 503 {@code state_not_ready}; sent in the header {@link Headers#REASON}. */
public enum Reason {

  /** The cluster was never bootstrapped. */
  UNINITIALIZED,
  /** The node, or the whole cluster, has no root key. */
  SEALED,
  /** No leader is known, or it cannot be reached. */
  NO_LEADER,
  /** The node has not caught up, for instance while it installs a snapshot. */
  LAGGING,
  /** The node is at capacity. */
  OVERLOADED,
  /** The request timed out; a write may or may not have taken effect. */
  TIMEOUT,
  /** The request needs archived audit entries, and the node cannot read the archive. */
  ARCHIVE_UNAVAILABLE,
  /** The cluster keeps its remaining disk space for an operator to recover it. */
  DISK_FULL,
  /** The request needs a higher feature level. Retrying does not help until an operator completes the upgrade. */
  UPGRADE_PENDING,
  /** A planned move has stopped writes. Retrying on this cluster does not help unless an operator cancels the move. */
  FROZEN,
  /** A new cluster accepts no secrets or keys. Retrying does not help until its root key can be recovered. */
  SHARDS_NOT_EXPORTED;

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The header's value. */
  public String wire() {
    return wire;
  }

  /** Null for an absent or unknown value. */
  public static @Nullable Reason fromWire(@Nullable String wire) {
    for (Reason reason : values()) {
      if (reason.wire.equals(wire))
        return reason;
    }
    return null;
  }
}
