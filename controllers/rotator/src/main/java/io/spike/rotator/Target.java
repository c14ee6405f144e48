package io.spike.rotator;

import java.time.Duration;
import java.util.List;

/**
 * One attempt's access to the system that accepts a secret's credential. Every step may be repeated after a crash.
 * The defaults are those of a value that is only generated.
 */
interface Target extends AutoCloseable {
  Target GENERATED = new Target() {};

  default Accounts accounts() {
    return Accounts.NONE;
  }

  /** How long Nexus must keep other controllers out; zero if the target has a lock of its own, or needs none. */
  default Duration lease() {
    return Duration.ZERO;
  }

  /**
   * Returns the users whose credentials this attempt may end. Rejects a secret that cannot be rotated, before anything
   * is changed.
   *
   * @param pending the values that an earlier attempt has stored, if any
   */
  default List<String> affectedUsers(Values current, Values pending, CredentialList credentials)
      throws RotationException {
    return List.of();
  }

  /** The keys to change, and their new values. Must leave the current credential working. */
  default Values create(Values current, Values generated, CredentialList credentials) throws RotationException {
    return generated;
  }

  /** Whether values that an earlier attempt created can still be applied. */
  default boolean accepts(Values pending) throws RotationException {
    return true;
  }

  /** Makes the pending credential work. After a crash, it may already be the current one. */
  default void apply(Values current, Values pending) throws RotationException {}

  /**
   * The server at which {@link #apply} has ended all earlier connections and passwords of the pending user, without a
   * warning; otherwise empty.
   */
  default String resetServer() {
    return "";
  }

  /** Adopts an earlier attempt's {@link #resetServer} in place of {@link #apply}; false if it no longer holds. */
  default boolean adoptReset(Values pending, String server) throws RotationException {
    return false;
  }

  /** Logs in with the pending credential. */
  default void test(Values current, Values pending) throws RotationException {}

  /** Makes the current credential work again, if {@link #apply} replaced it. */
  default void rollBack(Values current, Values pending) throws RotationException {}

  /** What becomes of the credential that a rotation replaces. */
  default Previous previous() {
    return Previous.GONE;
  }

  /** Invalidates every credential except the pending one, which has been published, and records the results. */
  default void revoke(Values replaced, Values pending, CredentialList credentials) throws RotationException {}

  /** Records what became of the credentials that {@link #apply} replaced. */
  default void confirmReplaced(Values pending, CredentialList credentials) throws RotationException {}

  /** What this attempt could not do, although it did not fail. */
  default List<String> warnings() {
    return List.of();
  }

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
