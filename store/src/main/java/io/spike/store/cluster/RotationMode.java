package io.spike.store.cluster;

/** The kinds of root key rotation. */
public enum RotationMode {
  /** The rotation closes once the new root key has recovery shards. */
  ROUTINE,
  /** The rotation may close without them. */
  WITHOUT_RECOVERY_SHARDS,
  /** The rotation also replaces the token key, and marks all earlier keys as compromised. */
  AFTER_COMPROMISE
}
