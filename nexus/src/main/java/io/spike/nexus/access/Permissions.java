package io.spike.nexus.access;

import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.Optional;

/** The rights of one request, to be judged on every view that it is answered from or written on. Immutable. */
public final class Permissions {

  private final Authorizer authorizer;
  private final Access access;
  private final String address;
  private final String presenter;

  /**
   * Of one access.
   *
   * @param address of the peer, for the record
   */
  public Permissions(Authorizer authorizer, Access access, String address) {
    this(authorizer, access, address, "");
  }

  private Permissions(Authorizer authorizer, Access access, String address, String presenter) {
    this.presenter = presenter;
    this.authorizer = authorizer;
    this.access = access;
    this.address = address;
  }

  /** The same, recorded with the identity of the client certificate that presented the caller's token; it grants nothing. */
  public Permissions presentedBy(String spiffeId) {
    return new Permissions(authorizer, access, address, spiffeId);
  }

  /** What is asked. */
  public Access access() {
    return access;
  }

  /** The caller as the record will have it, when {@code view} allows the access. */
  public Caller on(LogState view) throws DeniedException, TenantClosedException {
    return caller(authorizer.authorize(access, view));
  }

  /** The caller as the record will have it, for an access that only the tenant's state prevents. */
  public Caller ignoringTenantState() throws DeniedException, TenantClosedException {
    return caller(authorizer.authorize(access));
  }

  /** Throws where super rights do not allow the access as well. */
  public void requireSuper() throws DeniedException, TenantClosedException {
    caller(authorizer.authorizeSuper(access));
  }

  /** Whether {@code state} allows the caller {@code other} as well, on {@code resource}: for what an answer may tell besides. */
  public boolean allow(Operation other, String resource, LogState state) {
    return allowing(other, resource, state).isPresent();
  }

  /** The role or policy by which {@code state} allows the caller {@code other} as well; empty where none does. */
  public Optional<String> allowing(Operation other, String resource, LogState state) {
    return authorizer.authorize(new Access(access.principal(), other, resource),
        state) instanceof AuthorizationDecision.Allowed(String rule)
            ? Optional.of(rule)
            : Optional.empty();
  }

  /** The same, also where the tenant does not serve now: whether the caller may be told that. */
  public boolean wouldAllow(Operation other, String resource, LogState state) {
    return !(authorizer.authorize(new Access(access.principal(), other, resource),
        state) instanceof AuthorizationDecision.Denied);
  }

  /** Throws where the caller is confined to a scope that a secret at {@code path} is not in. */
  public void requireWithin(String path) throws DeniedException, TenantClosedException {
    Optional<Scope> outside = access.principal().scope().filter(scope -> !scope.covers(path));
    if (outside.isPresent()) {
      deny("outside " + outside.get());
    }
  }

  /** Throws {@link IllegalStateException} where another secret was judged than is asked for: a fault of a face. */
  public void requireAuthorized(TenantPath secret) {
    if (!access.resource().equals(secret.full())) {
      throw new IllegalStateException(access.operation().word() + " was judged by another path than it asks for");
    }
  }

  /** Throws, because of {@code rule}: what is asked for is not the caller's after all. */
  public void deny(String rule) throws DeniedException, TenantClosedException {
    caller(new AuthorizationDecision.Denied(rule, true));
  }

  /** The denial that {@link #deny} throws. */
  public DeniedException denial(String rule) {
    return new DeniedException(access, caller(rule), true, false);
  }

  /** A denial because the caller's token is revoked, expired or unknown. */
  public DeniedException invalidToken(String reason) {
    return new DeniedException(access, caller(reason), true, true);
  }

  private Caller caller(String rule) {
    return new Caller(access.principal().toString(), rule, address, presenter);
  }

  private Caller caller(AuthorizationDecision decision) throws DeniedException, TenantClosedException {
    return switch (decision) {
      case AuthorizationDecision.Allowed(String rule) -> caller(rule);
      case AuthorizationDecision.Closed(Tenant.State state) -> throw new TenantClosedException(state);
      case AuthorizationDecision.Denied(String rule, boolean always) ->
        throw new DeniedException(access, caller(rule), always, false);
    };
  }
}
