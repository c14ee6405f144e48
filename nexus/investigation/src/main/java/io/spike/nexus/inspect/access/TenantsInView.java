package io.spike.nexus.inspect.access;

import io.spike.nexus.access.Authorizer;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.tenant.PastSetting;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The tenants' states at a report's point in time. For one report; not thread-safe. */
final class TenantsInView implements Authorizer.TenantLookup {

  private final EventStore store;
  private final ReadView view;
  private final Map<Setting, Long> pastSettings = new HashMap<>();

  private record Setting(int tenant, TenantSetting name) {}

  TenantsInView(EventStore store, ReadView view) {
    this.store = store;
    this.view = view;
  }

  @Override
  public Optional<Integer> findNumber(String name) {
    return view.tenantNumber(name);
  }

  @Override
  public boolean isClosedToOperators(String path) {
    return TenantPath.find(path).flatMap(parsed -> findNumber(parsed.tenant()))
        .filter(tenant -> isClosed(tenant) && setting(tenant, TenantSetting.GRANTED_UNTIL) <= store.auditLog()
            .newReader().timeOf(view.position().sequence()))
        .isPresent();
  }

  /** Whether it is closed to operators, with or without break-glass access. */
  boolean isClosed(int tenant) {
    return setting(tenant, TenantSetting.CLOSED_TO_OPERATOR) != 0;
  }

  Tenant.State state(int tenant) {
    Tenant current = view.state().tenants().get(tenant);
    if (current == null) {
      return Tenant.State.ACTIVE;
    }
    // Nothing can be said about an erased tenant's past.
    if (!view.isPast() || current.state() == Tenant.State.ERASED) {
      return current.state();
    }
    return setting(tenant, TenantSetting.SEALED) != 0
        ? Tenant.State.SEALED
        : setting(tenant, TenantSetting.SUSPENDED) != 0 ? Tenant.State.SUSPENDED : Tenant.State.ACTIVE;
  }

  private long setting(int tenant, TenantSetting name) {
    Tenant current = view.state().tenants().get(tenant);
    if (current == null) {
      return 0;
    }
    return view.isPast()
        ? pastSettings.computeIfAbsent(new Setting(tenant, name),
            _ -> PastSetting.of(current, name, view.position().sequence(), store.log()::requireEntry).value())
        : current.settings().get(name);
  }
}
