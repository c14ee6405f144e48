package io.spike.nexus.inspect;

import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateAnswer.Effect;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexedRecord;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.GroupGrantee;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replays recorded accesses, including denied ones, against proposed policies, to show who would gain or lose access.
 * The change applies to the caller's tenant if it is confined to one, and otherwise to the system tenant. Thread-safe.
 */
public final class PolicySimulation {

  private static final int SYSTEM = 0;
  /** Records scanned per page. */
  private static final int MAX_SCANNED_RECORDS = 50_000;

  private final EventStore store;
  private final AuditTrail trail;
  private final Authorizer authorizer;
  private final KnownCallers callers;
  private final SecretBindingLookup bindings;

  public PolicySimulation(EventStore store, AuditTrail trail, Authorizer authorizer, KnownCallers callers,
      SecretBindingLookup bindings) {
    this.store = store;
    this.trail = trail;
    this.authorizer = authorizer;
    this.callers = callers;
    this.bindings = bindings;
  }

  /**
   * A proposed change: the valid drafts in {@code written} replace policies of the same name, and {@code deleted} are
   * removed.
   */
  public record Change(List<PolicyDraft> written, List<String> deleted) {}

  /** Returns a page of the effects that {@code change} would have had since the given time. */
  public Result<SimulateAnswer> run(Call call, Change change, Instant since, String after) throws Exception {
    return trail.run(call, (indexReader, view) -> {
      AuditFilter filter = new AuditFilter(trail.visibleTenant(call, null), "", "", "", "", "", "", "", "",
          AuditTrail.nanos(since), 0, 0, 0);
      EffectCollector collector = new EffectCollector(policiesAfterChange(call, change, view.state()),
          changedGroups(call, change), view.state().sequence());
      IndexedRecord.Position last = indexReader.scan(filter, trail.decodeCursor(after), MAX_SCANNED_RECORDS,
          collector::add);
      return new SimulateAnswer(collector.effects(), collector.accesses, trail.encodeCursor(last), null,
          collector.unconfirmed.appendTo(trail.gapsIncludingDenialDetails(filter, indexReader)));
    });
  }

  /** The groups that the changed policies name, before or after the change. */
  private List<String> changedGroups(Call call, Change change) {
    PolicySet current = store.policies()
        .activePolicies(store.tenants().number(call.principal().scope().map(Scope::tenant).orElse("")).orElseThrow());
    Stream<String> before = Stream.concat(change.written.stream().map(PolicyDraft::name), change.deleted.stream())
        .flatMap(name -> current.policy(name).stream()).map(policy -> policy.text().spiffeIdPattern());
    return Stream.concat(before, change.written.stream().map(PolicyDraft::spiffeIdPattern))
        .filter(GroupGrantee::isGroup).distinct().toList();
  }

  private Authorizer.PolicyLookup policiesAfterChange(Call call, Change change, LogState view) throws Failure {
    String name = call.principal().scope().map(Scope::tenant).orElse("");
    int callerTenant = store.tenants().number(name).orElseThrow(() -> Failure.notFound("there is no such tenant"));
    PolicySet set = store.policies().activePolicies(callerTenant);
    List<ActivePolicy> written = new ArrayList<>();
    for (PolicyDraft draft : change.written) {
      long version = set.policy(draft.name()).map(ActivePolicy::version).orElse(0L) + 1;
      written.add(new ActivePolicy(draft.name(), version, view.sequence(), view.logTime(), view.logTime(),
          draft.toPolicyText(name)));
    }
    set = set.with(written);
    for (String deleted : change.deleted) {
      if (set.policy(deleted).isEmpty()) {
        throw Failure
            .badRequest("a policy to be deleted does not exist" + (name.isEmpty() ? "" : " in tenant " + name));
      }
      set = set.without(deleted);
    }
    PolicySet proposedPolicies = set;
    return (caller, path, permission) -> {
      int tenant = TenantPath.find(path).flatMap(secretPath -> store.tenants().number(secretPath.tenant()))
          .orElse(SYSTEM);
      Optional<ActivePolicy> system = isClosedToOperators(tenant)
          ? Optional.empty()
          : (callerTenant == SYSTEM ? proposedPolicies : store.policies().activePolicies(SYSTEM))
              .findAllowingPolicy(caller, path, permission);
      return system.isPresent() || tenant == SYSTEM
          ? system
          : (callerTenant == tenant ? proposedPolicies : store.policies().activePolicies(tenant))
              .findAllowingPolicy(caller, path, permission);
    };
  }

  /** A tenant that is closed to operators is closed to the policies that they write, too. */
  private boolean isClosedToOperators(int tenant) {
    return Optional.ofNullable(store.state().tenants().get(tenant))
        .filter(record -> record.settings().isEnabled(TenantSetting.CLOSED_TO_OPERATOR)).isPresent();
  }

  /** A recorded request. */
  private record AccessKey(String actor, String issuer, String operation, String path) {

    static AccessKey of(AccessRecord access) {
      return new AccessKey(access.actor(),
          IssuerScopedName.parse(access.login()).map(IssuerScopedName::qualifiedIssuer).orElse(""), access.operation(),
          access.path());
    }
  }

  private final class EffectCollector {

    private final Authorizer.PolicyLookup proposedPolicies;
    /** Empty where nothing would change. */
    private final Map<AccessKey, Optional<Effect>> effectsByAccess = new LinkedHashMap<>();
    private final List<String> changedGroups;
    private final long sequence;
    private final UnconfirmedGroups unconfirmed = new UnconfirmedGroups();
    private long accesses;

    EffectCollector(Authorizer.PolicyLookup proposedPolicies, List<String> changedGroups, long sequence) {
      this.changedGroups = changedGroups;
      this.sequence = sequence;
      this.proposedPolicies = proposedPolicies;
    }

    boolean add(IndexedRecord record) {
      var access = record.access();
      Optional<Permission> permission = Operation.permission(access.operation());
      if (permission.isPresent() && !access.actor().isEmpty()) {
        accesses += access.count();
        Instant last = Clocks.instant(access.lastTime());
        // Records come newest first, so the first one seen has the latest time.
        effectsByAccess.merge(AccessKey.of(access),
            effect(record, permission.get(), last),
            (known, _) -> known.map(effect -> new Effect(effect.gains(), effect.actor(), effect.operation(),
                effect.path(), effect.rule(), effect.count() + access.count(), effect.last())));
      }
      return true;
    }

    private Optional<Effect> effect(IndexedRecord record, Permission permission, Instant last) {
      var access = record.access();
      AccessKey key = AccessKey.of(access);
      if (effectsByAccess.containsKey(key)) {
        return Optional.empty();
      }
      KnownCallers.RecordedCaller caller = callers.ofRecord(SpiffeId.parse(access.actor()), access.login(), sequence);
      Optional<Effect> effect = effectOn(caller.principal(), access, permission, last);
      if (effect.isEmpty() && caller.canAuthenticate() && !caller.hasConfirmedGroups()
          && changedGroups.stream().map(group -> callers.assumingGroups(caller.principal(), List.of(group)))
              .anyMatch(member -> effectOn(member, access, permission, last).isPresent())) {
        unconfirmed.add(caller.principal());
      }
      return effect;
    }

    private Optional<Effect> effectOn(Principal principal, AccessRecord access, Permission permission, Instant last) {
      String path = AllowingPolicyFinder.authorizedPath(access);
      AuthorizationDecision currentDecision = authorizer.evaluate(principal, path, permission,
          store.policies()::findAllowingPolicy);
      AuthorizationDecision proposedDecision = authorizer.evaluate(principal, path, permission, proposedPolicies);
      if (currentDecision instanceof AuthorizationDecision.Allowed == proposedDecision instanceof AuthorizationDecision.Allowed
          || (!access.operation().equals(Operation.SECRET_METADATA.auditName())
              && !WorkloadBinding.allows(principal,
                  bindings.attributesOf(path, permission == Permission.METADATA ? Permission.READ : permission)))) {
        return Optional.empty();
      }
      boolean gains = proposedDecision instanceof AuthorizationDecision.Allowed;
      String rule = (gains ? proposedDecision : currentDecision) instanceof AuthorizationDecision.Allowed(String by)
          ? by
          : "";
      return Optional
          .of(new Effect(gains, access.actor(), access.operation(), access.path(), rule, access.count(), last));
    }

    List<Effect> effects() {
      return effectsByAccess.values().stream().flatMap(Optional::stream).toList();
    }
  }
}
