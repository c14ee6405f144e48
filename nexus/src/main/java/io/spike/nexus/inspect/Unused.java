package io.spike.nexus.inspect;

import io.spike.api.UnusedAnswer;
import io.spike.api.UnusedRequest;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds secrets that are not read and policies that allow no actual request. Thread-safe. */
public final class Unused {

  /** Secrets scanned per response. */
  private static final int MAX_SECRETS = 5_000;

  private final EventStore store;
  private final AuditTrail trail;

  public Unused(EventStore store, AuditTrail trail) {
    this.store = store;
    this.trail = trail;
  }

  public Result<UnusedAnswer> find(Call call, UnusedRequest asked) throws Exception {
    return trail.ask(call, (found, view) -> {
      Integer confined = trail.confined(call, null);
      AuditFilter uses = AuditFilter.done(confined, AuditTrail.nanos(asked.since()), 0);
      String root = call.principal().scope().map(Scope::root).orElse("");
      long since = asked.since() == null ? Long.MAX_VALUE : AuditTrail.nanos(asked.since());
      List<UnusedAnswer.Unused> secrets = new ArrayList<>();
      String last = asked.after();
      for (int looked = 0; looked < MAX_SECRETS; looked++) {
        Optional<String> path = view.firstPath(root, last.isEmpty() ? root : last + "\0");
        if (path.isEmpty()) {
          return new UnusedAnswer(secrets, policies(confined, found, view, since), "", null, trail.gaps(uses, found));
        }
        last = path.get();
        secret(found, view, last, since).ifPresent(secrets::add);
      }
      return new UnusedAnswer(secrets, List.of(), last, null, trail.gaps(uses, found));
    });
  }

  private static Optional<UnusedAnswer.Unused> secret(IndexReader found, ReadView view, String path, long since) {
    TenantPath place = TenantPath.parse(path);
    Optional<Secret> secret = view.tenant(place.tenant()).flatMap(tenant -> view.secret(tenant, place.path()))
        .filter(Secret::isLive);
    long read = found.usesOf(path).stream().filter(use -> use.newest().isRead())
        .mapToLong(use -> use.newest().position().time()).max().orElse(0);
    return secret.filter(there -> isUnused(there.updated(), read, since))
        .map(there -> new UnusedAnswer.Unused(path, Clocks.instant(there.updated()), instant(read)));
  }

  private List<UnusedAnswer.Unused> policies(@Nullable Integer confined, IndexReader found, ReadView view, long since) {
    List<UnusedAnswer.Unused> unused = new ArrayList<>();
    for (int tenant : confined == null ? new TreeSet<>(store.state().tenants().keySet()) : List.of(confined)) {
      String owner = store.tenants().name(tenant).filter(name -> !name.isEmpty()).map(name -> name + "/").orElse("");
      for (ActivePolicy policy : store.keys().isOpen(tenant) ? view.policies(tenant) : List.<ActivePolicy>of()) {
        long used = found.granted(tenant, policy.toString());
        if (isUnused(policy.updated(), used, since)) {
          unused.add(new UnusedAnswer.Unused(owner + policy.name(), Clocks.instant(policy.updated()), instant(used)));
        }
      }
    }
    return unused;
  }

  /** Anything written after that time has not had the full period to be used. */
  private static boolean isUnused(long written, long used, long since) {
    return since == Long.MAX_VALUE ? used == 0 : used < since && written < since;
  }

  private static @Nullable Instant instant(long nanos) {
    return nanos == 0 ? null : Clocks.instant(nanos);
  }
}
