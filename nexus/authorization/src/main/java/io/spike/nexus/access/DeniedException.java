package io.spike.nexus.access;

import io.spike.store.proposal.Caller;

/** Thrown when an access is denied. Has no stack trace, and the message contains no path. */
public final class DeniedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Access access;
  private final transient Caller caller;
  private final boolean isPermanent;
  private final Disclosure disclosure;

  /** What the caller is told. */
  public enum Disclosure {
    /** Only that the request was denied. */
    NOTHING,
    /** That its token is the reason, so that a new login may help. */
    INVALID_TOKEN,
    /** The reason itself, which must reveal nothing that the caller cannot read. */
    REASON
  }

  DeniedException(Access access, Caller caller, boolean isPermanent, Disclosure disclosure) {
    super(access.operation().auditName() + " denied for " + access.principal() + ": " + caller.policy(), null, false,
        false);
    this.access = access;
    this.caller = caller;
    this.isPermanent = isPermanent;
    this.disclosure = disclosure;
  }

  public Disclosure disclosure() {
    return disclosure;
  }

  /** Whether the denial holds on every later state of the log. */
  public boolean isPermanent() {
    return isPermanent;
  }

  public Access access() {
    return access;
  }

  /** The caller for the audit record; its {@code policy()} holds the reason for the denial. */
  public Caller caller() {
    return caller;
  }
}
