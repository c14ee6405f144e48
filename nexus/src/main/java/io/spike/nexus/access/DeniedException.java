package io.spike.nexus.access;

import io.spike.store.proposal.Caller;

/** Thrown when an access is denied. Has no stack trace, and the message contains no path. */
public final class DeniedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Access access;
  private final transient Caller caller;
  private final boolean always;
  private final boolean invalidToken;

  DeniedException(Access access, Caller caller, boolean always, boolean invalidToken) {
    super(access.operation().word() + " denied for " + access.principal() + ": " + caller.policy(), null, false,
        false);
    this.access = access;
    this.caller = caller;
    this.always = always;
    this.invalidToken = invalidToken;
  }

  /** Whether the reason is the token, not the permissions: a new login may help. */
  public boolean isInvalidToken() {
    return invalidToken;
  }

  /** Whether the denial holds on every later view of the log. */
  public boolean always() {
    return always;
  }

  public Access access() {
    return access;
  }

  /** The caller, with the reason for the denial. */
  public Caller caller() {
    return caller;
  }
}
