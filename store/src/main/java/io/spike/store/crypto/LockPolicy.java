package io.spike.store.crypto;

import java.util.Map;

/** What to do if the kernel refuses to lock memory. */
enum LockPolicy {
  /** Production: never put a secret in memory that may be swapped out. */
  REFUSE,
  /** Development, or allowed by the operator: warn once and continue. */
  WARN;

  /** Accepts memory that cannot be locked, in production. */
  static final String ALLOW_VARIABLE = "SPIKE_ALLOW_UNLOCKED_MEMORY";
  /** Set by {@code spike dev}. */
  static final String DEVELOPMENT_VARIABLE = "SPIKE_DEVELOPMENT";

  static LockPolicy from(Map<String, String> environment) {
    boolean accepted = "true".equals(environment.get(ALLOW_VARIABLE))
        || "true".equals(environment.get(DEVELOPMENT_VARIABLE));
    return accepted ? WARN : REFUSE;
  }
}
