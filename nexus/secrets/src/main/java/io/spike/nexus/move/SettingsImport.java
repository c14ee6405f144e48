package io.spike.nexus.move;

import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.tenant.ScopeLimits;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.entry.Event;
import io.spike.store.move.Inventory;
import io.spike.store.move.MovedControls;
import io.spike.store.proposal.Mutation;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.scope.ScopeHead;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

/** Imports a tenant's settings, audit retention and folder quotas. They follow the data, which may exceed its limits. */
record SettingsImport(ChunkImport run) {

  void importAll() throws Exception {
    if (run.chunk.controls().hasTenantHeldKey() && run.tenantRecord().filter(Tenant::hasTenantHeldKey).isEmpty()) {
      run.report(ExportOmissions.TENANT_HELD_KEY_LOSS.what(), ExportOmissions.TENANT_HELD_KEY_LOSS.why());
    }
    Tenant tenant = run.tenantRecord().orElse(null);
    if (run.chunk.last() && tenant != null) {
      importRetention(tenant);
      importSettings("", tenant.settings(), run.chunk.settings(), tenant.lastSequence(),
          changes -> Mutation.of(run.chunk.source().tenant(), new TenantEvent.TenantChanged(tenant.number(), changes)));
    }
    if (!run.chunk.scopes().isEmpty() || run.range(Inventory.Section.SCOPES).isPresent()) {
      importScopes();
    }
  }

  static String conflict(Object local, Object exported) {
    return "the file has " + exported + ", but this cluster's own value (" + local
        + ") is kept; make both sides equal by hand";
  }

  private void importRetention(Tenant tenant) throws Exception {
    String what = "audit retention in days (access records/denials)";
    MovedControls exported = run.chunk.controls();
    RetentionState local = run.store.log().retention(tenant.number());
    String exportedDays = exported.accessDays() + "/" + exported.denialDays();
    String localDays = local.accessDays() + "/" + local.denialDays();
    // The first release exported no retention.
    if (localDays.equals(exportedDays) || (run.chunk.inventory().isEmpty() && exported.equals(MovedControls.NONE))) {
      return;
    }
    Provenance provenance = run.provenanceOfLast(local.lastSequence(), AuditEvent.RetentionChanged.class::isInstance);
    ChunkImport.Write write = () -> run.write(Mutation.of(run.chunk.source().tenant(),
        new AuditEvent.RetentionChanged(exported.accessDays(), exported.denialDays())));
    if (provenance == Provenance.LOCAL) {
      run.report(what, conflict(localDays, exportedDays));
    } else if (wouldExpireRecords(tenant, exported)) {
      run.report("audit retention",
          "it would remove older audit records of the tenant in this cluster; to apply it, run 'spike audit retention "
              + run.chunk.source().tenant() + "'");
    } else if (provenance == Provenance.IMPORTED) {
      run.change(what, "set it to " + exportedDays, write);
    } else {
      run.add(what, write);
    }
  }

  private boolean wouldExpireRecords(Tenant tenant, MovedControls exported) {
    long now = Math.max(run.store.state().logTime(), Clocks.nanos(InstantSource.system()));
    long age = Duration.ofNanos(now - tenant.created()).toDays();
    return LongStream.of(exported.accessDays(), exported.denialDays()).anyMatch(days -> days > 0 && days <= age);
  }

  private void importScopes() throws Exception {
    Set<String> limited = new HashSet<>(
        ScopeLimits.limitsByFolder(run.tenant.map(run.store.scopes()::list).orElse(List.of())).keySet());
    for (String folder : run.missingInSource(Inventory.Section.SCOPES, _ -> limited.stream(),
        run.chunk.scopes().keySet().stream())) {
      importScope(folder, TenantSettings.NONE);
    }
    for (Map.Entry<String, TenantSettings> scope : run.chunk.scopes().entrySet()) {
      String folder = scope.getKey();
      String error = ("/" + folder + "/").contains("//")
          || SecretPaths.validationError(run.fullPath(folder + "/-")) != null
              ? "it is not a valid secret path prefix"
              : limited.contains(folder) ? null : ScopeLimits.capacityError(limited, "");
      if (error != null) {
        run.report("limits of scope " + folder, error);
      } else {
        limited.add(folder);
        importScope(folder, scope.getValue());
      }
    }
  }

  private void importScope(String folder, TenantSettings exported) throws Exception {
    Optional<ScopeHead> local = run.tenant.flatMap(tenant -> run.store.scopes().id(tenant, folder))
        .flatMap(id -> run.store.log().scope(id.tenant(), id.scope()));
    importSettings(" of scope " + folder, local.map(ScopeHead::limits).orElse(TenantSettings.NONE), exported,
        local.map(ScopeHead::lastSequence).orElse(0L),
        changes -> Mutation.of(folder, new ScopeEvent.ScopeLimited(ScopeEvent.ScopeLimited.AT_PATH, changes)));
  }

  /** @param lastSequence the newest entry of the tenant or scope */
  private void importSettings(String owner, TenantSettings local, TenantSettings exported, long lastSequence,
      Function<TenantSettings, Mutation> mutation) throws Exception {
    Map<TenantSetting, Long> added = new EnumMap<>(TenantSetting.class);
    for (TenantSetting setting : TenantSetting.values()) {
      String what = "setting " + setting.name().toLowerCase(Locale.ROOT).replace('_', ' ') + owner;
      long value = exported.get(setting);
      long old = local.get(setting);
      if (value == old || (value == 0 && !ExportOmissions.isExported(setting))) {
        continue;
      }
      if (!ExportOmissions.isExported(setting)) {
        // Anyone can sign a file. A grant from one would have no reason and no limit on its duration.
        run.report(what, "an import cannot set it");
      } else if (setting == TenantSetting.CLOSED_TO_OPERATOR && value == 0) {
        run.report(what, "the tenant is open in the source; only its pilot can open it here, with 'spike tenant open'");
      } else if (run.provenanceOfLast(lastSequence,
          event -> changesOf(event).values().containsKey(setting)) == Provenance.LOCAL) {
        run.report(what, conflict(old, value));
      } else if (old == 0) {
        added.put(setting, value);
      } else if (!run.isPreparing() || value == 0 || value > old) {
        run.change(what, value == 0 ? "remove it" : "set it to " + value,
            () -> run.write(mutation.apply(TenantSettings.of(setting, value))));
      }
    }
    if (!added.isEmpty()) {
      run.add("settings" + owner, () -> run.write(mutation.apply(new TenantSettings(added))));
    }
  }

  private static TenantSettings changesOf(Event event) {
    return switch (event) {
      case TenantEvent.TenantChanged changed -> changed.changes();
      case ScopeEvent.ScopeLimited limited -> limited.changes();
      default -> TenantSettings.NONE;
    };
  }
}
