package io.spike.nexus.access;

import io.spike.nexus.access.DeniedException.Disclosure;
import io.spike.store.log.LogState;
import io.spike.store.policy.Permission;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.Optional;

/**
 * Checks one request's permissions. A view is a snapshot of the applied log state; the check is repeated on every view
 * that the request reads from or writes on. Immutable.
 */
public final class Permissions {

  private final Authorizer authorizer;
  private final Access access;
  private final String address;
  private final String tokenPresenterId;

  /** @param address the peer's address, for the audit record */
  public Permissions(Authorizer authorizer, Access access, String address) {
    this(authorizer, access, address, "");
  }

  private Permissions(Authorizer authorizer, Access access, String address, String tokenPresenterId) {
    this.tokenPresenterId = tokenPresenterId;
    this.authorizer = authorizer;
    this.access = access;
    this.address = address;
  }

  /**
   * Returns a copy that records the identity of the client certificate that presented the caller's token. This grants
   * nothing.
   */
  public Permissions presentedBy(String spiffeId) {
    return new Permissions(authorizer, access, address, spiffeId);
  }

  public Access access() {
    return access;
  }

  /** The same caller's permissions for another access, which is yet to be authorized. */
  public Permissions forAccess(Operation other, String resource) {
    return new Permissions(authorizer, new Access(access.principal(), other, resource), address, tokenPresenterId);
  }

  /** Whether the access, which is allowed, needs break-glass access if its tenant is closed to operators. */
  public boolean isOperatorAccess() {
    return authorizer.isOperatorAccess(access);
  }

  /** Authorizes the access on {@code view} and returns the caller for the audit record. */
  public Caller authorize(LogState view) throws DeniedException, TenantClosedException {
    requireValidCredential();
    return caller(authorizer.authorize(access, view));
  }

  /** Throws if the caller's token has expired or, in this node's current state, was revoked, or if its ID is blocked. */
  public void requireValidCredential() throws DeniedException, TenantClosedException {
    requireNotBlocked();
    Optional<String> reason = access.principal().credential().validity().invalidReason();
    if (reason.isPresent()) {
      throw invalidTokenDenial(reason.get());
    }
  }

  /** Throws if the caller's SPIFFE ID is blocked, or that of the certificate that presented its token. */
  public void requireNotBlocked() throws DeniedException {
    boolean isOwnId = authorizer.isBlocked(access.principal().toString());
    if (isOwnId || authorizer.isBlocked(tokenPresenterId)) {
      DenialReason reason = isOwnId ? DenialReason.ID_BLOCKED : DenialReason.PRESENTER_BLOCKED;
      throw new DeniedException(access, caller(reason.code()), false, Disclosure.REASON);
    }
  }

  /** The same for the credential of a login, which the denial then names as its caller. */
  public void requireNotBlocked(Credential other) throws DeniedException {
    new Permissions(authorizer, new Access(authorizer.principal(other), access.operation(), access.resource()), address)
        .requireNotBlocked();
  }

  /** The caller for the audit record, for an access that only the tenant's state prevents. */
  public Caller authorizeIgnoringTenantState() throws DeniedException, TenantClosedException {
    return caller(authorizer.authorize(access));
  }

  /** Throws unless the super permission also allows the access. */
  public void requireSuper() throws DeniedException, TenantClosedException {
    caller(authorizer.authorizeWith(Permission.SUPER, access));
  }

  /**
   * Whether {@code state} also allows the caller {@code other} on {@code resource}; decides what else a response may
   * include.
   */
  public boolean allows(Operation other, String resource, LogState state) {
    return allowingRule(other, resource, state).isPresent();
  }

  /** Like {@code allows}, but only roles and the policies that {@code policies} finds count. */
  public boolean allowsWith(Authorizer.PolicyLookup policies, Operation other, String resource, LogState state) {
    return authorizer.withPolicies(policies).authorize(new Access(access.principal(), other, resource),
        state) instanceof AuthorizationDecision.Allowed;
  }

  /** The role or policy by which {@code state} also allows the caller {@code other}, if any. */
  public Optional<String> allowingRule(Operation other, String resource, LogState state) {
    return authorizer.authorize(new Access(access.principal(), other, resource),
        state) instanceof AuthorizationDecision.Allowed(String rule)
            ? Optional.of(rule)
            : Optional.empty();
  }

  /** Like {@code allows}, but ignores the tenant's state; decides whether that state may be revealed to the caller. */
  public boolean allowsIgnoringTenantState(Operation other, String resource, LogState state) {
    return !(authorizer.authorize(new Access(access.principal(), other, resource),
        state) instanceof AuthorizationDecision.Denied);
  }

  /** Throws if the caller's credential is restricted to a tenant other than the named one. */
  public void requireTenant(String name) throws DeniedException {
    String restriction = access.principal().restrictedTenant();
    if (!restriction.isEmpty() && !restriction.equals(name)) {
      throw denial(Authorizer.OTHER_TENANT_REASON);
    }
  }

  /** Throws if the secret at {@code path} is outside the caller's scope. */
  public void requireWithinScope(String path) throws DeniedException, TenantClosedException {
    Optional<Scope> outside = access.principal().scope().filter(scope -> !scope.covers(path));
    if (outside.isPresent()) {
      deny("outside " + outside.get());
    }
  }

  /**
   * Throws {@link IllegalStateException} if a different secret was authorized than the one requested, which is a bug in
   * an API.
   */
  public void requireAuthorized(TenantPath secret) {
    if (!access.resource().equals(secret.fullPath())) {
      throw new IllegalStateException(
          access.operation().auditName() + " was authorized for a different path than the one requested");
    }
  }

  /** The caller for the audit record of an access that is open to anyone, but that {@code rule} had to allow. */
  public Caller authorizeBy(String rule) throws DeniedException, TenantClosedException {
    requireValidCredential();
    return caller(rule);
  }

  /** Denies the access because of {@code rule}, after the initial authorization passed. */
  public void deny(String rule) throws DeniedException, TenantClosedException {
    caller(new AuthorizationDecision.Denied(rule, true));
  }

  /** The denial that {@link #deny} throws. */
  public DeniedException denial(String rule) {
    return new DeniedException(access, caller(rule), true, Disclosure.NOTHING);
  }

  /** A denial whose reason the caller is told. */
  public DeniedException explainedDenial(String reason) {
    return new DeniedException(access, caller(reason), true, Disclosure.REASON);
  }

  /** A denial because the caller's token is revoked, expired or unknown. */
  public DeniedException invalidTokenDenial(String reason) {
    return new DeniedException(access, caller(reason), true, Disclosure.INVALID_TOKEN);
  }

  private Caller caller(String rule) {
    return new Caller(access.principal().toString(), rule, address, tokenPresenterId, access.principal().login());
  }

  private Caller caller(AuthorizationDecision decision) throws DeniedException, TenantClosedException {
    return switch (decision) {
      case AuthorizationDecision.Allowed(String rule) -> caller(rule);
      case AuthorizationDecision.TenantNotServing(Tenant.State state) -> throw new TenantClosedException(state);
      case AuthorizationDecision.Denied(String rule, boolean isPermanent) ->
        throw new DeniedException(access, caller(rule), isPermanent, Disclosure.NOTHING);
    };
  }
}
