package io.spike.nexus.grant;

import io.spike.api.AccessEntry;
import io.spike.api.AccessEntry.AccessHolder;
import io.spike.api.ListAccessRequest;
import io.spike.api.ListAccessResponse;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.KnownIdentities;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.subject.Grantee;
import io.spike.nexus.subject.GranteeResolver;
import io.spike.nexus.subject.RecordedLogins;
import io.spike.nexus.subject.SubjectIdentities;
import io.spike.nexus.subject.SubjectIdentity;
import io.spike.nexus.subject.SubjectName;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.index.IndexReader;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Literals;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the ways to access one target. For one read. */
final class AccessListing {

  private static final int MAX_HOLDERS = 100;
  private static final Duration RESPONSE_MARGIN = Duration.ofSeconds(1);
  private static final Match BLOCKED_ID = new Match(AccessEntry.INACTIVE, DenialReason.ID_BLOCKED.code());
  private static final String HIDDEN_POLICIES = "policies of other administrators also apply; a superuser or the tenant's pilot can list them";

  private final AccessRules rules;
  private final Targets targets;
  private final Call call;
  private final ReadView view;
  private final IndexReader indexReader;
  private final GrantTarget target;
  private final TargetUses uses;
  private final AccessEvaluator evaluator;
  private final VisibleIssuers issuers;
  private final KnownIdentities knownIdentities;
  private final IdentityMatcher matcher;
  private final PolicyDescriber describer;
  private final Set<AccessEntry> entries = new LinkedHashSet<>();
  private final Set<String> gaps = new LinkedHashSet<>();
  private int maxHolders = MAX_HOLDERS;

  /** @param part the target or, if that spans tenants, its part in the policy's tenant */
  private record Reaching(String tenant, ActivePolicy policy, GrantTarget part) {}

  AccessListing(AccessRules rules, Targets targets, IndexReader indexReader, GrantTarget target, TargetUses uses) {
    this.rules = rules;
    this.targets = targets;
    this.call = targets.call();
    this.view = targets.view();
    this.indexReader = indexReader;
    this.target = target;
    this.uses = uses;
    this.evaluator = rules.evaluator(view);
    this.issuers = rules.issuers(call, view);
    this.knownIdentities = rules.identities(call, view, indexReader);
    this.matcher = new IdentityMatcher(evaluator, issuers);
    this.describer = new PolicyDescriber(call, issuers);
  }

  ListAccessResponse ofEveryone(List<String> auditGaps, ListAccessRequest request) {
    maxHolders = request.allHolders() ? Integer.MAX_VALUE : MAX_HOLDERS;
    CallersByGrantee known = new CallersByGrantee(request.rulesOnly() ? List.of() : knownCallers());
    List<String> tenants = tenants();
    IndirectAccess indirect = new IndirectAccess(matcher, tenants, this::hasTime);
    for (Reaching each : policiesIn(tenants)) {
      if (!hasTime()) {
        break;
      }
      if (describer.isVisible(each.tenant, each.policy)) {
        Optional<Grantee> login = describer.findOnlyLogin(each.policy);
        Match match = matcher.inTime(each.policy, each.part, isForBlockedId(each.policy)
            ? BLOCKED_ID
            : login
                .flatMap(
                    grantee -> matcher.byPolicy(List.of(SubjectIdentity.of(grantee.example(), grantee.isBlocked())),
                        each.policy, each.part))
                .or(() -> findEndOfStart(each.policy)).orElse(Match.ACTIVE));
        entries.add(describer.describe(each.tenant, each.policy, match, lastUse(each, known),
            login.isPresent() ? List.of() : holdersOf(each, known)));
      } else {
        gaps.add(HIDDEN_POLICIES);
      }
      indirect.throughRolesOf(each.policy, each.part).forEach(step -> addWithHolders(step, known));
    }
    // Only the system tenant's policies can be written that way, and they do not apply in a closed tenant.
    if (!targets.isClosed(target)) {
      indirect.throughPolicyWrites().forEach(step -> addWithHolders(step, known));
    }
    boolean isLockedOut = rules.authorizer().isClosedToOperators(Targets.probe(target).path());
    addAdministrators("superusers", "/",
        isLockedOut
            ? new Match(AccessEntry.INACTIVE, "the tenant is closed to operators, until one of them uses break-glass")
            : Match.ACTIVE,
        false, known);
    if (!target.tenant().isEmpty() || spansTenants()) {
      addAdministrators("pilots",
          spansTenants() ? "their tenant or folder" : GrantTarget.root(target.tenant()).toString(), Match.ACTIVE, true,
          known);
    }
    return response(List.of(), auditGaps);
  }

  ListAccessResponse ofSubject(String text, List<String> auditGaps, boolean hasAllLogins) throws Failure {
    SubjectName subject = issuers.parse(text);
    return ofSubject(subject, knownIdentities.narrowedTo(subject), auditGaps, hasAllLogins);
  }

  /** The active entries of the subject itself. Other logins add only doubtful entries, and those of a group's single members. */
  List<AccessEntry> ownEntriesOf(String text) throws Failure {
    return ofSubject(issuers.parse(text), indexReader.narrowedTo(_ -> Stream.empty()), List.of(), true).entries()
        .stream().filter(entry -> entry.state().equals(AccessEntry.ACTIVE)).toList();
  }

  private ListAccessResponse ofSubject(SubjectName subject, IndexReader logins, List<String> auditGaps,
      boolean hasAllLogins) {
    List<String> tenants = tenants();
    List<SubjectIdentity> identities = new SubjectIdentities(issuers, new RecordedLogins(view, logins)).of(subject,
        tenants);
    if (subject instanceof SubjectName.Group && !hasAllLogins) {
      gaps.add("members whose first login was at a node that does not respond are not known");
    }
    if (identities.isEmpty()) {
      gaps.add("no issuer admits this subject, so its SPIFFE ID is not known; check its spelling, or name the ID");
    }
    CallersByGrantee known = new CallersByGrantee(uses.ids().stream()
        .filter(id -> identities.stream().anyMatch(identity -> identity.has(id)))
        .flatMap(id -> knownIdentities.find(id).stream()).flatMap(identity -> identity.principals().stream()).toList());
    List<Reaching> policies = policiesIn(tenants);
    IndirectAccess indirect = new IndirectAccess(matcher, tenants, this::hasTime);
    for (Reaching each : policies) {
      if (!hasTime()) {
        break;
      }
      matcher.byPolicy(identities, each.policy, each.part)
          .map(match -> spansTenants() ? indirect.withRoles(match, identities, each.tenant, each.policy) : match)
          .or(() -> GrantPolicy.of(each.policy)
              .filter(grant -> subject.isSpelledBy(grant.subject(), String::equalsIgnoreCase))
              .map(_ -> Match.possible(
                  "it was granted to this name in another letter case, or under an ID that the name does not have now"))
              .map(match -> matcher.inTime(each.policy, each.part, match)))
          .ifPresent(match -> entries.add(
              describer.describe(each.tenant, each.policy, match, lastUse(each, known), List.of())));
    }
    for (SubjectIdentity identity : identities) {
      Optional<Scope> scope = identity.principal().scope();
      matcher.byBuiltInRole(identity, target).ifPresent(match -> entries.add(
          builtIn(scope.isPresent() ? "pilots" : "superusers", scope.map(Scope::pathPrefix).orElse("/"), match,
              List.of())));
    }
    // A list of everything has these policies already.
    if (!spansTenants()) {
      addIndirectAccess(indirect, identities, policies);
    }
    return response(uses.readsOf(subject, identities), auditGaps);
  }

  private void addIndirectAccess(IndirectAccess indirect, List<SubjectIdentity> identities, List<Reaching> policies) {
    List<IndirectAccess.Step> steps = new ArrayList<>();
    policies.stream().takeWhile(_ -> hasTime())
        .forEach(each -> steps.addAll(indirect.throughRolesOf(each.policy, each.part)));
    if (!targets.isClosed(target)) {
      steps.addAll(indirect.throughPolicyWrites());
    }
    steps.stream().filter(step -> matcher.mayAllow(identities, step.policy(), step.request()))
        .forEach(step -> entries.add(describer.describe(step, step.match(), List.of())));
  }

  private void addWithHolders(IndirectAccess.Step step, CallersByGrantee known) {
    if (!describer.isVisible(step.tenant(), step.policy())) {
      gaps.add(HIDDEN_POLICIES);
      return;
    }
    List<AccessHolder> holders = holders(spansTenants() ? step.tenant() : target.tenant(),
        known.matching(step.policy()), identity -> matcher.mayAllow(List.of(identity), step.policy(), step.request()),
        _ -> Optional.empty());
    entries.add(describer.describe(step, isForBlockedId(step.policy()) ? BLOCKED_ID : step.match(), holders)
        .withThrough(step.role()));
  }

  /** Whether the login that started access has since been blocked, or has left the group. */
  private Optional<Match> findEndOfStart(ActivePolicy policy) {
    if (!policy.text().period().isStarted()) {
      return Optional.empty();
    }
    String group = policy.text().period().requiredGroup();
    return rules.store().history().descriptor(policy.sequence()).filter(start -> !start.login().isEmpty())
        .map(
            start -> rules.callers().ofRecord(SpiffeId.parse(start.actor()), start.login(), view.position().sequence()))
        .flatMap(caller -> {
          if (!caller.canAuthenticate()) {
            // Without a group, any other credential with that ID has the access too.
            return Optional.of(group.isEmpty()
                ? Match.possible("the login that started it is blocked or gone, but another may have its ID")
                : new Match(AccessEntry.INACTIVE, "the login that started it is blocked or gone"));
          }
          return Optional.of(new Match(AccessEntry.INACTIVE, "its subject is no longer in " + group)).filter(
              _ -> !group.isEmpty() && caller.hasConfirmedGroups() && !caller.principal().grantees().contains(group));
        });
  }

  private boolean isForBlockedId(ActivePolicy policy) {
    return Literals.findExact(policy.text().spiffeIdPattern()).filter(issuers::isIdBlocked).isPresent();
  }

  /** The work grows with the product of policies, roles and identities. Running out of time is a gap. */
  private boolean hasTime() {
    boolean hasTime = Instant.now().plus(RESPONSE_MARGIN).isBefore(call.deadline());
    if (!hasTime) {
      gaps.add("there was not enough time to check all policies and roles; name a smaller folder");
    }
    return hasTime;
  }

  private boolean spansTenants() {
    return target.equals(GrantTarget.root(""));
  }

  /** Those of the target whose policies can be read. */
  private List<String> tenants() {
    if (!spansTenants()) {
      return List.of(target.tenant());
    }
    Set<String> names = new TreeSet<>();
    view.state().tenants().forEach((number, tenant) -> {
      if (rules.store().keys().isTenantLoaded(number)) {
        rules.store().tenants().name(number).ifPresent(names::add);
      } else if (tenant.state() != Tenant.State.ERASED) {
        gaps.add("the policies and issuers of sealed tenants are not included; see 'spike tenant list'");
      }
    });
    return List.copyOf(names);
  }

  private List<Reaching> policiesIn(List<String> tenants) {
    List<Reaching> found = new ArrayList<>();
    for (String tenant : tenants) {
      GrantTarget part = spansTenants() ? GrantTarget.root(tenant) : target;
      evaluator.policySetsFor(Targets.probe(part).path()).stream()
          .filter(set -> !spansTenants() || set.tenant().equals(tenant))
          .forEach(set -> set.all().stream().filter(part::isReachedBy)
              .forEach(policy -> found.add(new Reaching(set.tenant(), policy, part))));
    }
    return found;
  }

  /** None for a caller who may not audit. */
  private List<Principal> knownCallers() {
    return call.principal().mayAudit(target.tenant())
        ? knownIdentities.all().stream().flatMap(identity -> identity.principals().stream()).toList()
        : List.of();
  }

  private @Nullable Instant lastUse(Reaching reaching, CallersByGrantee callers) {
    if (reaching.policy.text().grantsTransit() && call.principal().mayAudit(reaching.tenant)) {
      long nanos = indexReader.lastGrantTime(view.tenantNumber(reaching.tenant).orElseThrow(),
          reaching.policy.toString());
      return nanos == 0 ? null : Clocks.instant(nanos);
    }
    return Stream
        .concat(Literals.findExact(reaching.policy.text().spiffeIdPattern()).stream(),
            callers.matching(reaching.policy).map(Principal::toString))
        .flatMap(id -> uses.lastUse(id, reaching.policy).stream()).max(Instant::compareTo).orElse(null);
  }

  private List<AccessHolder> holdersOf(Reaching reaching, CallersByGrantee known) {
    // A policy for one ID does not give access to everything that logs in with a role that can yield it.
    boolean isForOneId = Literals.findExact(reaching.policy.text().spiffeIdPattern()).isPresent();
    Predicate<SubjectIdentity> hasAccess = identity -> (!isForOneId || identity.ids().isSingle()) && matcher
        .byPolicy(List.of(identity), reaching.policy, reaching.part)
        .filter(match -> match.state().equals(AccessEntry.ACTIVE)).isPresent();
    return holders(reaching.part.tenant(), known.matching(reaching.policy), hasAccess,
        id -> uses.lastUse(id, reaching.policy));
  }

  private void addAdministrators(String name, String path, Match match, boolean isScoped, CallersByGrantee known) {
    entries.add(builtIn(name, path, match, holders(target.tenant(), known.all(),
        identity -> identity.principal().scope().isPresent() == isScoped
            && matcher.byBuiltInRole(identity, target).filter(each -> !each.isInactive()).isPresent(),
        uses::lastUse)));
  }

  /** The login roles, then the known identities, that have access. */
  private List<AccessHolder> holders(String tenant, Stream<Principal> known, Predicate<SubjectIdentity> hasAccess,
      Function<String, Optional<Instant>> lastUse) {
    if (!call.principal().mayAudit(target.tenant())) {
      return List.of();
    }
    GranteeResolver names = new GranteeResolver(issuers, tenant);
    Map<String, AccessHolder> holders = new LinkedHashMap<>();
    Stream.concat(
        issuers.rolesReaching(tenant).stream().takeWhile(_ -> hasTime())
            .filter(role -> !role.ids().isSingle() || !issuers.isIdBlocked(role.ids().example()))
            .filter(role -> hasAccess.test(SubjectIdentities.ofRole(role)))
            .map(role -> new AccessHolder(issuers.describe(role), null)),
        known.filter(caller -> hasAccess.test(SubjectIdentity.of(caller, false)))
            .map(caller -> new AccessHolder(names.nameOf(caller.toString(), caller.login()),
                lastUse.apply(caller.toString()).orElse(null))))
        .takeWhile(_ -> holders.size() <= maxHolders && hasTime())
        .forEach(holder -> holders.put(holder.subject(), holder));
    return Stream.concat(holders.values().stream().limit(maxHolders),
        Stream.of(new AccessHolder("and others", null)).filter(_ -> holders.size() > maxHolders)).toList();
  }

  private static AccessEntry builtIn(String name, String path, Match match, List<AccessHolder> holders) {
    return new AccessEntry(AccessEntry.BUILT_IN, name, "all", path, "", "", match.state(), match.note(),
        holders.stream().flatMap(holder -> Stream.ofNullable(holder.lastUsed())).max(Instant::compareTo).orElse(null),
        holders, null);
  }

  private ListAccessResponse response(List<ListAccessResponse.PastRead> reads, List<String> auditGaps) {
    Set<String> states = entries.stream().map(AccessEntry::state).collect(Collectors.toSet());
    String access = states.contains(AccessEntry.ACTIVE)
        ? ListAccessResponse.YES
        : states.contains(AccessEntry.POSSIBLE) || !gaps.isEmpty() ? ListAccessResponse.UNKNOWN : ListAccessResponse.NO;
    // Missing uses leave no doubt about the access, so they count only from here on.
    if (!uses.isComplete()) {
      gaps.add("there was not enough time to search all secrets for past use; name a folder");
    }
    return new ListAccessResponse(access, List.copyOf(entries), List.copyOf(gaps), reads, auditGaps,
        targets.describeIfEmpty(target).stream().toList(), null);
  }
}
