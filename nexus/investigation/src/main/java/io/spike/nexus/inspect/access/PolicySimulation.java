package io.spike.nexus.inspect.access;

import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateAnswer.Effect;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessEvaluator.Verdict;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexedRecord;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.GroupGrantee;
import io.spike.store.policy.PolicySet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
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

  /** Records scanned per page. */
  private static final int MAX_SCANNED_RECORDS = 50_000;

  private final EventStore store;
  private final AuditTrail trail;
  private final AccessRules rules;
  private final KnownCallers callers;

  public PolicySimulation(AuditTrail trail, AccessRules rules) {
    this.store = rules.store();
    this.trail = trail;
    this.rules = rules;
    this.callers = rules.callers();
  }

  /**
   * A proposed change: the valid drafts in {@code written} replace policies of the same name, and {@code deleted} are
   * removed.
   */
  public record Change(List<PolicyDraft> written, List<String> deleted) {}

  /** Returns a page of the effects that {@code change} would have had since the given time. */
  public Result<SimulateAnswer> run(Call call, Change change, Instant since, String after) throws Exception {
    return trail.runWithOpenCounts(call, after, (indexReader, view) -> {
      AuditFilter filter = AuditFilter.ALL.inTenant(trail.visibleTenant(call, null)).since(AuditTrail.nanos(since));
      String tenant = call.principal().scope().map(Scope::tenant).orElse("");
      int number = store.tenants().number(tenant).orElseThrow(() -> Failure.notFound("there is no such tenant"));
      PolicySet before = store.policies().activePolicies(number);
      PolicySet proposed = apply(change, before, view.state()).at(store.policies()::now);
      AccessEvaluator current = rules.evaluator(call, view);
      EffectCollector collector = new EffectCollector(current, current.withPolicies(number, proposed),
          changedGroups(change, before), view.state().sequence());
      IndexedRecord.Position last = indexReader.scan(filter, trail.decodeCursor(after), MAX_SCANNED_RECORDS,
          collector::add);
      return new SimulateAnswer(collector.effects(), collector.accesses, trail.encodeCursor(last), null,
          collector.unconfirmed.appendTo(trail.gapsIncludingDenialDetails(filter, indexReader)),
          after.isEmpty() && !change.written.isEmpty()
              ? new PolicyPreview(rules, call, view, indexReader, tenant).of(
                  change.written.stream().flatMap(draft -> proposed.policy(draft.name()).stream()).toList())
              : List.of());
    });
  }

  /** The groups that the changed policies name, before or after the change. */
  private static List<String> changedGroups(Change change, PolicySet current) {
    Stream<String> before = Stream.concat(change.written.stream().map(PolicyDraft::name), change.deleted.stream())
        .flatMap(name -> current.policy(name).stream()).map(policy -> policy.text().spiffeIdPattern());
    return Stream.concat(before, change.written.stream().map(PolicyDraft::spiffeIdPattern))
        .filter(GroupGrantee::isGroup).distinct().toList();
  }

  private static PolicySet apply(Change change, PolicySet current, LogState view) throws Failure {
    String name = current.tenant();
    PolicySet set = current;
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
            .badRequest("a policy to be deleted does not exist" + (name.isEmpty()
                ? " in the system tenant; for a tenant's policy, run this as that tenant's pilot"
                : " in tenant " + name));
      }
      set = set.without(deleted);
    }
    return set;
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

    private final AccessEvaluator current;
    private final AccessEvaluator proposed;
    /** Empty where nothing would change. */
    private final Map<AccessKey, Optional<Effect>> effectsByAccess = new LinkedHashMap<>();
    private final Map<List<String>, KnownCallers.RecordedCaller> callersByLogin = new HashMap<>();
    private final List<String> changedGroups;
    private final long sequence;
    private final UnconfirmedGroups unconfirmed = new UnconfirmedGroups();
    private long accesses;

    EffectCollector(AccessEvaluator current, AccessEvaluator proposed, List<String> changedGroups, long sequence) {
      this.current = current;
      this.proposed = proposed;
      this.changedGroups = changedGroups;
      this.sequence = sequence;
    }

    boolean add(IndexedRecord record) {
      AccessRecord access = record.access();
      AccessRequest request = AccessRequest.of(access).orElse(null);
      if (request == null || access.actor().isEmpty()) {
        return true;
      }
      accesses += access.count();
      KnownCallers.RecordedCaller caller = callersByLogin.computeIfAbsent(List.of(access.actor(), access.login()),
          _ -> callers.ofRecord(SpiffeId.parse(access.actor()), access.login(), sequence));
      if (caller.canAuthenticate()) {
        // Records come newest first, so the first one seen has the latest time.
        AccessKey key = AccessKey.of(access);
        effectsByAccess.put(key, effectsByAccess.containsKey(key)
            ? effectsByAccess.get(key).map(effect -> new Effect(effect.gains(), effect.actor(), effect.operation(),
                effect.path(), effect.rule(), effect.count() + access.count(), effect.last()))
            : effect(caller, access, request));
      }
      return true;
    }

    private Optional<Effect> effect(KnownCallers.RecordedCaller caller, AccessRecord access, AccessRequest request) {
      Optional<Effect> effect = effectOn(caller.principal(), access, request);
      if (effect.isEmpty() && !caller.hasConfirmedGroups()
          && changedGroups.stream().map(group -> callers.assumingGroups(caller.principal(), List.of(group)))
              .anyMatch(member -> effectOn(member, access, request).isPresent())) {
        unconfirmed.add(caller.principal());
      }
      return effect;
    }

    private Optional<Effect> effectOn(Principal principal, AccessRecord access, AccessRequest request) {
      Verdict before = current.decide(principal, request);
      Verdict after = proposed.decide(principal, request);
      return before.isGranted() == after.isGranted()
          ? Optional.empty()
          : Optional.of(new Effect(after.isGranted(), access.actor(), access.operation(), access.path(),
              (after.isGranted() ? after : before).rule(), access.count(), Clocks.instant(access.lastTime())));
    }

    List<Effect> effects() {
      return effectsByAccess.values().stream().flatMap(Optional::stream).toList();
    }
  }
}
