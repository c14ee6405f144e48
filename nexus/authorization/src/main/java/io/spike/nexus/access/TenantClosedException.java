package io.spike.nexus.access;

import io.spike.store.tenant.Tenant;

/**
 * Thrown when an access would be allowed, but the tenant is suspended, sealed or erased. Unrelated to a tenant that is
 * closed to operators, which causes a denial. Has no stack trace.
 */
public final class TenantClosedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final Tenant.State state;

  public TenantClosedException(Tenant.State state) {
    super("the tenant is " + state, null, false, false);
    this.state = state;
  }

  /** Throws unless a tenant in this state has its keys; for administering a suspended tenant. */
  public static void requireKeys(Tenant.State state) throws TenantClosedException {
    if (state == Tenant.State.SEALED || state == Tenant.State.ERASED) {
      throw new TenantClosedException(state);
    }
  }

  /** Throws unless a tenant in this state serves requests. */
  public static void requireServing(Tenant.State state) throws TenantClosedException {
    if (state != Tenant.State.ACTIVE) {
      throw new TenantClosedException(state);
    }
  }

  /** The state that prevents the access. */
  public Tenant.State state() {
    return state;
  }
}
