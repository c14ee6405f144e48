package io.spike.nexus.check;

import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.policy.TrustedDomains;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.policy.PolicyRisks;
import io.spike.store.policy.PolicySet;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts the policies with {@link PolicyRisks} on the leader. Names no tenant and no policy. Thread-safe. */
public final class PolicyCheck {

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  /** Loading all tenants at once would compete with the requests that a new leader has to serve. */
  private static final int MAX_NEW_TENANTS = 200;

  /** What a result depends on. */
  private record Inputs(long permissionChange, Map<Integer, Tenant> tenants, Set<String> bundles) {}

  private record Scan(List<NodeProblem> problems, long term) {}

  /** @param isRisky by the entry that wrote each policy, so that one change does not repeat the analysis of all */
  private record Verdicts(long permissionChange, Map<Long, Boolean> isRisky) {}

  private final EventStore store;
  private final RaftNode raft;
  private final TrustedDomains domains;
  private volatile Scan last = new Scan(List.of(), -1);
  // Only the task's thread uses the following fields.
  private final Map<Integer, Verdicts> byTenant = new HashMap<>();
  private Set<String> trustDomains = Set.of();
  private @Nullable Inputs scanned;

  public PolicyCheck(EventStore store, RaftNode raft, TrustedDomains domains) {
    this.store = store;
    this.raft = raft;
    this.domains = domains;
  }

  public PeriodicTask task() {
    return PeriodicTask.every("policy-check", INTERVAL, this::scanIfChanged)
        .onlyWhen(RunCondition.unsealedLeader(store, raft)).onPlatformThread();
  }

  /** Never blocks. */
  List<NodeProblem> problems() {
    Scan scan = last;
    return scan.term == raft.status().term()
        ? scan.problems
        : List.of(NodeProblem.unknown("the policies have not been checked yet"));
  }

  private void scanIfChanged() {
    long term = raft.status().term();
    LogState state = store.state();
    Inputs inputs = new Inputs(state.lastPermissionChange(), state.tenants(), domains.ofBundles().get());
    // A tenant's keys can arrive without a log entry.
    boolean isCurrent = inputs.equals(scanned)
        && last.problems.stream().noneMatch(problem -> problem.code() == ProblemCode.TENANTS_NOT_CHECKED);
    (isCurrent ? Optional.of(last.problems) : scan(state)).ifPresent(problems -> {
      last = new Scan(problems, term);
      scanned = inputs;
    });
  }

  /** Empty if it has more tenants to load than one run may; the next run continues. */
  private Optional<List<NodeProblem>> scan(LogState state) {
    Set<String> names = domains.names();
    if (!names.equals(trustDomains)) {
      byTenant.clear();
      trustDomains = names;
    }
    long risky = 0;
    int sealed = 0;
    int maxKnown = byTenant.size() + MAX_NEW_TENANTS;
    for (Tenant tenant : state.tenants().values()) {
      if (byTenant.size() > maxKnown) {
        return Optional.empty();
      }
      if (store.keys().isTenantLoaded(tenant.number())) {
        risky += verdicts(tenant, state.authorizationSequence(tenant.number())).isRisky.values().stream()
            .filter(each -> each).count();
      } else if (store.policies().count(tenant) > 0) {
        sealed++;
      }
    }
    List<NodeProblem> found = new ArrayList<>();
    if (risky > 0) {
      found.add(new NodeProblem(ProblemCode.RISKY_POLICIES, "risky policies: " + risky));
    }
    if (sealed > 0) {
      found.add(new NodeProblem(ProblemCode.TENANTS_NOT_CHECKED, "sealed tenants with policies: " + sealed));
    }
    return Optional.of(found);
  }

  private Verdicts verdicts(Tenant tenant, long permissionChange) {
    Verdicts old = byTenant.getOrDefault(tenant.number(), new Verdicts(-1, Map.of()));
    if (old.permissionChange == permissionChange) {
      return old;
    }
    Verdicts next = new Verdicts(permissionChange, new HashMap<>());
    if (store.policies().count(tenant) > 0) {
      PolicySet set = store.policies().activePolicies(tenant.number());
      set.all().forEach(policy -> next.isRisky.put(policy.sequence(),
          Objects.requireNonNullElseGet(old.isRisky.get(policy.sequence()),
              () -> !PolicyRisks.of(set.tenant(), policy, trustDomains).isEmpty())));
    }
    byTenant.put(tenant.number(), next);
    return next;
  }
}
