package io.spike.nexus.log;

import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Subject;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects the log entries that a caller may see: all, those of and about its tenant, or those about secrets in the
 * folder (scope) to which it is limited.
 */
public final class VisibleEntries {

  private VisibleEntries() {}

  /**
   * The filter for {@code principal}, using the store's current tenants. Matching a scope needs the tenant's keys;
   * without them the predicate throws {@link io.spike.store.crypto.SealedException}.
   *
   * @throws TenantClosedException if the scope's tenant is sealed or erased
   */
  public static Predicate<Entry> filterFor(Principal principal, EventStore store) throws TenantClosedException {
    Optional<Scope> callerScope = principal.scope();
    if (callerScope.isEmpty()) {
      return _ -> true;
    }
    Scope scope = callerScope.get();
    Optional<Integer> number = store.tenants().number(scope.tenant());
    Predicate<Entry> ofTenant = entry -> number.isPresent()
        && (belongsToTenant(number.get(), entry) || isEventAboutTenant(number.get(), entry));
    if (!scope.isNested()) {
      return ofTenant;
    }
    Optional<Tenant> tenant = number.map(store.state().tenants()::get);
    if (tenant.isPresent()) {
      TenantClosedException.requireKeys(tenant.get().state());
    }
    return ofTenant.and(entry -> isInScope(scope, entry, store));
  }

  /**
   * Whether an entry belongs to a tenant. Operators' changes to a tenant do, although they are system tenant entries.
   */
  public static boolean belongsToTenant(int tenant, Entry entry) {
    return entry.header().tenant() == tenant
        || entry.event() instanceof TenantEvent.TenantChanged changed && changed.tenant() == tenant;
  }

  /**
   * The tenant's creation, key rotations and the like, which its auditor's queries find. The encoded data of each
   * begins with the tenant's number.
   */
  private static boolean isEventAboutTenant(int tenant, Entry entry) {
    return entry.event() instanceof TenantEvent event && ByteBuffer.wrap(event.encodeData()).getInt() == tenant;
  }

  private static boolean isInScope(Scope scope, Entry entry, EventStore store) {
    return entry.header().kind().subject() == Subject.SECRET
        && store.history().descriptor(entry.header().sequence())
            .filter(descriptor -> scope.covers("tenants/" + scope.tenant() + "/" + descriptor.path())).isPresent();
  }
}
