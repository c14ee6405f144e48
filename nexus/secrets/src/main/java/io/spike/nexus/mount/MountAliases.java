package io.spike.nexus.mount;

import io.spike.api.ErrorCode;
import io.spike.api.Mount;
import io.spike.api.MountAccess;
import io.spike.api.MountType;
import io.spike.api.PutMountRequest;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MountTable;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Creates, lists and deletes mount aliases: additional Vault mount paths, each of which maps to a folder of secrets. An
 * empty tenant name means the own tenant of a caller who is limited to one. Thread-safe.
 */
public final class MountAliases {

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final RecordUpdater updater;

  public MountAliases(EventStore store, Tenants tenants, LogReader reader, LogWriter writer) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.updater = new RecordUpdater(store, writer);
  }

  /** Computes the next table, or rejects the change. */
  @FunctionalInterface
  private interface Edit {
    MountTable apply(MountTable current) throws Failure;
  }

  public Result<MountTable> list(Call call, String tenant) throws Exception {
    return reader.read(call,
        _ -> StoredMounts.of(store, requireTenantKeys(tenants.requireNumber(effectiveTenant(call, tenant)))).table());
  }

  /**
   * Creates or changes an alias.
   *
   * @return the effect on access; empty if the alias is already as requested
   */
  public Result<Optional<MountAccess>> put(Call call, PutMountRequest request) throws Exception {
    String name = effectiveTenant(call, request.tenant());
    String path = MountRules.normalizeMountPath(request.path());
    String folder = MountRules.normalizeFolder(name, request.folder());
    MountType type = request.type();
    Edit edit = table -> {
      Mount old = table.aliases().get(path);
      Mount next = new Mount(path, folder, type != null ? type : old != null ? old.type() : MountType.KV2);
      MountRules.requireValidType(next, type != null);
      if (old == null) {
        MountRules.requireFits(table, path);
        requireNotTenantName(name, path);
      } else if (request.createOnly() && !old.equals(next)) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "the mount alias already exists and "
            + (old.type() == next.type() ? "points to a different folder" : "has the type " + old.type().wire()));
      } else if (next.type() != old.type() && next.type() != MountType.KV2) {
        requireNotTenantName(name, path);
      }
      ImportedWildcards.requireNone(store, call.principal(), name, table, next, request.createOnly());
      return table.with(next);
    };
    catchUp(call);
    BiFunction<MountTable, MountTable, Optional<MountAccess>> effect = (before, after) -> after.find(path)
        .filter(_ -> !after.equals(before))
        .map(alias -> MountWidening.evaluate(store, call.principal(), name, before, alias));
    if (request.dryRun()) {
      Optional<Integer> number = tenants.findNumberForDryRun(name);
      MountTable table = number.isEmpty()
          ? MountTable.EMPTY
          : StoredMounts.of(store, requireTenantKeys(number.get())).table();
      return new Result<>(effect.apply(table, edit.apply(table)), store.state().position());
    }
    if (store.tenants().number(name).isEmpty()) {
      // An invalid request must not create the tenant.
      edit.apply(MountTable.EMPTY);
    }
    return change(call, tenants.getOrCreate(call, name), path, edit, effect);
  }

  public LogPosition delete(Call call, String tenant, String sentPath) throws Exception {
    String path = MountRules.normalizeMountPath(sentPath);
    catchUp(call);
    int number = tenants.requireNumber(effectiveTenant(call, tenant));
    return change(call, number, path, table -> {
      // A retry does not find the alias that its first attempt deleted.
      if (!table.aliases().containsKey(path)
          && store.requestProposals().find(number, call.principal().toString(), call.requestId()).isEmpty()) {
        throw Failure.notFound("there is no such mount alias");
      }
      return table.without(path);
    }, (_, after) -> after).position();
  }

  /** A request that changes nothing writes no entry, so it must be decided on the current state. */
  private void catchUp(Call call) throws Exception {
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
  }

  /** @param result computed from the tables before and after the change */
  private <R> Result<R> change(Call call, int tenant, String path, Edit edit,
      BiFunction<MountTable, MountTable, R> result) throws Exception {
    return updater.update(Cause.request(call), () -> {
      StoredMounts current = StoredMounts.of(store, requireTenantKeys(tenant));
      MountTable next = edit.apply(current.table());
      // The entry holds the whole table, so its reason says what changed.
      Mount alias = next.aliases().get(path);
      String description = alias == null ? "delete " + path : "put " + path + " -> " + MountTable.describe(alias);
      R outcome = result.apply(current.table(), next);
      return next.equals(current.table())
          ? Plan.unchanged(outcome)
          : new Plan<>(outcome, List.of(current.stored().replace(next, description)),
              RecordUpdater.authorizedBy(call, tenant));
    });
  }

  /** A system alias takes precedence over a namespace in the path, so it would capture that tenant's requests. */
  private void requireNotTenantName(String tenant, String path) throws Failure {
    String first = path.substring(0, path.indexOf('/'));
    if (tenant.isEmpty() && StoredMounts.isTenant(store, first)) {
      throw Failure.badRequest("/v1/" + first + "/ is the namespace of a tenant: choose another mount path");
    }
  }

  private int requireTenantKeys(int tenant) throws TenantClosedException {
    TenantClosedException.requireKeys(StoredMounts.tenantState(store, tenant));
    return tenant;
  }

  private static String effectiveTenant(Call call, String tenant) {
    return tenant.isEmpty() ? call.principal().scope().map(Scope::tenant).orElse("") : tenant;
  }
}
