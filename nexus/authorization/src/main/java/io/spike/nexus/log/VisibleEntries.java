package io.spike.nexus.log;

import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Subject;
import io.spike.store.history.LoggedEntry;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.segment.Section;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Selects the log entries that a caller may see: all, those of and about its tenant, or those about secrets in the
 * folder (scope) to which it is limited.
 */
public final class VisibleEntries {

  public static final VisibleEntries ALL = new VisibleEntries(Optional.empty(), Optional.empty());

  private final Optional<Scope> scope;
  private final Optional<Tenant> tenant;

  private VisibleEntries(Optional<Scope> scope, Optional<Tenant> tenant) {
    this.scope = scope;
    this.tenant = tenant;
  }

  /**
   * The selection for {@code principal}, using the store's current tenants.
   *
   * @throws TenantClosedException if the scope's tenant is sealed or erased
   */
  public static VisibleEntries of(Principal principal, EventStore store) throws TenantClosedException {
    Optional<Scope> scope = principal.scope();
    Optional<Tenant> tenant = scope.flatMap(each -> store.tenants().number(each.tenant()))
        .map(number -> store.state().tenants().get(number));
    if (tenant.isPresent() && scope.orElseThrow().isNested()) {
      TenantClosedException.requireKeys(tenant.get().state());
    }
    return new VisibleEntries(scope, tenant);
  }

  /** As {@link #includes(LoggedEntry)}, for changes, which compaction leaves in the log. */
  public static Predicate<Entry> filterFor(Principal principal, EventStore store) throws TenantClosedException {
    VisibleEntries visible = of(principal, store);
    return entry -> visible.includes(entry, () -> store.history().descriptor(entry.header().sequence()));
  }

  /**
   * Whether the caller may see the entry, or one of its sections. Matching a folder needs the tenant's keys, and throws
   * {@link io.spike.store.crypto.SealedException} without them.
   */
  public boolean includes(LoggedEntry logged) {
    return includes(logged.entry(), logged::descriptor) || logged.sections().stream().anyMatch(this::includes);
  }

  private boolean includes(Entry entry, Supplier<Optional<DecryptedDescriptor>> descriptor) {
    if (scope.isEmpty()) {
      return true;
    }
    return tenant.map(Tenant::number)
        .filter(number -> belongsToTenant(number, entry) || isEventAboutTenant(number, entry)).isPresent()
        && (!scope.get().isNested() || isInScope(scope.get(), entry, descriptor));
  }

  public boolean includes(Section section) {
    return scope.isEmpty() || wholeTenant().filter(own -> own.number() == section.tenant()).isPresent();
  }

  /** The number of the tenant that the caller is confined to; 0 for none. */
  public int onlyTenant() {
    return tenant.map(Tenant::number).orElse(0);
  }

  /** The first sequence at which compaction can have removed an entry that the caller may see. */
  public long firstRemovable() {
    return scope.isEmpty() ? 1 : wholeTenant().map(Tenant::firstSequence).orElse(Long.MAX_VALUE);
  }

  private Optional<Tenant> wholeTenant() {
    return tenant.filter(_ -> !scope.orElseThrow().isNested());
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

  private static boolean isInScope(Scope scope, Entry entry, Supplier<Optional<DecryptedDescriptor>> decrypted) {
    return entry.header().kind().subject() == Subject.SECRET
        && decrypted.get()
            .filter(descriptor -> scope.covers("tenants/" + scope.tenant() + "/" + descriptor.path())).isPresent();
  }
}
