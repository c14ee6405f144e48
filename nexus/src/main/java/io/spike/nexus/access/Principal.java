package io.spike.nexus.access;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who calls, as all of a request sees it: worked out once, from the SPIFFE ID and the trust roots alone. A caller has no other
 * say in it, so that no request can reach what is another tenant's. Immutable.
 */
public final class Principal {

  private static final String WORKLOADS = "/tenant/";
  private static final String PILOTS = Roles.SCOPES + "/";

  private final String id;
  private final Set<Role> roles;
  private final @Nullable Scope scope;
  private final String tenant;

  private Principal(SpiffeId id, Set<Role> roles, @Nullable Scope scope, String tenant) {
    this.id = id.toString();
    this.roles = roles;
    this.scope = scope;
    this.tenant = tenant;
  }

  /** Who {@code id} is below these trust roots. */
  public static Principal of(Roles trustRoots, SpiffeId id) {
    @Nullable
    Scope scope = trustRoots.belowScopes(id).map(Scope::of).orElse(null);
    return new Principal(id, trustRoots.of(id), scope, scope == null ? named(id.path()) : scope.tenant());
  }

  /** The tenant that a path names at its beginning: {@code /tenant/<t>/...}, or a pilot's of whatever trust root. */
  private static String named(String path) {
    int start = path.startsWith(WORKLOADS) ? WORKLOADS.length() : path.startsWith(PILOTS) ? PILOTS.length() : 0;
    int end = path.indexOf('/', start);
    return start == 0 ? "" : path.substring(start, end < 0 ? path.length() : end);
  }

  /** Whether the ID itself has {@code role}. */
  public boolean has(Role role) {
    return roles.contains(role);
  }

  /** What it is confined to: nothing else may be in its answers, and what it writes belongs there. Empty for most. */
  public Optional<Scope> scope() {
    return Optional.ofNullable(scope);
  }

  /** Whether policies alone say which secrets it may know of: no role and no scope lets it see any, or keeps it from all. */
  public boolean isAuthorizedByPolicies() {
    return scope == null && !has(Role.SUPERUSER) && !has(Role.AUDITOR) && !has(Role.LITE);
  }

  /**
   * Name of the tenant that it is of, whose cipher keys it uses: that of its scope, or which its ID names at the beginning of
   * its path. Empty for the system tenant; perhaps one that does not exist.
   */
  public String tenant() {
    return tenant;
  }

  /** The SPIFFE ID, as policies match it and the log has it. */
  @Override
  public String toString() {
    return id;
  }
}
