package io.spike.nexus.inspect.access;

import io.spike.api.AuditGap;
import io.spike.api.GrantAccessRequest;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.WhyAnswer;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.query.AuditCoverage;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexedRecord;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.policy.RevokedPermission;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a recorded request was denied: which policies nearly matched, and which one was revoked. A caller
 * confined to a tenant sees only that tenant's policies. Thread-safe.
 */
public final class DenialExplainer {

  private static final int MAX_SCANNED = 1000;

  private final EventStore store;
  private final AuditTrail trail;
  private final AccessRules rules;
  private final KnownCallers callers;

  public DenialExplainer(AuditTrail trail, AccessRules rules) {
    this.store = rules.store();
    this.trail = trail;
    this.rules = rules;
    this.callers = rules.callers();
  }

  /** @param requestId the ID of the denied request */
  public Result<WhyAnswer> explainDenial(Call call, String requestId) throws Exception {
    return trail.run(call, (indexReader, view) -> {
      List<IndexedRecord> denials = new ArrayList<>();
      AuditFilter filter = AuditFilter.ALL.inTenant(trail.visibleTenant(call, null)).withOutcome(IndexedRecord.DENIED)
          .withRequest(requestId);
      IndexedRecord.Position next = indexReader.scan(filter, null, MAX_SCANNED, denial -> !denials.add(denial));
      while (denials.isEmpty() && next != null) {
        if (Instant.now().isAfter(call.deadline())) {
          throw Failure.notReady(Reason.LAGGING, "the search for this denial timed out in older records; use "
              + "'spike audit query --request' to search all of them");
        }
        next = indexReader.scan(filter, next, MAX_SCANNED, denial -> !denials.add(denial));
      }
      List<AuditGap> gaps = denials.isEmpty() ? trail.gaps(filter, indexReader) : List.of();
      if (!gaps.isEmpty()) {
        throw Failure.notFound("no denial with this reference was found, but the search is incomplete: "
            + gaps.getFirst().message() + (gaps.size() == 1 ? "" : "; and " + (gaps.size() - 1) + " more gaps"));
      }
      if (denials.isEmpty()) {
        throw Failure
            .notFound("no denial with this reference was found; when a caller is denied more than ten times per "
                + "second, the denials are aggregated and most lose their request ID");
      }
      return explain(call, view, denials.getFirst());
    });
  }

  private WhyAnswer explain(Call call, ReadView view, IndexedRecord denial) {
    var access = denial.access();
    long sequence = denial.position().sequence();
    Optional<Permission> permission = AccessRequest.of(access).map(AccessRequest::permission);
    List<WhyAnswer.Near> nearMisses = new ArrayList<>();
    WhyAnswer.@Nullable Lost lostPermission = null;
    boolean allowedNow = false;
    Optional<GrantAccessRequest> grant = Optional.empty();
    Optional<AuditGap> unavailableTenantGap = store.tenants().number(denial.targetTenant())
        .flatMap(new AuditCoverage(store)::gapIfUnavailable);
    if (permission.isPresent() && unavailableTenantGap.isEmpty() && !DenialReason.isDueToToken(access.policy())) {
      SpiffeId id = SpiffeId.parse(access.actor());
      // No policy would have helped a blocked ID.
      List<String> grantees = access.policy().equals(DenialReason.ID_BLOCKED.code())
          ? List.of()
          : callers.ofRecord(id, access.login(), sequence).principal().grantees();
      // The clock of the node that denied it, or that of the leader, may have been slow.
      LongSupplier time = () -> Math.max(access.lastTime(), store.auditLog().newReader().timeOf(sequence));
      List<Explanation.NearMiss> closest = Explanation.combine(grantees.stream()
          .map(grantee -> store.history().asOf(sequence).explain(grantee, access.path(), permission.get(), time))
          .toList()).nearMisses();
      closest.stream().filter(each -> maySee(call, each.policy().sequence())).map(this::toNearMiss)
          .forEach(nearMisses::add);
      lostPermission = grantees.stream()
          .flatMap(
              grantee -> store.policies().lastRevocation(grantee, access.path(), permission.get(), sequence).stream())
          .max(Comparator.comparingLong(RevokedPermission::revokedAtSequence))
          // An earlier change of a grant that has expired is not the cause.
          .filter(_ -> closest.stream().noneMatch(near -> near.mismatch() == Explanation.Mismatch.EXPIRED))
          .filter(revoked -> maySee(call, revoked.revokedAtSequence())).map(this::toLostPermission).orElse(null);
      KnownCallers.RecordedCaller now = callers.ofRecord(id, access.login(),
          view.state().sequence());
      allowedNow = now.canAuthenticate() && AccessRequest.of(access)
          .filter(request -> rules.evaluator(call, view).decide(now.principal(), request).succeeds()).isPresent();
      // Someone has decided that this caller gets no standing access.
      grant = AccessRequest.of(access).filter(_ -> closest.stream().noneMatch(Explanation.NearMiss::isDueToPeriod))
          .filter(request -> now.canAuthenticate() && !id.equals(Credential.ANONYMOUS.id())
              && call.principal().mayAudit(TenantPath.tenantOfPrefix(request.path())))
          .flatMap(request -> new GrantAdvisor(rules.evaluator(call, view), rules.issuers(call, view))
              .find(now.principal(), request));
    } else if (access.operation().equals(Operation.SECRET_NAMES.auditName()) && unavailableTenantGap.isEmpty()
        && !DenialReason.isDueToToken(access.policy())
        && call.principal().mayAudit(TenantPath.tenantOfPrefix(access.path()))) {
      KnownCallers.RecordedCaller now = callers.ofRecord(SpiffeId.parse(access.actor()), access.login(),
          view.state().sequence());
      grant = new GrantAdvisor(rules.evaluator(call, view), rules.issuers(call, view))
          .findForFolder(now.principal(), access.path()).filter(_ -> now.canAuthenticate());
    }
    return new WhyAnswer(position(sequence), Clocks.instant(access.lastTime()), access.actor(), access.operation(),
        access.path(),
        access.policy(), access.count(), nearMisses, lostPermission, allowedNow, null,
        unavailableTenantGap.stream().toList(),
        access.login(), grant.orElse(null));
  }

  private boolean maySee(Call call, long sequence) {
    Optional<String> tenant = call.principal().scope().map(Scope::tenant);
    return tenant.isEmpty()
        || store.tenants().number(tenant.get())
            .equals(Optional.of(store.log().requireEntry(sequence).header().tenant()));
  }

  private WhyAnswer.Near toNearMiss(Explanation.NearMiss nearMiss) {
    var policy = nearMiss.policy();
    return new WhyAnswer.Near(policy.name(), policy.version(), nearMiss.description(),
        policy.text().spiffeIdPattern(), policy.text().pathPattern(), author(policy.sequence()),
        position(policy.sequence()));
  }

  private WhyAnswer.Lost toLostPermission(RevokedPermission revoked) {
    var entry = store.log().requireEntry(revoked.revokedAtSequence());
    String change = switch (entry.event()) {
      case PolicyEvent.PolicyDeleted _ -> "deleted";
      case TenantEvent _ -> "shut out";
      default -> "replaced";
    };
    return new WhyAnswer.Lost(revoked.policy().name(), revoked.policy().version(), change,
        author(revoked.revokedAtSequence()),
        position(revoked.revokedAtSequence()), Clocks.instant(entry.header().logTime()));
  }

  private String author(long sequence) {
    return store.history().descriptor(sequence).map(DecryptedDescriptor::actor).orElse("");
  }

  private Position position(long sequence) {
    return new Position(store.log().clusterEpochOf(sequence), sequence);
  }
}
