package io.spike.nexus.inspect.access;

import io.spike.api.UnusedAnswer;
import io.spike.api.UnusedRequest;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicySet;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds, from the audit records, secrets that nobody has read and policies that have allowed no request since a given
 * time. Thread-safe.
 */
public final class UnusedItemReport {

  /** Secrets scanned per response. */
  private static final int MAX_SECRETS = 5_000;

  private final EventStore store;
  private final AuditTrail trail;

  public UnusedItemReport(EventStore store, AuditTrail trail) {
    this.store = store;
    this.trail = trail;
  }

  public Result<UnusedAnswer> find(Call call, UnusedRequest request) throws Exception {
    return trail.runWithOpenCounts(call, request.after(), (indexReader, view) -> {
      Integer visibleTenant = trail.visibleTenant(call, null);
      AuditFilter uses = AuditFilter.SUCCESSFUL.inTenant(visibleTenant).since(AuditTrail.nanos(request.since()));
      String pathPrefix = call.principal().scope().map(Scope::pathPrefix).orElse("");
      long since = request.since() == null ? Long.MAX_VALUE : AuditTrail.nanos(request.since());
      List<UnusedAnswer.Unused> secrets = new ArrayList<>();
      String last = request.after();
      for (int scanned = 0; scanned < MAX_SECRETS; scanned++) {
        Optional<String> path = view.firstPath(pathPrefix, last.isEmpty() ? pathPrefix : last + "\0");
        if (path.isEmpty()) {
          return new UnusedAnswer(secrets, findUnusedPolicies(visibleTenant, indexReader, view, since), "", null,
              trail.gapsInUses(uses, indexReader));
        }
        last = path.get();
        findIfUnused(indexReader, view, last, since).ifPresent(secrets::add);
      }
      return new UnusedAnswer(secrets, List.of(), last, null, trail.gapsInUses(uses, indexReader));
    });
  }

  private static Optional<UnusedAnswer.Unused> findIfUnused(IndexReader indexReader, ReadView view, String path,
      long since) {
    TenantPath secretPath = TenantPath.parse(path);
    Optional<Secret> secret = view.tenantNumber(secretPath.tenant())
        .flatMap(tenant -> view.secret(tenant, secretPath.path()))
        .filter(Secret::isLive);
    long lastReadTime = indexReader.usesOf(path).stream().filter(use -> use.newestRecord().isRead())
        .mapToLong(use -> use.newestRecord().position().time()).max().orElse(0);
    return secret.filter(live -> isUnused(live.updated(), lastReadTime, since))
        .map(live -> new UnusedAnswer.Unused(path, Clocks.instant(live.updated()), instant(lastReadTime)));
  }

  private List<UnusedAnswer.Unused> findUnusedPolicies(@Nullable Integer visibleTenant, IndexReader indexReader,
      ReadView view,
      long since) {
    List<UnusedAnswer.Unused> unused = new ArrayList<>();
    for (int tenant : visibleTenant == null
        ? new TreeSet<>(store.state().tenants().keySet())
        : List.of(visibleTenant)) {
      String owner = store.tenants().name(tenant).filter(name -> !name.isEmpty()).map(name -> name + "/").orElse("");
      for (ActivePolicy policy : store.keys().isTenantLoaded(tenant)
          ? PolicySet.withoutStarts(view.policies(tenant))
          : List.<ActivePolicy>of()) {
        long lastUsedTime = indexReader.lastGrantTime(tenant, policy.toString());
        if (isUnused(policy.updated(), lastUsedTime, since)) {
          unused.add(
              new UnusedAnswer.Unused(owner + policy.name(), Clocks.instant(policy.updated()), instant(lastUsedTime)));
        }
      }
    }
    return unused;
  }

  /** Anything written after that time has not had the full period to be used. */
  private static boolean isUnused(long writtenTime, long lastUsedTime, long since) {
    return since == Long.MAX_VALUE ? lastUsedTime == 0 : lastUsedTime < since && writtenTime < since;
  }

  private static @Nullable Instant instant(long nanos) {
    return nanos == 0 ? null : Clocks.instant(nanos);
  }
}
