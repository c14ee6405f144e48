package io.spike.nexus.grant;

import io.spike.api.ErrorCode;
import io.spike.api.GrantAccessRequest;
import io.spike.api.GrantAccessResponse;
import io.spike.api.TimeLimit;
import io.spike.api.access.AccessLevel;
import io.spike.identity.SpiffeId;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.nexus.policy.TimeLimits;
import io.spike.nexus.policy.TrustedDomains;
import io.spike.nexus.subject.Grantee;
import io.spike.nexus.subject.GranteeResolver;
import io.spike.nexus.subject.SubjectName;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Literals;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyPeriod;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns a grant into a policy, and finds what it would do. Writes nothing. For one read. */
final class GrantPlanner {

  private final Call call;
  private final ReadView view;
  private final Targets targets;
  private final VisibleIssuers issuers;
  private final AccessEvaluator evaluator;
  private final TrustedDomains domains;
  private final GrantClock clock;

  /**
   * @param replacedVersion 0 for a new policy
   * @param superseded the subject's limited grants that this one makes permanent
   */
  record Plan(GrantTarget target, PolicyDraft draft, long replacedVersion, List<GrantPolicy> superseded,
      GrantAccessResponse response) {}

  GrantPlanner(Targets targets, VisibleIssuers issuers, AccessEvaluator evaluator, TrustedDomains domains,
      GrantClock clock) {
    this.clock = clock;
    this.call = targets.call();
    this.view = targets.view();
    this.targets = targets;
    this.issuers = issuers;
    this.evaluator = evaluator;
    this.domains = domains;
  }

  Plan plan(GrantAccessRequest request) throws Exception {
    GrantTarget target = targets.parse(request.path());
    AccessLevel level = AccessLevel.find(request.level()).filter(target.levels()::contains)
        .orElseThrow(() -> Failure.badRequest(
            "the level for this path must be one of "
                + target.levels().stream().map(AccessLevel::wire).collect(Collectors.joining(", "))
                + "; a transit key is written transit:KEY"));
    SubjectName subject = issuers.parse(request.subject());
    Grantee grantee = new GranteeResolver(issuers, target.tenant()).resolve(subject);
    String tenant = Policies.writableTenants(call, target.tenant()).getFirst();
    TimeLimit limit = request.isLimited() ? GrantPeriods.resolve(request, clock.now()) : null;
    GrantPolicy.Kind kind = GrantPolicy.Kind.of(TimeLimits.toPeriod(limit));
    List<GrantPolicy> ofSubject = findGrants(target, tenant, grantee);
    Optional<GrantPolicy> existing = findExisting(ofSubject, kind, target, tenant, grantee);
    // A retry would compute another end, which the log would take for another request with the same ID.
    if (request.forSeconds() != 0 && existing.filter(grant -> targets.isWrittenByCall(tenant, grant)).isPresent()) {
      limit = TimeLimits.of(existing.get().period());
    }
    if (existing.isEmpty()) {
      targets.requireUnambiguous(target);
    }
    PolicyDraft draft = target.toDraft(
        existing.map(grant -> grant.policy().name())
            .orElseGet(() -> GrantPolicy.nameOf(kind, grantee.subject(), target)),
        grantee.pattern(), level).withTimeLimit(limit, request.permanent());
    if (draft.validationError() != null) {
      throw Failure.badRequest("this grant does not fit into a policy: " + draft.validationError()
          + "; name a shorter path or a single identity");
    }
    ActivePolicy policy = draft.toActivePolicy(tenant);
    boolean isChange = existing.filter(grant -> grant.level() == level && grant.grantee().equals(grantee.pattern())
        && grant.period().equals(policy.text().period())).isEmpty();
    GrantPeriods periods = new GrantPeriods(
        ofSubject.stream().filter(grant -> grant.kind() != kind && !grant.period().isStarted()).toList());
    List<String> notes = notes(target, tenant, grantee);
    notes.addAll(notesOnPeriod(policy.text().period(), existing.filter(_ -> isChange)));
    return new Plan(target, draft, existing.map(grant -> grant.policy().version()).orElse(0L),
        request.permanent() ? periods.findSuperseded(policy) : List.of(),
        new GrantAccessResponse(grantee.subject(), tenant, draft.toRequest(), isChange,
            existing.filter(grant -> !clock.hasEnded(grant.period())).map(grant -> grant.level().wire()).orElse(""),
            describeReach(target), notes, findAmbiguity(request.subject(), subject, grantee)
                .or(() -> periods.findObstacle(policy, existing, request.permanent()))
                .orElseGet(() -> findObstacle(target, subject, grantee, policy)),
            null));
  }

  private List<String> notesOnPeriod(PolicyPeriod period, Optional<GrantPolicy> replaced) {
    List<String> notes = new ArrayList<>();
    if (clock.hasEnded(period)) {
      notes.add("it expired at " + period.end());
    }
    replaced.map(GrantPolicy::period).filter(before -> before.isLimited() && !clock.hasEnded(before))
        .ifPresent(before -> notes.add("this replaces the grant" + before.describe()
            + (before.isOnDemand() ? ", and ends the access that was started from it" : "")));
    return notes;
  }

  /**
   * The subject may have been spelled differently then, or have had another ID. A grant whose own subject has lost the ID does not
   * count, because revoking that subject would remove it.
   */
  private List<GrantPolicy> findGrants(GrantTarget target, String tenant, Grantee grantee) {
    return targets.grantsOn(target, tenant).stream()
        .filter(grant -> grant.subject().equals(grantee.subject()) || (grant.grantee().equals(grantee.pattern())
            && (grant.subject().isEmpty() || new PolicyDescriber(call, issuers).verifiedGrantee(grant).isPresent())))
        .toList();
  }

  private Optional<GrantPolicy> findExisting(List<GrantPolicy> ofSubject, GrantPolicy.Kind kind, GrantTarget target,
      String tenant, Grantee grantee) throws Failure {
    List<GrantPolicy> found = ofSubject.stream().filter(grant -> grant.kind() == kind).toList();
    if (found.size() > 1) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "the subject has several grants on this path; revoke them, and grant again");
    }
    String name = GrantPolicy.nameOf(kind, grantee.subject(), target);
    if (found.isEmpty() && view.tenantNumber(tenant).flatMap(number -> view.policy(number, name)).isPresent()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "the policy '" + name + "' has other rules than a grant; review and delete it, and grant again");
    }
    return found.stream().findFirst();
  }

  /** A pilot logs in at its own issuer under the name that policies and records use for the system's. */
  private Optional<String> findAmbiguity(String typed, SubjectName subject, Grantee grantee) {
    return issuers.findNamesake(subject, issuers.callerTenant()).filter(_ -> !SubjectName.insistsOnSystemIssuer(typed))
        .map(_ -> Objects.requireNonNull(grantee.example().credential().login()).issuer())
        .map(issuer -> "two issuers have this name; write tenants/" + issuers.callerTenant() + "/" + issuer
            + " for your tenant's, or /" + issuer + " for the system's");
  }

  /** Empty if the grant can have an effect. */
  private String findObstacle(GrantTarget target, SubjectName subject, Grantee grantee, ActivePolicy policy) {
    if (targets.isClosed(target) && call.principal().scope().isEmpty()) {
      return "the tenant is closed to operators, so only its pilot can grant access to it";
    }
    Optional<String> blockedId = Literals.findExact(grantee.pattern()).filter(issuers::isIdBlocked);
    if (blockedId.isPresent()) {
      return issuers.spellId(blockedId.get()) + " is blocked; run 'spike auth unblock' first";
    }
    if (grantee.isBlocked()) {
      return grantee.subject() + " is blocked; run 'spike auth unblock' first";
    }
    if (subject instanceof SubjectName.Id(SpiffeId id) && !domains.names().contains(id.trustDomain())
        && issuers.rolesReaching(target.tenant()).stream().noneMatch(role -> role.ids().contains(id.toString()))) {
      return "this cluster accepts no identity of the trust domain " + id.trustDomain() + "; yours is "
          + call.principal().credential().id().trustDomain();
    }
    if (!grantee.example().isAuthorizedByPolicies()) {
      return "the subject has a built-in role, which no grant widens or narrows; grant to an ordinary identity";
    }
    // Break-glass access would let the evaluator pass a login that loses its access within hours.
    if (targets.isClosed(target) && grantee.example().isFromSystemIssuer()) {
      return "a closed tenant admits no logins of system issuers; grant to a login at the tenant's own issuer";
    }
    AccessEvaluator.Verdict verdict = evaluator.assuming(Optional.of(policy)).decide(grantee.example(),
        Targets.probe(target));
    if (!verdict.isGranted()) {
      return "the grant would have no effect: " + verdict.rule();
    }
    String boundId = target.kind() == GrantTarget.Kind.SECRET
        ? evaluator.boundId(AccessRequest.read(target.toString()))
        : "";
    return boundId.isEmpty() || policy.text().permits(Permission.PUT)
        || grantee.ids().stream().anyMatch(ids -> ids.contains(boundId))
            ? ""
            : "this is a workload secret, which only " + boundId + " can read; grant to that ID";
  }

  private String describeReach(GrantTarget target) {
    List<String> paths = targets.secretsAt(target, Targets.MAX_SECRETS + 1);
    long count = paths.size() > Targets.MAX_SECRETS
        ? paths.size()
        : paths.stream().map(TenantPath::parse)
            .filter(at -> view.tenantNumber(at.tenant()).flatMap(number -> view.secret(number, at.path()))
                .filter(Secret::isLive).isPresent())
            .count();
    return switch (target.kind()) {
      case SECRET -> "the secret " + target;
      case TRANSIT_KEY -> "the key " + target;
      case FOLDER -> (count > Targets.MAX_SECRETS ? "over " + Targets.MAX_SECRETS : Long.toString(count))
          + (count == 1 ? " secret in " : " secrets in ") + target + ", and any that are added";
    };
  }

  private List<String> notes(GrantTarget target, String tenant, Grantee grantee) {
    List<String> notes = new ArrayList<>();
    if (!targets.exists(target)) {
      notes.add("nothing is stored at " + target + " yet; check its spelling"
          + (target.kind() == GrantTarget.Kind.SECRET ? ", and end a folder with a slash" : ""));
    }
    if (!grantee.caveat().isEmpty()) {
      notes.add(grantee.caveat());
    }
    if (isFirstGrantIn(target.tenant(), tenant) && !target.tenant().isEmpty() && !targets.isClosed(target)) {
      notes.add("if you later hide this tenant from superusers with 'spike tenant close', " + (tenant.isEmpty()
          ? "this grant ends"
          : "its grants stay in force, except for logins at system issuers"
              + (call.principal().scope().isEmpty() ? "; because of that, only its pilot can now close it" : "")));
    }
    return notes;
  }

  /** Repeated with every grant, the note about closing would hide the warnings. */
  private boolean isFirstGrantIn(String targetTenant, String storingTenant) {
    return view.tenantNumber(storingTenant).stream().flatMap(number -> view.policies(number).stream())
        .flatMap(policy -> GrantPolicy.of(policy).stream())
        .noneMatch(grant -> grant.target().tenant().equals(targetTenant));
  }
}
