package io.spike.store.policy;

/** Whether a stored policy gives access at some time; see {@link PolicySet#stateOf}. */
public enum PolicyState {
  IN_FORCE,
  /** It gives none, but its grantees can start that access. */
  ON_DEMAND,
  /** Its end has passed. */
  EXPIRED,
  /** It was started from an on-demand policy that has since been changed or deleted. */
  WITHDRAWN;

  /** Whether its grantees have access, or can have it without anyone's consent. */
  public boolean countsAsAccess() {
    return this == IN_FORCE || this == ON_DEMAND;
  }
}
