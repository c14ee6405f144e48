package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.store.metadata.GroupMembership;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.policy.GroupGrantee;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rebuilds callers for reports, with the groups and restrictions that their requests would have. Thread-safe. */
public final class KnownCallers {

  /** A token with groups can last a day, and unchanged groups are recorded only once a day. */
  private static final Duration CONFIRMED_FOR = Duration.ofDays(2);

  /** Longer than a vacation. */
  public static final Duration LONG_ABSENCE = Duration.ofDays(30);

  private final IssuerRegistry issuers;
  private final GroupDirectory directory;
  private final RoleDirectory roles;
  private final AccountDirectory accounts;
  private final Roles trustRoots;
  private final InstantSource clock;

  /**
   * The caller of a recorded request.
   *
   * @param principal with the groups that a request would have
   * @param canAuthenticate false if its ID is blocked, or it used an issuer that has blocked it or can no longer give it this ID, as
   *     after it lost the group that its role binds
   * @param hasConfirmedGroups whether a recent login has reported its groups
   * @param longAbsentSince its last login, if that was over {@link #LONG_ABSENCE} ago or is unknown; otherwise null
   */
  public record RecordedCaller(Principal principal, boolean canAuthenticate, boolean hasConfirmedGroups,
      @Nullable Instant longAbsentSince) {}

  public KnownCallers(IssuerRegistry issuers, GroupDirectory directory, RoleDirectory roles, AccountDirectory accounts,
      Roles trustRoots,
      InstantSource clock) {
    this.issuers = issuers;
    this.directory = directory;
    this.roles = roles;
    this.accounts = accounts;
    this.trustRoots = trustRoots;
    this.clock = clock;
  }

  /** The ways to authenticate as of the entry at {@code upTo}. */
  public CredentialFinder credentialsAt(long upTo) {
    return new CredentialFinder(this, issuers, directory, roles, upTo);
  }

  /** A tenant's issuers as of the entry at {@code upTo}; none if it is sealed or erased. */
  public List<IssuerView> issuersAt(String tenant, long upTo) {
    return issuers.listReadable(tenant, upTo).stream()
        .map(issuer -> new IssuerView(issuer, this, roles, accounts, upTo)).toList();
  }

  /** An issuer that is not stored. Throws {@link IllegalArgumentException} if one of its templates is malformed. */
  public IssuerView viewOfDraft(Issuer draft) {
    return new IssuerView(new TrustedIssuer(draft, List::of, trustRoots), this, roles, accounts, GroupDirectory.LATEST);
  }

  /** The names of the tenants that have issuers and are not erased, sorted. */
  public List<String> tenantsWithIssuers() {
    return issuers.tenantsWithIssuers();
  }

  /** Whether this node has the keys to read a tenant's issuers. */
  public boolean canRead(String tenant) {
    return issuers.readableTenant(tenant).isPresent();
  }

  public Roles trustRoots() {
    return trustRoots;
  }

  public String trustDomain() {
    return trustRoots.trustDomain();
  }

  /** As of the entry at {@code upTo}. */
  public boolean isIdBlocked(String id, long upTo) {
    return issuers.isIdBlocked(id, upTo);
  }

  /** The holder of an SVID. */
  public Principal holderOf(SpiffeId id) {
    return Principal.of(trustRoots, id);
  }

  /** The caller with a record's actor and login, as of the entry at {@code upTo}. */
  public RecordedCaller ofRecord(SpiffeId id, String recordedLogin, long upTo) {
    IssuerScopedName login = IssuerScopedName.parse(recordedLogin).orElse(null);
    boolean isIdAccepted = !isIdBlocked(id.toString(), upTo);
    if (login == null) {
      return new RecordedCaller(Principal.of(trustRoots, id), isIdAccepted, true, null);
    }
    Optional<TrustedIssuer> issuer = issuers.findReadable(login.tenant(), login.issuer(), upTo);
    List<RoleStatus> statuses = issuer.filter(TrustedIssuer::bindsGroups).map(_ -> roles.statuses(login, upTo))
        .orElse(List.of());
    List<String> lost = RoleStatus.lostRoles(statuses);
    Optional<GroupMembership> membership = directory.find(id, login.tenant(), login.issuer(), upTo)
        .filter(found -> directory.isActive(id, login.tenant(), found, upTo))
        .filter(found -> issuer.flatMap(each -> each.role(found.role(), id).filter(role -> each.isAmong(lost, role)))
            .isEmpty());
    Instant lastLogin = membership.map(GroupMembership::confirmedAt).orElse(Instant.EPOCH);
    return new RecordedCaller(
        principal(id, login, membership.map(found -> GroupDirectory.grantees(login.tenant(), found)).orElse(List.of())),
        isIdAccepted && issuer.filter(each -> each.canYield(id) && !each.isBlocked(login.name())
            && !each.hasLostId(id, login.name(), statuses)).isPresent(),
        lastLogin.plus(CONFIRMED_FOR).isAfter(clock.instant()),
        lastLogin.plus(LONG_ABSENCE).isAfter(clock.instant()) ? null : lastLogin);
  }

  public boolean isBlocked(String recordedLogin) {
    return IssuerScopedName.parse(recordedLogin)
        .flatMap(login -> issuerOf(login).filter(issuer -> issuer.isBlocked(login.name()))).isPresent();
  }

  /** Whether the login can no longer get this ID, because it lacks the group that a role binds. */
  public boolean hasLostRole(SpiffeId id, String recordedLogin) {
    return IssuerScopedName.parse(recordedLogin).flatMap(login -> issuerOf(login).filter(TrustedIssuer::bindsGroups)
        .filter(issuer -> issuer.hasLostId(id, login.name(), roles.statuses(login, GroupDirectory.LATEST))))
        .isPresent();
  }

  /** Whether a blocked login and other callers may have used this ID. */
  public boolean mayShareWithBlocked(SpiffeId id) {
    return tenantsThatCanYield(id).anyMatch(tenant -> issuersOf(tenant).anyMatch(each -> each.mayShareWithBlocked(id)));
  }

  /** The numbers of the tenants in which a role gives this ID to all members of a group. */
  public List<Integer> tenantsSharingAmongGroup(SpiffeId id) {
    return tenantsThatCanYield(id).filter(tenant -> issuersOf(tenant).anyMatch(each -> each.sharesIdAmongGroup(id)))
        .toList();
  }

  private Stream<Integer> tenantsThatCanYield(SpiffeId id) {
    return Stream.of("", Principal.of(trustRoots, id).tenant()).distinct()
        .flatMap(tenant -> issuers.readableTenant(tenant).stream());
  }

  private Stream<TrustedIssuer> issuersOf(int tenant) {
    return issuers.list(tenant).stream()
        .map(issuer -> issuers.loadWithInheritedBlocks(tenant, issuer.version(), GroupDirectory.LATEST));
  }

  private Optional<TrustedIssuer> issuerOf(IssuerScopedName name) {
    return issuers.findReadable(name.tenant(), name.issuer(), GroupDirectory.LATEST);
  }

  /** The same caller, if it were in exactly those of {@code grantees} that are groups of its issuer. */
  public Principal assumingGroups(Principal caller, List<String> grantees) {
    return IssuerScopedName.parse(caller.login()).map(login -> principal(caller.credential().id(), login,
        grantees.stream().filter(each -> each.startsWith(GroupGrantee.of(login.qualifiedIssuer(), ""))).toList()))
        .orElse(caller);
  }

  /** Whether the group's issuer exists and has a role with a groups claim. */
  public boolean canHaveMembers(IssuerScopedName group) {
    return issuerOf(group).stream()
        .flatMap(issuer -> issuer.definition().roles().stream()).anyMatch(role -> !role.groupsClaim().isEmpty());
  }

  Principal principal(SpiffeId id, IssuerScopedName login, List<String> groups) {
    return Principal.of(trustRoots, new Credential(id, Credential.Method.TOKEN, login.tenant(),
        new Credential.Login(login.issuer(), 0, login.name()), Optional::empty, () -> groups));
  }
}
