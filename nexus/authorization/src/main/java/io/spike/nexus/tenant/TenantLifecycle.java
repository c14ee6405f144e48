package io.spike.nexus.tenant;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Creates, changes, suspends, seals and erases tenants; each change is a log entry. Setting a state is idempotent. A
 * tenant's administrator is called its pilot. Thread-safe.
 */
public final class TenantLifecycle {

  private static final int SYSTEM = 0;

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final LogWriter writer;

  public TenantLifecycle(EventStore store, Tenants tenants, LogReader reader, LogWriter writer) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
  }

  public Result<TenantView> create(Call call, String name, TenantChange initialChange) throws Exception {
    List<Mutation> mutations = new ArrayList<>();
    mutations.add(new TenantMutation.CreateTenant(name));
    if (!initialChange.settings().values().isEmpty() || initialChange.changesDescription()) {
      mutations.add(mutation(TenantEvent.TenantChanged.NEW, name, TenantDescription.NONE, initialChange));
    }
    try {
      return write(call, name, mutations);
    } catch (RefusedException e) {
      throw e.refusal() instanceof Refusal.TenantNameTaken
          ? Failure.of(ErrorCode.ENTITY_EXISTS,
              "a tenant with this name already exists or was erased; choose another name")
          : e;
    }
  }

  /** Returns a tenant; 404 if it does not exist. Tenants outside the caller's scope are not revealed. */
  public Result<TenantView> get(Call call, String name) throws Exception {
    // Check a placeholder path: a scope that covers the whole tenant covers any secret in it.
    call.permissions().requireWithinScope("tenants/" + name + "/-");
    return reader.read(call, view -> view(view.state(), name));
  }

  /** All tenants except the system tenant, sorted by name. */
  public Result<List<TenantView>> list(Call call) throws Exception {
    return reader.read(call, view -> {
      List<TenantView> all = new ArrayList<>();
      for (Tenant tenant : view.state().tenants().values()) {
        String name = store.tenants().name(tenant.number()).orElse("");
        if (!name.isEmpty()) {
          all.add(view(name, tenant));
        }
      }
      all.sort(Comparator.comparing(TenantView::name));
      return all;
    });
  }

  public Result<TenantView> change(Call call, String name, TenantChange change) throws Exception {
    reader.catchUp(call.deadline());
    int number = tenants.requireNumber(name);
    LogState state = store.state();
    TenantChange allowed = new TenantChange(
        OperatorLockout.checkSettingChanges(call, store, state, number, change.settings()),
        change.tenantClass(), change.labels());
    if (!allowed.equals(change) && allowed.settings().values().isEmpty() && !allowed.changesDescription()) {
      return new Result<>(view(state, name), state.position());
    }
    return write(call, name,
        List.of(mutation(number, name, store.tenants().describe(tenantRecord(state, number)), allowed)));
  }

  public Result<Tenant> getSystemTenant(Call call) throws Exception {
    return reader.read(call, view -> Objects.requireNonNull(view.state().tenants().get(SYSTEM)));
  }

  /** Sets {@link TenantSetting#RECORDING}, the only setting of the system tenant. */
  public Result<Tenant> setSystemRecording(Call call, int mode) throws Exception {
    reader.catchUp(call.deadline());
    writer.awaitFeatureLevel(FeatureLevel.COUNTED_REPEATS, call.deadline());
    LogPosition position = commit(call, List.of(
        Mutation.of("", new TenantEvent.TenantChanged(SYSTEM, TenantSettings.of(TenantSetting.RECORDING, mode)))));
    return new Result<>(Objects.requireNonNull(store.state().tenants().get(SYSTEM)), position);
  }

  /** Closes the tenant's values to operators, or opens them; only its own pilot may open them. */
  public Result<TenantView> setClosedToOperators(Call call, String name, boolean closed) throws Exception {
    // Check a placeholder path: a scope that covers the whole tenant covers any secret in it.
    call.permissions().requireWithinScope("tenants/" + name + "/-");
    if (!closed) {
      OperatorGrants.requireTenantPilot(call);
    }
    return setFlag(call, name, TenantSetting.CLOSED_TO_OPERATOR, closed);
  }

  /** Makes all nodes wipe the tenant's keys. Its own pilot may do this only if it has a tenant-held key. */
  public Result<TenantView> seal(Call call, String name) throws Exception {
    // Check a placeholder path: a scope that covers the whole tenant covers any secret in it.
    call.permissions().requireWithinScope("tenants/" + name + "/-");
    if (call.principal().scope().isPresent() && !hasTenantHeldKey(call, name)) {
      throw Failure
          .badRequest("only an operator can seal a tenant that has no tenant-held key, because its pilot could not "
              + "unseal it again");
    }
    return setFlag(call, name, TenantSetting.SEALED, true);
  }

  /** Unseals a tenant that needs no shards. */
  public Result<TenantView> unseal(Call call, String name) throws Exception {
    if (hasTenantHeldKey(call, name)) {
      Tenant tenant = tenantRecord(store.state(), tenants.requireNumber(name));
      if (tenant.state() == Tenant.State.SEALED) {
        throw Failure.of(ErrorCode.TENANT_SEALED,
            "unsealing this tenant requires " + tenant.lifecycle().heldKeyShares().threshold()
                + " shards from its key holders; submit them with 'spike tenant unseal'");
      }
    }
    return setFlag(call, name, TenantSetting.SEALED, false);
  }

  private boolean hasTenantHeldKey(Call call, String name) throws Exception {
    reader.catchUp(call.deadline());
    return tenantRecord(store.state(), tenants.requireNumber(name)).hasTenantHeldKey();
  }

  /** Sets or clears a flag such as {@code SUSPENDED}; writes nothing if it already has that value. */
  public Result<TenantView> setFlag(Call call, String name, TenantSetting flag, boolean enabled) throws Exception {
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
    Tenant current = tenantRecord(store.state(), tenants.requireNumber(name));
    if (current.state() == Tenant.State.ERASED) {
      throw Failure.of(ErrorCode.TENANT_ERASED, "the tenant was erased");
    }
    return current.settings().isEnabled(flag) == enabled
        ? new Result<>(view(name, current), store.state().position())
        : change(call, name, TenantChange.of(TenantSettings.of(flag, enabled ? 1 : 0)));
  }

  /**
   * Permanently erases a tenant's keys and values; its entries remain. The nodes' files are cleaned afterwards.
   *
   * @param confirm the name again
   */
  public Result<TenantView> erase(Call call, String name, String confirm) throws Exception {
    if (!name.equals(confirm)) {
      throw Failure.badRequest("confirm must repeat the tenant name, because erasing a tenant is permanent");
    }
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
    TenantView current = view(store.state(), name);
    return current.record().state() == Tenant.State.ERASED
        ? new Result<>(current, store.state().position())
        : write(call, name, List.of(Mutation.of(name, new TenantEvent.TenantErased(current.record().number()))));
  }

  private static Mutation mutation(int number, String name, TenantDescription old, TenantChange change) {
    TenantEvent.TenantChanged changed = new TenantEvent.TenantChanged(number, change.settings());
    return change.changesDescription()
        ? Mutation.of(name, changed,
            new TenantDescription(Objects.requireNonNullElse(change.tenantClass(), old.tenantClass()),
                Objects.requireNonNullElse(change.labels(), old.labels())).toPayload())
        : Mutation.of(name, changed);
  }

  private Result<TenantView> write(Call call, String name, List<Mutation> mutations) throws Exception {
    LogPosition position = commit(call, mutations);
    return new Result<>(view(store.state(), name), position);
  }

  private LogPosition commit(Call call, List<Mutation> mutations) throws Exception {
    Outcome.Accepted accepted = writer.write(call.requestId(), mutations, call.deadline(),
        view -> new LogWriter.Authorized(SYSTEM, call.permissions().authorize(view)));
    call.audit().setRecordedByEntry();
    long last = accepted.sequence() + mutations.size() - 1;
    Await.on(store.log().await(last), call.deadline());
    return new LogPosition(accepted.clusterEpoch(), last);
  }

  private TenantView view(LogState state, String name) throws Failure {
    return view(name, tenantRecord(state, tenants.requireNumber(name)));
  }

  private TenantView view(String name, Tenant tenant) {
    return new TenantView(name, tenant, store.tenants().describe(tenant),
        store.metadataLimits().usage(tenant.number()), store.log().storedBytes(tenant.number()));
  }

  private static Tenant tenantRecord(LogState state, int number) throws Failure {
    Tenant tenant = state.tenants().get(number);
    if (tenant == null || number == SYSTEM) {
      throw Tenants.notFound();
    }
    return tenant;
  }
}
