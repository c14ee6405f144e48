package io.spike.keeper;

/** Bootstrap failed. The message is one sentence that describes the current state and the next step. */
public final class BootstrapException extends Exception {

  private static final long serialVersionUID = 1;

  /** What went wrong, for exit codes. */
  public enum Kind {
    /** Our SVID does not have the Bootstrap role. */
    WRONG_ROLE,
    /** The settings contradict each other. */
    CONFIGURATION,
    /** Another bootstrap has already run. */
    CONFLICT,
    /** A Keeper or Nexus did not respond in time. */
    UNREACHABLE,
    /** Nexus returned the hash of a different plaintext. */
    WRONG_HASH
  }

  private final Kind kind;

  BootstrapException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
