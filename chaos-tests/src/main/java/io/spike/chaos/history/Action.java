package io.spike.chaos.history;

/** What a fault test's request does. {@code CAS} is a check-and-set write. */
public enum Action {
  READ, PUT, CAS, PATCH, LIST, DESTROY, UNDELETE,
  /** Creates a policy or a token, or resumes a tenant. */
  GRANT,
  /** Deletes a policy, revokes a token or suspends a tenant. */
  REVOKE;

  public boolean createsVersion() {
    return this == PUT || this == CAS || this == PATCH;
  }
}
