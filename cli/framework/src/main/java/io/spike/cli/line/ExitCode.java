package io.spike.cli.line;

/** The exit codes of {@code spike}. Unlike these, SPIKE's Go CLI exits with 0 after most errors. */
public final class ExitCode {

  public static final int OK = 0;
  /** A mistake in the command line or the environment, or a request that the server rejects as malformed. */
  public static final int USAGE = 1;
  /** The network, the Workload API or the server failed. */
  public static final int UNAVAILABLE = 2;
  public static final int DENIED = 3;
  /** No such secret, version or key. */
  public static final int NOT_FOUND = 4;
  /** A precondition failed, or the requested data is no longer available. */
  public static final int CONFLICT = 5;
  /** Sealed, not initialized or without a leader. */
  public static final int NOT_READY = 6;
  public static final int QUOTA = 7;
  public static final int VERIFICATION_FAILED = 8;
  /** An audit result was printed, but is incomplete. */
  public static final int INCOMPLETE = 9;

  /** A simulation or a diff found changes, or a check found violations. */
  public static final int CHANGES = 10;

  private ExitCode() {}
}
