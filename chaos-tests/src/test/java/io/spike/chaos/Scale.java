package io.spike.chaos;

/** Test sizes: small by default. The nightly run raises them with system properties. */
final class Scale {

  /** How often the leader is killed. */
  static final int KILLS = Integer.getInteger("spike.chaos.kills", 2);
  /** How often nodes are killed in turn while requests are audited. */
  static final int AUDIT_KILLS = Integer.getInteger("spike.chaos.audit-kills", 3);
  /** How long requests go on while identities rotate. */
  static final int ROTATION_SECONDS = Integer.getInteger("spike.chaos.rotation-seconds", 15);
  /** How many writes a node misses before it catches up from a snapshot. */
  static final int MISSED_WRITES = Integer.getInteger("spike.chaos.missed-writes", 3_000);

  /** How often a leader is paused briefly. */
  static final int PAUSES = Integer.getInteger("spike.chaos.pauses", 1);
  /** The length of the long leader pause; the request window is twenty minutes. */
  static final int PAUSE_SECONDS = Integer.getInteger("spike.chaos.pause-seconds", 0);

  /** Whether this is the nightly run. */
  static final boolean NIGHTLY = Boolean.getBoolean("spike.chaos.nightly");

  private Scale() {}
}
