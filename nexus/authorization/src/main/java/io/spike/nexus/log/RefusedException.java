package io.spike.nexus.log;

import io.spike.store.proposal.Refusal;

/** Thrown when the log permanently rejects a proposal. Has no stack trace. */
public final class RefusedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Refusal refusal;
  private final long sequence;
  private final String scope;

  RefusedException(Refusal refusal, long sequence, String scope) {
    super(refusal.toString(), null, false, false);
    this.refusal = refusal;
    this.sequence = sequence;
    this.scope = scope;
  }

  public Refusal refusal() {
    return refusal;
  }

  /** The last entry that the decision saw. */
  public long sequence() {
    return sequence;
  }

  /** The folder of the scope whose limit was reached; empty if none. */
  public String scope() {
    return scope;
  }
}
