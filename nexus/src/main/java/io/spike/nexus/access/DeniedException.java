package io.spike.nexus.access;

import io.spike.store.proposal.Caller;

/** An access is not allowed. Expected: no stack trace. The message holds no path. */
public final class DeniedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Access access;
  private final transient Caller caller;
  private final boolean always;
  private final boolean invalidToken;

  DeniedException(Access access, Caller caller, boolean always, boolean invalidToken) {
    super(access.operation().word() + " is not allowed to " + access.principal() + ": " + caller.policy(), null, false,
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

  /** Whether no later view of the log can allow it. */
  public boolean always() {
    return always;
  }

  /** What was asked. */
  public Access access() {
    return access;
  }

  /** Who asked, with the reason of the denial. */
  public Caller caller() {
    return caller;
  }
}
