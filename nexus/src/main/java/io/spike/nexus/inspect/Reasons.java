package io.spike.nexus.inspect;

import io.spike.api.AuditGap;
import io.spike.api.Position;
import io.spike.api.WhyAnswer;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.Bindings;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexedRecord;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.RevokedPermission;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.projection.OpenedDescriptor;
import io.spike.store.tenant.TenantEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains denials to callers who may run audit queries. A caller confined to a tenant sees only that tenant's
 * policies. Thread-safe.
 */
public final class Reasons {

  private static final int ENOUGH = 1000;

  private final EventStore store;
  private final AuditTrail trail;
  private final Authorizer authorizer;
  private final Bindings bindings;

  public Reasons(EventStore store, AuditTrail trail, Authorizer authorizer, Bindings bindings) {
    this.store = store;
    this.trail = trail;
    this.authorizer = authorizer;
    this.bindings = bindings;
  }

  /** @param reference the ID of the denied request */
  public Result<WhyAnswer> why(Call call, String reference) throws Exception {
    return trail.ask(call, (found, _) -> {
      List<IndexedRecord> denials = new ArrayList<>();
      AuditFilter filter = new AuditFilter(trail.confined(call, null), "", "", "", "", IndexedRecord.DENIED, "", reference,
          "", 0, 0, 0, 0);
      found.scan(filter, null, ENOUGH, denials::add);
      List<AuditGap> gaps = denials.isEmpty() ? trail.gaps(filter, found) : List.of();
      if (!gaps.isEmpty()) {
        throw Failure.notFound("no denial with this reference was found, but the search is incomplete: "
            + gaps.getFirst().message() + (gaps.size() == 1 ? "" : "; and " + (gaps.size() - 1) + " more gaps"));
      }
      if (denials.isEmpty()) {
        throw Failure
            .notFound("no denial with this reference was found; when a caller is denied more than ten times per "
                + "second, the denials are aggregated and most lose their request ID");
      }
      return explain(call, denials.getFirst());
    });
  }

  private WhyAnswer explain(Call call, IndexedRecord denial) {
    var what = denial.access();
    long sequence = denial.position().sequence();
    Optional<Permission> wanted = Operation.permission(what.operation());
    List<WhyAnswer.Near> near = new ArrayList<>();
    WhyAnswer.@Nullable Lost lost = null;
    boolean allowedNow = false;
    Optional<AuditGap> closed = store.tenants().number(denial.target()).flatMap(new Coverage(store)::ifClosed);
    if (wanted.isPresent() && closed.isEmpty() && !Authorizer.isDueToToken(what.policy())) {
      store.history().asOf(sequence).explain(what.actor(), what.path(), wanted.get()).nearMisses().stream()
          .filter(each -> mayKnow(call, each.policy().sequence())).map(this::near).forEach(near::add);
      lost = store.policies().lastRevocation(what.actor(), what.path(), wanted.get(), sequence)
          .filter(right -> mayKnow(call, right.ended())).map(this::lost).orElse(null);
      Principal caller = authorizer.principal(SpiffeId.parse(what.actor()));
      allowedNow = authorizer.authorize(caller, what.path(), wanted.get(),
          store.policies()::allowing) instanceof AuthorizationDecision.Allowed
          && (!what.policy().equals(WorkloadBinding.DENIAL)
              || WorkloadBinding.admits(caller, bindings.of(what.path(), Permission.READ)));
    }
    return new WhyAnswer(position(sequence), Clocks.instant(what.last()), what.actor(), what.operation(), what.path(),
        what.policy(), what.count(), near, lost, allowedNow, null, closed.stream().toList(), what.login());
  }

  private boolean mayKnow(Call call, long sequence) {
    Optional<String> tenant = call.principal().scope().map(Scope::tenant);
    return tenant.isEmpty()
        || store.tenants().number(tenant.get()).equals(Optional.of(store.log().requireEntry(sequence).header().tenant()));
  }

  private WhyAnswer.Near near(Explanation.NearMiss near) {
    var policy = near.policy();
    return new WhyAnswer.Near(policy.name(), policy.version(), near.missing().words(),
        policy.text().spiffeIdPattern(), policy.text().pathPattern(), author(policy.sequence()),
        position(policy.sequence()));
  }

  private WhyAnswer.Lost lost(RevokedPermission right) {
    var entry = store.log().requireEntry(right.ended());
    String change = switch (entry.event()) {
      case PolicyEvent.PolicyDeleted _ -> "deleted";
      case TenantEvent _ -> "shut out";
      default -> "replaced";
    };
    return new WhyAnswer.Lost(right.policy().name(), right.policy().version(), change, author(right.ended()),
        position(right.ended()), Clocks.instant(entry.header().logTime()));
  }

  private String author(long sequence) {
    return store.history().descriptor(sequence).map(OpenedDescriptor::actor).orElse("");
  }

  private Position position(long sequence) {
    Header header = store.log().requireEntry(sequence).header();
    return new Position(header.clusterEpoch(), sequence);
  }
}
