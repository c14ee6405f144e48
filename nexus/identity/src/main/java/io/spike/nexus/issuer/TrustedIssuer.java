package io.spike.nexus.issuer;

import com.nimbusds.jwt.JWTClaimsSet;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.policy.IdShape;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An external JWT issuer that is trusted for login: verifies its JWTs and maps them to SPIFFE IDs through its roles.
 * Thread-safe.
 */
public final class TrustedIssuer {

  private final Issuer definition;
  private final KeySource keys;
  private final BlockedLogins blocks;
  private final List<InheritedBlocks> inherited;
  private final List<IssuerRoleBinding> bindings;
  private final List<EnabledRole> enabledRoles;
  private final GroupConditions groupConditions;
  private final List<Long> predecessors;
  private final @Nullable CiService ciService;
  private final boolean expiresAtWarnAfter;

  /** A role that accepts logins, and the IDs that it can yield. */
  record EnabledRole(IssuerRoleBinding binding, IdShape ids) {

    boolean canYield(SpiffeId id) {
      return ids.contains(id.toString()) && binding.hasOnlyLiteralPrivileges(id);
    }
  }

  /**
  * What a JWT authenticates.
  *
  * @param account its {@code sub}; empty if it has no valid one
  * @param projectId the number of a CI job's project, if a role builds IDs from that; otherwise empty
  * @param groups null if the role has no groups claim
  */
  public record Identity(SpiffeId id, IssuerRole role, String subject, String account, String projectId,
      @Nullable ClaimedGroups groups, ClaimedRoles roles) {}

  TrustedIssuer(Issuer definition, KeySource keys, Roles trustRoots) {
    this(definition, keys, trustRoots, List.of());
  }

  /** @param predecessors as in {@link StoredIssuer} */
  TrustedIssuer(Issuer definition, KeySource keys, Roles trustRoots, List<Long> predecessors) {
    this.definition = definition;
    this.predecessors = predecessors;
    this.ciService = CiService.of(definition).orElse(null);
    this.expiresAtWarnAfter = definition.expireAtWarnAfter();
    this.keys = keys;
    this.blocks = new BlockedLogins(definition.blocks());
    this.bindings = definition.roles().stream().map(role -> new IssuerRoleBinding(role, trustRoots)).toList();
    this.enabledRoles = bindings.stream().filter(binding -> !PublicIdentityProvider.isRoleDisabled(definition, binding))
        .map(binding -> new EnabledRole(binding, binding.shape(definition.boundClaims()))).toList();
    this.inherited = List.of();
    this.groupConditions = new GroupConditions(definition, bindings);
  }

  TrustedIssuer(TrustedIssuer issuer, List<InheritedBlocks> inherited, int featureLevel) {
    this.definition = issuer.definition;
    this.predecessors = issuer.predecessors;
    this.ciService = issuer.ciService;
    this.expiresAtWarnAfter = featureLevel >= FeatureLevel.DEFAULT_WARN_AFTER
        ? !definition.ignoreWarnAfter()
        : definition.expireAtWarnAfter();
    this.keys = issuer.keys;
    this.blocks = issuer.blocks;
    this.bindings = issuer.bindings;
    this.enabledRoles = issuer.enabledRoles;
    this.inherited = inherited;
    this.groupConditions = issuer.groupConditions;
  }

  public Issuer definition() {
    return definition;
  }

  /** May block; throws a 503 {@link Failure} if the issuer's keys are needed and unavailable. */
  public Identity authenticate(String jwt, String role, Instant now) throws InvalidJwtException, Failure {
    if (definition.isAppRole()) {
      throw Failure.badRequest("this is an AppRole issuer; log in with a role ID and a secret ID");
    }
    JWTClaimsSet signed = JwtVerifier.signedClaims(jwt, keys);
    String subject = "";
    try {
      JwtClaims claims = new JwtClaims(signed.getClaims());
      subject = subject(claims);
      JwtVerifier.requireValid(signed, definition, now);
      if (expiresAtWarnAfter) {
        JwtVerifier.requireBeforeWarnAfter(claims, now);
      }
      claims.requireBoundClaims(definition.boundClaims());
      if (isBlocked(subject) || isProjectBlocked(claims) || inherited.stream().anyMatch(each -> each.rejects(claims))) {
        throw new InvalidJwtException("this login is blocked; an administrator can run 'spike auth unblock'");
      }
      // Only now, so that outsiders cannot probe for role names.
      IssuerRoleBinding binding = bindings.stream().filter(each -> each.role().name().equals(role)).findFirst()
          .orElseThrow(() -> new InvalidJwtException(IssuerNames.isValidRoleName(role)
              ? "the issuer has no role '" + role + "'"
              : "the role name is invalid"));
      if (PublicIdentityProvider.isRoleDisabled(definition, binding)) {
        throw new InvalidJwtException("the role is disabled until an administrator changes it: "
            + PublicIdentityProvider.findIfAdmitsOutsiders(definition, binding.role()).orElseThrow().advice());
      }
      if (claims.select("job_id") != null && PublicIdentityProvider.isForGitLabPeople(definition, binding.role())) {
        throw new InvalidJwtException(
            "the role is for people, and this is a CI job's JWT; use an issuer that binds the job's namespace");
      }
      return identityFor(binding, claims, subject, now);
    } catch (InvalidJwtException e) {
      throw e.withValidSignature(subject);
    }
  }

  /** A project can customize its subjects so that they do not name it. */
  private boolean isProjectBlocked(JwtClaims claims) throws InvalidJwtException {
    return ciService != null && claims.text(ciService.pathClaim()).filter(blocks::isBlocked).isPresent();
  }

  private String projectId(JwtClaims claims) throws InvalidJwtException {
    CiService service = ciService;
    return service != null && bindings.stream().anyMatch(binding -> binding.template().uses(service.idClaim()))
        ? claims.text(service.idClaim()).filter(IssuerNames::isValidClaimedName).orElse("")
        : "";
  }

  /** Whether the name stands for the subjects of a CI project's jobs, rather than being a subject itself. */
  public boolean isProject(String name) {
    return ciService != null && CiService.isProjectPath(name) && !subjectClaim().equals(ciService.pathClaim());
  }

  Optional<CiService> ciService() {
    return Optional.ofNullable(ciService);
  }

  List<Long> predecessors() {
    return predecessors;
  }

  private Identity identityFor(IssuerRoleBinding binding, JwtClaims claims, String subject, Instant now)
      throws InvalidJwtException {
    IssuerRole role = binding.role();
    String account = claims.text("sub").filter(IssuerNames::isValidClaimedName).orElse("");
    ClaimedRoles roles = groupConditions.evaluate(claims, role, now);
    try {
      return new Identity(binding.identityFor(claims), role, subject, account, projectId(claims),
          role.groupsClaim().isEmpty() ? null : ClaimedGroups.read(claims, role, now), roles);
    } catch (InvalidJwtException e) {
      throw binding.idFrom(claims).map(id -> e.withClaimed(new Identity(id, role, subject, account, "", null, roles)))
          .orElse(e);
    }
  }

  private String subject(JwtClaims claims) throws InvalidJwtException {
    String selector = subjectClaim();
    Optional<String> subject = claims.text(selector);
    if (subject.isEmpty()) {
      throw new InvalidJwtException("claim '" + selector + "' is missing or is not text");
    }
    return subject
        .filter(IssuerNames::isValidClaimedName)
        .orElseThrow(() -> new InvalidJwtException(
            "claim '" + selector + "' must be " + IssuerNames.CLAIMED_NAME_RULE));
  }

  String subjectClaim() {
    return definition.subjectClaim().isEmpty() ? "sub" : definition.subjectClaim();
  }

  /** The role with this ID, if it still exists and may still yield {@code id}. */
  public Optional<IssuerRole> role(long role, SpiffeId id) {
    return enabledRoles.stream().map(EnabledRole::binding)
        .filter(binding -> binding.role().id() == role && binding.hasOnlyLiteralPrivileges(id))
        .map(IssuerRoleBinding::role).findFirst();
  }

  /** False if no login can have this subject. That of an AppRole login is its role. */
  public boolean canHaveSubject(String subject) {
    return !definition.isAppRole() || findRole(role -> role.name().equalsIgnoreCase(subject)).isPresent();
  }

  /** The role that a Vault client means. Vault lower-cases role names, so its clients may send any case. */
  public String resolveVaultRole(String sent) {
    return Stream.of(sent, sent.toLowerCase(Locale.ROOT))
        .filter(name -> findRole(role -> role.name().equals(name)).isPresent()).findFirst().orElse(sent);
  }

  Optional<IssuerRoleBinding> findRole(Predicate<IssuerRole> test) {
    return bindings.stream().filter(binding -> test.test(binding.role())).findFirst();
  }

  /** The subject of an AppRole login is its role, so a block closes the role. */
  List<EnabledRole> rolesAcceptingLogins() {
    return definition.isAppRole()
        ? enabledRoles.stream().filter(role -> !isBlocked(role.binding.role().name())).toList()
        : enabledRoles;
  }

  /** Whether some role could still give a login this ID. */
  boolean canYield(SpiffeId id) {
    return enabledRoles.stream().anyMatch(role -> role.canYield(id));
  }

  /** The same for one role. */
  boolean canYield(IssuerRole role, SpiffeId id) {
    return enabledRoles.stream().anyMatch(each -> each.binding.role().id() == role.id() && each.canYield(id));
  }

  /**
   * The roles through which someone who is not blocked could get this ID.
   *
   * @param knownSubject who last used the ID; empty if unknown
   */
  List<IssuerRole> rolesAdmitting(SpiffeId id, String knownSubject) {
    return rolesAcceptingLogins().stream().filter(role -> role.canYield(id)).map(EnabledRole::binding)
        .filter(binding -> knownSubject.isEmpty()
            ? definition.blockedSubjects().stream().noneMatch(subject -> binding.isIdOf(id, subjectClaim(), subject))
            : !(binding.identifiesSubject(subjectClaim()) && isBlocked(knownSubject)))
        .map(IssuerRoleBinding::role).toList();
  }

  /**
   * Whether this subject has lost a role that gave it this ID, and is not known to hold another. A deleted role may have
   * been renamed, and a new one shows only at the next login.
   */
  boolean hasLostId(SpiffeId id, String subject, List<RoleStatus> statuses) {
    List<String> yielding = enabledRoles.stream()
        .filter(role -> role.canYield(id) && !role.binding.excludesSubject(subjectClaim(), subject))
        .map(role -> role.binding.role().name()).toList();
    return yielding.stream().allMatch(groupConditions::bindsGroup)
        && statuses.stream().noneMatch(status -> !status.isLost() && yielding.contains(status.role()))
        && RoleStatus.lostRoles(statuses).stream()
            .anyMatch(lost -> yielding.contains(lost) || findRole(role -> role.name().equals(lost)).isEmpty());
  }

  /**
   * Whether only one subject can get this ID through the role, and it has lost the role.
   *
   * @param knownSubject who last used the ID; empty if unknown
   */
  boolean isLostByOwner(IssuerRole role, SpiffeId id, String knownSubject, Function<String, List<String>> lostRolesOf) {
    return groupConditions.bindsGroup(role.name()) && findRole(role::equals)
        .filter(binding -> binding.identifiesSubject(subjectClaim()))
        .flatMap(binding -> knownSubject.isEmpty() ? binding.subjectIn(id, subjectClaim()) : Optional.of(knownSubject))
        .filter(subject -> lostRolesOf.apply(subject).contains(role.name())).isPresent();
  }

  /** A recorded loss counts only while the role binds a group. */
  boolean isAmong(List<String> lostRoles, IssuerRole role) {
    return groupConditions.bindsGroup(role.name()) && lostRoles.contains(role.name());
  }

  boolean bindsGroups() {
    return !groupConditions.isEmpty();
  }

  /** Whether a role that binds a group can give this ID to several subjects. */
  boolean sharesIdAmongGroup(SpiffeId id) {
    return enabledRoles.stream().anyMatch(role -> groupConditions.bindsGroup(role.binding.role().name())
        && role.canYield(id) && !role.binding.identifiesSubject(subjectClaim()));
  }

  /** Whether the role with this ID still exists and gives its logins groups. */
  boolean hasGroupsRole(long role, SpiffeId id) {
    return role(role, id).filter(found -> !found.groupsClaim().isEmpty()).isPresent();
  }

  boolean isBlocked(String subject) {
    return blocks.isBlocked(subject)
        || inherited.stream().anyMatch(each -> each.blockedLogins(subject).findAny().isPresent());
  }

  /** For a subject that a member of the issuer's tenant may have guessed. */
  boolean isVisiblyBlocked(String subject) {
    return blocks.isBlocked(subject) || !blockedElsewhere(subject, true).isEmpty();
  }

  /** The logins at other issuers whose blocks keep this subject out. */
  List<IssuerScopedName> blockedElsewhere(String subject, boolean isForTenant) {
    return inherited.stream().filter(each -> !isForTenant || each.isVisibleToTenant(subject))
        .flatMap(each -> each.blockedLogins(subject)).toList();
  }

  BlockedLogins ownBlocks() {
    return blocks;
  }

  List<InheritedBlocks> inheritedBlocks() {
    return inherited;
  }

  /** Whether a block, current or lifted, has revoked the subject's token from that time. */
  public boolean isRevoked(String subject, Instant issuedAt) {
    return blocks.isRevoked(subject, issuedAt)
        || inherited.stream().anyMatch(each -> each.isRevoked(subject, issuedAt));
  }

  /** Whether a role can give this ID to several subjects, while some subject is blocked. */
  boolean mayShareWithBlocked(SpiffeId id) {
    boolean hasBlocks = Stream.concat(Stream.of(this), inherited.stream().map(InheritedBlocks::source))
        .anyMatch(issuer -> !issuer.definition.blockedSubjects().isEmpty());
    return hasBlocks && enabledRoles.stream()
        .anyMatch(role -> role.canYield(id) && !role.binding.identifiesSubject(subjectClaim()));
  }

  List<EnabledRole> enabledRoles() {
    return enabledRoles;
  }

  GroupConditions groupConditions() {
    return groupConditions;
  }
}
