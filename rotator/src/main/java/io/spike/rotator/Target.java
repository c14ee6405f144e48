package io.spike.rotator;

import java.time.Duration;

/**
 * One attempt's access to the system that accepts a secret's credential. Every step may be repeated after a crash.
 * The defaults are those of a value that is only generated.
 */
interface Target extends AutoCloseable {

  Target GENERATED = new Target() {};

  /** How long Nexus must keep other controllers out; zero if the target has a lock of its own, or needs none. */
  default Duration lease() {
    return Duration.ZERO;
  }

  /** Rejects a secret that cannot be rotated, before anything is changed. */
  default void validate(Values current) throws RotationException {}

  /** The keys to change, and their new values. Must leave the current credential working. */
  default Values create(Values current, Values generated) throws RotationException {
    return generated;
  }

  /** Makes the pending credential work. */
  default void apply(Values current, Values pending) throws RotationException {}

  /** Logs in with the pending credential. */
  default void test(Values current, Values pending) throws RotationException {}

  /** Makes the current credential work again, if {@link #apply} replaced it. */
  default void rollBack(Values current, Values pending) throws RotationException {}

  /** What becomes of the credential that a rotation replaces. */
  default Previous previous() {
    return Previous.GONE;
  }

  /** Invalidates every credential except the pending one, which has been published. */
  default void revoke(Values replaced, Values pending) throws RotationException {}

  @Override
  default void close() {}

  enum Previous {
    /** It stops working when the new one is applied. */
    GONE,
    /** It works until the next rotation, unless this one is for a leak. */
    KEPT,
    /** Every rotation ends by revoking it. */
    REVOKED
  }
}
