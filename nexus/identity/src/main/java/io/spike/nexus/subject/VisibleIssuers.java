package io.spike.nexus.subject;

import io.spike.api.Issuer;
import io.spike.api.access.EscapedIds;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.issuer.RoleView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The issuers in which one caller's names are looked up. For one request; not thread-safe. */
public final class VisibleIssuers {

  private final KnownCallers callers;
  private final Principal caller;
  private final long upTo;
  private final Map<String, List<IssuerView>> byTenant = new HashMap<>();
  /** What {@link GranteeResolver} has found, by tenant and subject. A list of access asks several times for each. */
  final Map<List<String>, Optional<Grantee>> grantees = new HashMap<>();

  public VisibleIssuers(KnownCallers callers, Principal caller, long upTo) {
    this.callers = callers;
    this.caller = caller;
    this.upTo = upTo;
  }

  /** Uses a definition in place of the stored issuer of its name. The stored blocks stay, as in a write. */
  public void assume(Issuer draft) throws Failure {
    if (caller.scope().filter(scope -> scope.isNested() || !scope.tenant().equals(draft.tenant())).isPresent()) {
      throw Failure.badRequest("a pilot can define only its own tenant's issuers");
    }
    List<IssuerView> next = new ArrayList<>(of(draft.tenant()));
    Optional<IssuerView> stored = find(draft.tenant(), draft.name());
    stored.ifPresent(next::remove);
    try {
      next.add(callers.viewOfDraft(stored.map(old -> draft.withBlocks(old.definition().blocks())).orElse(draft)));
    } catch (IllegalArgumentException e) {
      throw Failure.badRequest("a role of issuer '" + draft.name() + "' has an invalid SPIFFE ID: " + e.getMessage());
    }
    byTenant.put(draft.tenant(), next);
    grantees.clear();
  }

  /** In a pilot's request, an issuer without a tenant is its own if there is no system issuer of that name. */
  public SubjectName parse(String text) throws Failure {
    SubjectName subject = SubjectName.parse(text, callers.trustDomain(), name -> find("", name).isPresent()
        || (name.equals(HolderIds.WORKLOAD) && find(callerTenant(), name).isPresent()));
    return subject.mapName(name -> find(name).isPresent() || SubjectName.insistsOnSystemIssuer(text)
        ? name
        : preferring(callerTenant(), name));
  }

  /** The same subject at a tenant's issuer, if that is named like the subject's system issuer. */
  public Optional<SubjectName> findNamesake(SubjectName subject, String tenant) {
    return Optional.of(subject.mapName(name -> preferring(tenant, name))).filter(other -> !other.equals(subject));
  }

  private IssuerScopedName preferring(String tenant, IssuerScopedName name) {
    return name.tenant().isEmpty() && find(tenant, name.issuer()).isPresent()
        ? new IssuerScopedName(tenant, name.issuer(), name.name())
        : name;
  }

  /** Empty unless the caller is the pilot or auditor of a tenant or folder. */
  public String callerTenant() {
    return caller.scope().map(Scope::tenant).orElse("");
  }

  /** The system issuers, then those of these tenants. */
  public List<IssuerView> reaching(Collection<String> tenants) {
    return Stream.concat(Stream.of(""), tenants.stream()).distinct().flatMap(tenant -> of(tenant).stream()).toList();
  }

  /** The tenants with issuers that the caller may see. */
  List<String> tenants() {
    return caller.scope().isEmpty() ? callers.tenantsWithIssuers() : List.of(callerTenant());
  }

  /** Those of {@link #tenants} whose issuers cannot be read now. */
  List<String> sealedTenants() {
    return tenants().stream().filter(tenant -> !callers.canRead(tenant)).toList();
  }

  /** Whether this tenant's issuers are outside the tenant to which the caller is confined. */
  boolean isForeign(String tenant) {
    return caller.scope().isPresent() && !tenant.equals(callerTenant());
  }

  Roles trustRoots() {
    return callers.trustRoots();
  }

  /** The roles whose logins can use a tenant. */
  public List<RoleView> rolesReaching(String tenant) {
    return reaching(List.of(tenant)).stream().flatMap(issuer -> issuer.roles().stream()).toList();
  }

  Optional<IssuerView> find(IssuerScopedName name) {
    return find(name.tenant(), name.issuer());
  }

  public Optional<IssuerView> find(String tenant, String name) {
    return of(tenant).stream().filter(issuer -> issuer.definition().name().equals(name)).findFirst();
  }

  private List<IssuerView> of(String tenant) {
    boolean isVisible = tenant.isEmpty() || caller.scope().isEmpty() || callerTenant().equals(tenant);
    return isVisible ? byTenant.computeIfAbsent(tenant, _ -> callers.issuersAt(tenant, upTo)) : List.of();
  }

  /** The shortest text that {@link #parse} reads as this SPIFFE ID. */
  public String spellId(String id) {
    return HolderIds.personOf(id, callers.trustDomain()).filter(_ -> find("", HolderIds.PERSON).isEmpty())
        .orElseGet(() -> EscapedIds.toReadable(id));
  }

  public boolean isIdBlocked(String id) {
    return callers.isIdBlocked(id, upTo);
  }

  Principal holderOf(SpiffeId id) {
    return callers.holderOf(id);
  }

  /** Whether errors may suggest the names of issuers. */
  boolean maySeeCandidates() {
    return caller.mayAudit(callerTenant());
  }

  boolean mayRead(IssuerView issuer) {
    return caller.mayAudit(issuer.tenant());
  }

  /** Names the role only to a caller who may read its issuer. */
  public String describe(RoleView role) {
    return mayRead(role.issuer()) ? spell(role) : "a role of issuer " + role.issuer();
  }

  static String spell(RoleView role) {
    return (role.issuer().definition().isAppRole() ? "" : "role:") + role.issuer().qualify(role.name());
  }
}
