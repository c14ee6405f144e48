package io.spike.nexus.access;

import io.spike.store.tenant.Tenant;

/** The result of authorization. */
public sealed interface AuthorizationDecision {

  /** Allowed by {@code rule}: a built-in role or a policy name. */
  record Allowed(String rule) implements AuthorizationDecision {}

  /** Would be allowed, but the tenant is not serving because it is in this state. */
  record TenantNotServing(Tenant.State state) implements AuthorizationDecision {}

  /**
   * {@code rule} gives the reason as a clause; {@code isPermanent} means that it holds on every later state of the log
   * too.
   */
  record Denied(String rule, boolean isPermanent) implements AuthorizationDecision {}
}
