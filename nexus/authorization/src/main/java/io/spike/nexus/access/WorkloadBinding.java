package io.spike.nexus.access;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.identity.Role;

/**
 * Enforces that a secret of type {@code WORKLOAD} is read only by the SPIFFE ID that it names, or by an administrator.
 * This only narrows what roles and policies allow: it grants nothing, so writing a secret cannot give anyone access to
 * it.
 */
public final class WorkloadBinding {

  /** The reason in the audit record of a denial. */
  public static final String DENIAL_REASON = "the secret is bound to another workload";

  private WorkloadBinding() {}

  /** Whether {@code caller} is the bound workload or an administrator, or the secret is not bound. */
  public static boolean allows(Principal caller, SecretAttributes secret) {
    return secret.type() != SecretType.WORKLOAD || secret.spiffeId().equals(caller.toString()) || isExempt(caller);
  }

  /** Whether no binding applies to {@code caller}. */
  public static boolean isExempt(Principal caller) {
    return caller.has(Role.SUPERUSER) || caller.scope().isPresent();
  }

  /** The decision on reading the values, given that of the roles and policies. */
  public static AuthorizationDecision narrow(AuthorizationDecision decision, Principal caller,
      SecretAttributes secret) {
    return decision instanceof AuthorizationDecision.Allowed && !allows(caller, secret)
        ? new AuthorizationDecision.Denied(DENIAL_REASON, true)
        : decision;
  }
}
