package io.spike.nexus.grant;

import io.spike.api.AccessPathRequest;
import io.spike.api.ErrorCode;
import io.spike.api.OnDemandGrantsResponse;
import io.spike.api.OnDemandGrantsResponse.OnDemandGrant;
import io.spike.api.Reason;
import io.spike.api.StartAccessRequest;
import io.spike.api.StartAccessResponse;
import io.spike.api.text.GoDuration;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.TimeLimits;
import io.spike.store.log.LogPosition;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Literals;
import io.spike.store.policy.PolicyPeriod;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyState;
import io.spike.store.policy.PolicyText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a caller find and start its own on-demand grants. Started access is a policy for the caller's SPIFFE ID alone, with
 * the level and the path of the grant, and nothing in it comes from the request but a shorter time and the reason.
 * Thread-safe.
 */
public record OnDemandAccess(LogReader reader, Policies policies, AccessRules rules, GrantClock clock) {

  private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** An on-demand grant of the caller, among the policies that store it. */
  private record Offer(int tenant, PolicySet set, GrantPolicy grant) {

    String startName(Principal caller) {
      return GrantPolicy.nameOf(GrantPolicy.Kind.STARTED, caller.toString(), grant.target());
    }

    Optional<ActivePolicy> findRunningStart(Principal caller) {
      return set.policy(startName(caller)).filter(start -> set.stateOf(start) == PolicyState.IN_FORCE
          && source().equals(start.text().period().source()));
    }

    PolicyPeriod.Source source() {
      return new PolicyPeriod.Source(grant.policy().name(), grant.policy().version(),
          grant.policy().text().isForGroup() ? grant.grantee() : "");
    }
  }

  /** Null if it is valid. */
  public static @Nullable String validationError(StartAccessRequest request) {
    if (request.reason().isBlank()) {
      return "a reason is required";
    }
    String error = TimeLimits.reasonError(request.reason());
    return error != null ? error : TimeLimits.durationError("forSeconds", request.forSeconds());
  }

  public Result<OnDemandGrantsResponse> listOwn(Call call, AccessPathRequest request) throws Exception {
    GrantTarget path = Targets.isEverything(request.path()) ? GrantTarget.root("") : GrantTarget.parse(request.path());
    return reader.read(call, view -> new OnDemandGrantsResponse(findOffers(call, view, findTenants(call, view, path))
        .stream().filter(offer -> offer.grant.target().overlaps(path))
        .map(offer -> new OnDemandGrant(offer.grant.target().toString(), offer.grant.level().wire(),
            offer.grant.period().onDemandSeconds(),
            offer.findRunningStart(call.principal()).map(start -> start.text().period().end()).orElse(null)))
        .toList(), null));
  }

  public Result<StartAccessResponse> start(Call call, StartAccessRequest request) throws Exception {
    GrantTarget path = GrantTarget.parse(request.path());
    reader.catchUp(call.deadline());
    Result<Offer> chosen = reader.read(call,
        view -> choose(call, request, path, findOffers(call, view, findTenants(view, path.tenant()))));
    Offer offer = chosen.value();
    String name = offer.startName(call.principal());
    Optional<ActivePolicy> earlier = offer.set.policy(name);
    if (earlier.filter(policy -> !policy.text().period().isStarted()).isPresent()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "an administrator must first delete the policy '" + name + "'");
    }
    // A retry would compute another end, which the log would take for another request with the same ID.
    if (earlier.filter(policy -> rules.store().policies().isWrittenBy(offer.tenant, policy, call.requestId()))
        .isPresent()) {
      return new Result<>(describe(offer, earlier.get().text()), chosen.position());
    }
    call.requireTenantAccess(Objects.requireNonNull(rules.store().state().tenants().get(offer.tenant)));
    // Each start is a permanent entry that changes permissions, and its author may be a mere reader.
    if (earlier.filter(policy -> rules.store().policies().now() - policy.updated() < MIN_INTERVAL_NANOS).isPresent()) {
      throw Failure.notReady(Reason.OVERLOADED, "you started this access less than a second ago; retry");
    }
    PolicyText text = startedText(call.principal(), offer, request);
    LogPosition position = policies.putStarted(call, offer.tenant, offer.grant.policy(), name, text,
        earlier.map(ActivePolicy::version).orElse(0L));
    return new Result<>(describe(offer, text), position);
  }

  private PolicyText startedText(Principal caller, Offer offer, StartAccessRequest request) throws Failure {
    PolicyPeriod offered = offer.grant.period();
    long until = clock.now().getEpochSecond()
        + (request.forSeconds() == 0 ? offered.onDemandSeconds() : request.forSeconds());
    PolicyPeriod period = new PolicyPeriod(offered.until() == 0 ? until : Math.min(until, offered.until()), 0,
        request.reason().strip(), offer.source());
    clock.requireFuture(period);
    PolicyText text = offer.grant.policy().text();
    return new PolicyText(Literals.exactly(caller.toString()), text.pathPattern(), text.permissions(), text.form(),
        text.excludePatterns(), period);
  }

  private static StartAccessResponse describe(Offer offer, PolicyText started) {
    return new StartAccessResponse(offer.grant.target().toString(), offer.grant.level().wire(),
        Objects.requireNonNull(started.period().end()), null);
  }

  /** The narrowest path that is offered for long enough. */
  private static Offer choose(Call call, StartAccessRequest request, GrantTarget path, List<Offer> own)
      throws Exception {
    List<Offer> offers = own.stream().filter(offer -> offer.grant.target().contains(path)
        && (request.level().isEmpty() || offer.grant.level().wire().equals(request.level()))).toList();
    if (offers.isEmpty() && own.stream().anyMatch(offer -> offer.grant.target().toString().equals(path + "/"))) {
      throw Failure.badRequest(path + " is a folder; write " + path + "/");
    }
    if (offers.isEmpty()) {
      throw call.permissions().explainedDenial("you have no on-demand grant for this path"
          + (request.level().isEmpty() ? "" : " and level")
          + "; to list yours, run 'spike access start' without a path");
    }
    Set<String> levels = offers.stream().map(offer -> offer.grant.level().wire())
        .collect(Collectors.toCollection(TreeSet::new));
    if (levels.size() > 1) {
      throw Failure.badRequest("you can start several levels there; name one of them: " + String.join(", ", levels));
    }
    long max = offers.stream().mapToLong(offer -> offer.grant.period().onDemandSeconds()).max().orElseThrow();
    return offers.stream().filter(offer -> offer.grant.period().onDemandSeconds() >= request.forSeconds())
        .max(Comparator.comparingInt((Offer offer) -> offer.grant.target().toString().length())
            .thenComparingLong(offer -> offer.grant.period().onDemandSeconds()))
        .orElseThrow(() -> Failure
            .badRequest("your grant allows at most " + GoDuration.formatShort(Duration.ofSeconds(max)) + " at a time"));
  }

  /** The grants in these tenants that would give this caller access if they were standing ones. */
  private List<Offer> findOffers(Call call, ReadView view, Set<Integer> tenants) {
    Principal caller = call.principal();
    if (!caller.isAuthorizedByPolicies()) {
      return List.of();
    }
    List<String> grantees = caller.grantees();
    AccessEvaluator evaluator = rules.evaluator(view);
    List<Offer> offers = new ArrayList<>();
    for (int tenant : tenants) {
      PolicySet set = view.policySet(tenant);
      grantees.stream().flatMap(grantee -> set.onDemandPoliciesOf(grantee).stream())
          .flatMap(policy -> GrantPolicy.of(policy).stream())
          .filter(grant -> isUsable(evaluator, caller, set, grant))
          .forEach(grant -> offers.add(new Offer(tenant, set, grant)));
    }
    return offers;
  }

  private static boolean isUsable(AccessEvaluator evaluator, Principal caller, PolicySet set, GrantPolicy grant) {
    AccessRequest probe = Targets.probe(grant.target());
    return evaluator.policySetsFor(probe.path()).stream().anyMatch(each -> each.tenant().equals(set.tenant()))
        && evaluator.assuming(Optional.of(grant.policy())).isGranted(caller, probe);
  }

  private Set<Integer> findTenants(Call call, ReadView view, GrantTarget path) {
    String restriction = call.principal().restrictedTenant();
    if (!restriction.isEmpty() || !path.equals(GrantTarget.root(""))) {
      return findTenants(view, restriction.isEmpty() ? path.tenant() : restriction);
    }
    // Another tenant's missing keys must not fail the list for everyone.
    return view.state().tenants().keySet().stream().filter(rules.store().keys()::isTenantLoaded)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Those whose policies can apply in this one. */
  private static Set<Integer> findTenants(ReadView view, String tenant) {
    return Stream.of("", tenant).flatMap(name -> view.tenantNumber(name).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
