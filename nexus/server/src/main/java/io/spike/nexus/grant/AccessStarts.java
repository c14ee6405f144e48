package io.spike.nexus.grant;

import io.spike.api.AccessPathRequest;
import io.spike.api.AccessStartsResponse;
import io.spike.api.AccessStartsResponse.AccessStart;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicyPeriod;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyState;
import io.spike.store.tenant.Tenant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Lists each start of on-demand access. Each is a policy's entry, so no limit on audit records removes it. Thread-safe. */
public record AccessStarts(LogReader reader, AccessRules rules) {

  private static final int MAX_STARTS = 10_000;

  public Result<AccessStartsResponse> list(Call call, AccessPathRequest request) throws Exception {
    return reader.read(call, view -> {
      EventStore store = rules.store();
      Targets targets = new Targets(store, call, view);
      GrantTarget target = targets.parseForListing(request.path());
      PolicyDescriber describer = new PolicyDescriber(call, rules.issuers(call, view));
      Set<String> gaps = new LinkedHashSet<>();
      List<AccessStart> starts = new ArrayList<>();
      for (Header write : findWrites(view, target, gaps)) {
        if (starts.size() == MAX_STARTS || Instant.now().plusSeconds(1).isAfter(call.deadline())) {
          gaps.add("older starts are left out; name a smaller folder");
          break;
        }
        Optional<ActivePolicy> policy = store.policies().writtenBy(write);
        if (policy.isEmpty()) {
          gaps.add("entry " + write.sequence() + " cannot be decrypted");
        }
        Optional<GrantPolicy> start = policy.flatMap(GrantPolicy::of)
            .filter(grant -> grant.period().isStarted() && grant.target().overlaps(target));
        if (start.isEmpty()) {
          continue;
        }
        if (describer.isVisible(store.tenants().name(write.tenant()).orElse(""), start.get().policy())) {
          starts.add(describe(write, start.get()));
        } else {
          gaps.add("grants of other administrators were also started; a superuser or the tenant's pilot can list that");
        }
      }
      return new AccessStartsResponse(starts, List.copyOf(gaps), null);
    });
  }

  /** Newest first. */
  private List<Header> findWrites(ReadView view, GrantTarget target, Set<String> gaps) {
    List<Header> writes = new ArrayList<>();
    Optional<Integer> own = view.tenantNumber(target.tenant());
    view.state().tenants().forEach((number, tenant) -> {
      if (tenant.state() == Tenant.State.ERASED
          || (number != 0 && !target.equals(GrantTarget.root("")) && !own.equals(Optional.of(number)))) {
        return;
      }
      if (rules.store().keys().isTenantLoaded(number)) {
        writes.addAll(rules.store().policies().findWrites(number, GrantPolicy.Kind.STARTED.prefix()));
      } else {
        gaps.add("sealed tenants are not included; see 'spike tenant list'");
      }
    });
    writes.sort(Comparator.comparingLong(Header::sequence).reversed());
    return writes;
  }

  private AccessStart describe(Header write, GrantPolicy start) {
    PolicyPeriod period = start.period();
    String subject = rules.store().history().descriptor(write.sequence())
        .map(each -> each.login().isEmpty() ? each.actor() : each.login()).orElse(start.subject());
    PolicySet active = rules.store().policies().activePolicies(write.tenant());
    boolean isRunning = active.policy(start.policy().name())
        .filter(policy -> policy.sequence() == write.sequence() && active.stateOf(policy) == PolicyState.IN_FORCE)
        .isPresent();
    return new AccessStart(Clocks.instant(write.logTime()), subject, start.level().wire(), start.target().toString(),
        Objects.requireNonNull(period.end()), isRunning, period.reason(),
        Objects.requireNonNull(period.source()).name());
  }
}
