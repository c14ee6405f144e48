package io.spike.nexus.access;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.store.policy.GroupMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated caller. Derived once per request from only its credential and the trust roots, so nothing else in a
 * request can select another tenant. A pilot is the administrator of a tenant, or of a folder in one. Immutable.
 */
public final class Principal {

  private static final String WORKLOAD_ID_PREFIX = "/tenant/";
  private static final String SCOPED_PILOT_ID_PREFIX = Roles.SCOPES + "/";

  private final Credential credential;
  private final String id;
  private final Set<Role> roles;
  private final @Nullable Scope scope;
  private final String tenant;

  private Principal(Credential credential, Set<Role> roles, @Nullable Scope scope, String tenant) {
    this.credential = credential;
    this.id = credential.id().toString();
    this.roles = roles;
    this.scope = scope;
    this.tenant = tenant;
  }

  /** The holder of a certificate with this ID. */
  public static Principal of(Roles trustRoots, SpiffeId id) {
    return of(trustRoots, Credential.certificate(id));
  }

  public static Principal of(Roles trustRoots, Credential credential) {
    SpiffeId id = credential.id();
    @Nullable
    Scope scope = trustRoots.belowScopes(id).map(Scope::of).orElse(null);
    return new Principal(credential, trustRoots.of(id), scope,
        scope == null ? tenantInPath(id.path()) : scope.tenant());
  }

  /**
   * The tenant named at the start of an ID's path: {@code /tenant/<t>/...}, or that of a scoped pilot under any trust
   * root.
   */
  private static String tenantInPath(String path) {
    int start = path.startsWith(WORKLOAD_ID_PREFIX)
        ? WORKLOAD_ID_PREFIX.length()
        : path.startsWith(SCOPED_PILOT_ID_PREFIX) ? SCOPED_PILOT_ID_PREFIX.length() : 0;
    int end = path.indexOf('/', start);
    return start == 0 ? "" : path.substring(start, end < 0 ? path.length() : end);
  }

  public Credential credential() {
    return credential;
  }

  /** The only tenant that the credential gives access to, whatever the ID may do; empty for no such limit. */
  public String restrictedTenant() {
    return credential.tenant();
  }

  /** The issuer and subject for audit records, as {@code ISSUER:SUBJECT}; empty unless an issuer is involved. */
  public String login() {
    Credential.Login login = credential.login();
    return login == null
        ? ""
        : new IssuerScopedName(restrictedTenant(), login.issuer(), login.subject()).toString();
  }

  /** What a policy can grant to: the SPIFFE ID, each current group, and the two together as a {@link GroupMember}. */
  public List<String> grantees() {
    List<String> groups = credential.groups().get();
    return groups.isEmpty()
        ? List.of(id)
        : Stream.of(List.of(id), groups, List.of(GroupMember.of(id, groups))).flatMap(List::stream).toList();
  }

  /** Whether the ID comes from a system issuer, and so was chosen by a superuser. */
  public boolean isFromSystemIssuer() {
    return credential.login() != null && restrictedTenant().isEmpty();
  }

  public Set<Role> roles() {
    return roles;
  }

  /** Whether the ID itself has {@code role}. */
  public boolean has(Role role) {
    return roles.contains(role);
  }

  /** The scope that limits everything the caller reads and writes. Empty for most callers. */
  public Optional<Scope> scope() {
    return Optional.ofNullable(scope);
  }

  /** Whether it is a superuser or the pilot of a whole tenant. */
  public boolean isAdministrator() {
    return scope == null ? has(Role.SUPERUSER) : !scope.auditor() && !scope.isNested();
  }

  /** Whether it may read a tenant's audit records and issuers; {@code name} is empty for the system tenant. */
  public boolean mayAudit(String name) {
    return scope == null
        ? has(Role.SUPERUSER) || has(Role.AUDITOR)
        : !scope.isNested() && !name.isEmpty() && scope.tenant().equals(name);
  }

  /** Whether only policies determine which secrets it may see: no role or scope shows it any or hides them all. */
  public boolean isAuthorizedByPolicies() {
    return scope == null && !has(Role.SUPERUSER) && !has(Role.AUDITOR) && !has(Role.LITE);
  }

  /**
   * The name of the caller's tenant, whose cipher keys it uses: that of its scope, or the one at the start of its ID's
   * path. Empty for the system tenant. The tenant may not exist.
   */
  public String tenant() {
    return tenant;
  }

  /** The SPIFFE ID, as policies match it and the log records it. */
  @Override
  public String toString() {
    return id;
  }
}
