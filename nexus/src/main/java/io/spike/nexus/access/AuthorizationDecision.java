package io.spike.nexus.access;

import io.spike.store.tenant.Tenant;

/** What authorization says. */
public sealed interface AuthorizationDecision {

  /** Yes, because of {@code rule}: a built-in role or the name of a policy. */
  record Allowed(String rule) implements AuthorizationDecision {}

  /** It would be allowed, but the tenant is in this state and does not serve. */
  record Closed(Tenant.State state) implements AuthorizationDecision {}

  /**
   * No, because of {@code rule}, one clause.
   *
   * @param always whether no later view can say otherwise
   */
  record Denied(String rule, boolean always) implements AuthorizationDecision {}
}
