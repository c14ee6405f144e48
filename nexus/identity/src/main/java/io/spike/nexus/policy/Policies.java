package io.spike.nexus.policy;

import io.spike.api.ErrorCode;
import io.spike.api.Limits;
import io.spike.api.Reason;
import io.spike.identity.Role;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyHistory;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.tenant.Tenant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Writes, reads, lists and deletes access policies. Those of a tenant's or folder's administrator (a "pilot") belong to
 * its tenant, and it sees only those, filtered by {@link ScopedPolicyFilter}. Other callers write those of the system tenant,
 * unless a superuser names a tenant.
 * Thread-safe.
 */
public final class Policies {

  private static final String SYSTEM = "";

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final LogWriter writer;

  public Policies(EventStore store, Tenants tenants, LogReader reader, LogWriter writer) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
  }

  /** The name of the tenant that owns the caller's policies. */
  static String tenantOf(Call call) {
    return call.principal().scope().map(Scope::tenant).orElse(SYSTEM);
  }

  /**
   * Creates a policy or replaces its text.
   *
   * @param draft without a {@linkplain PolicyDraft#validationError fault}
   * @param cas the version that must be current, 0 for none at all
   */
  public LogPosition put(Call call, PolicyDraft draft, OptionalLong cas) throws Exception {
    String tenant = tenantOf(call);
    PolicyText text = draft.toPolicyText(tenant);
    ScopedPolicyFilter.requireInsideScope(call, text);
    if (call.principal().scope().isPresent()) {
      // The policy that has this name outside the scope may have been deleted through another node.
      reader.catchUp(call.deadline());
    }
    return write(call, tenants.getOrCreate(call, tenant),
        toMutation(call, draft.name(), text, cas),
        Failure.of(ErrorCode.ENTITY_EXISTS, "a policy with this name already exists outside your scope; choose "
            + "another name"),
        replacement(call, draft, text));
  }

  /**
   * Writes a tenant's own policy as part of a {@code call} on the whole tenant. Idempotent per call and policy name.
   * Rejected if the tenant is closed to operators.
   *
   * @param tenant the name of an existing tenant
   * @param draft without a {@linkplain PolicyDraft#validationError fault}
   * @param cas the version that must be current, 0 for none at all
   */
  public LogPosition putForTenant(Call call, String tenant, PolicyDraft draft, OptionalLong cas) throws Exception {
    int number = tenants.requireNumberAfterCatchUp(call, tenant);
    PolicyText text = draft.toPolicyText(tenant);
    Outcome.Accepted written = writer.write(call, call.requestId() + "/" + draft.name(),
        List.of(toMutation(call, draft.name(), text, cas)),
        view -> {
          Caller caller = call.permissions().authorize(view);
          if (OperatorLockout.isClosedToOperators(view, number)) {
            throw Failure.badRequest(OperatorLockout.POLICY_WRITE_DENIED);
          }
          PolicySet active = store.policies().activePolicies(number);
          draft.requireMayReplace(active.policy(draft.name()));
          LimitRemoval.requireIntended(draft, active);
          PatternRule.requireWritable(call, view, active, draft);
          return new LogWriter.Authorized(number, caller);
        });
    return new LogPosition(written.clusterEpoch(), written.sequence());
  }

  /** Like {@link #put}, for a superuser in a tenant that is open to operators. */
  public LogPosition putAsOperator(Call call, String tenant, PolicyDraft draft, OptionalLong cas) throws Exception {
    int number = requireTenantForOperator(call, tenant);
    PolicyText text = draft.toPolicyText(tenant);
    return write(call, number, toMutation(call, draft.name(), text, cas), policyNotFound(),
        replacement(call, draft, text));
  }

  /** Like {@link #delete}, for a superuser in a tenant that is open to operators. */
  public LogPosition deleteAsOperator(Call call, String tenant, String name, OptionalLong cas) throws Exception {
    return write(call, requireTenantForOperator(call, tenant), Mutation.of(name, new PolicyCommand.DeletePolicy(cas)),
        policyNotFound(), (_, _) -> true);
  }

  /** The tenants, of those whose policies apply in this one, whose policies the caller can write. The first gets its grants. */
  public static List<String> writableTenants(Call call, String tenant) {
    return call.principal().has(Role.SUPERUSER) && call.principal().scope().isEmpty()
        ? Stream.of(tenant, SYSTEM).distinct().toList()
        : List.of(tenantOf(call));
  }

  /** Writes a policy in one of the {@link #writableTenants}. */
  public LogPosition putIn(Call call, String tenant, PolicyDraft draft, OptionalLong cas) throws Exception {
    return tenant.equals(tenantOf(call)) ? put(call, draft, cas) : putAsOperator(call, tenant, draft, cas);
  }

  /** Deletes this version of a policy in one of the {@link #writableTenants}. One call can delete several. */
  public LogPosition deleteIn(Call call, String tenant, ActivePolicy policy) throws Exception {
    int number = tenant.equals(tenantOf(call)) ? tenants.requireNumber(tenant) : requireTenantForOperator(call, tenant);
    return write(call, call.requestId() + "/" + policy.sequence(), number,
        Mutation.of(policy.name(), new PolicyCommand.DeletePolicy(OptionalLong.of(policy.version()))), policyNotFound(),
        (_, _) -> true);
  }

  /**
   * Writes the access that a grantee starts, with the authority of its on-demand policy. It does not matter if that has
   * changed by now, because the access then never applies.
   */
  public LogPosition putStarted(Call call, int tenant, ActivePolicy source, String name, PolicyText text, long cas)
      throws Exception {
    // The entry is that of any policy write, so the request keeps its own access record.
    call.audit().setAllowedBy(source.toString(), store.tenants().name(tenant).orElse(SYSTEM));
    Outcome.Accepted written = writer.write(call.requestId(),
        List.of(toMutation(call, name, text, OptionalLong.of(cas))), call.deadline(),
        _ -> new LogWriter.Authorized(tenant, call.permissions().authorizeBy(source.toString())));
    return new LogPosition(written.clusterEpoch(), written.sequence());
  }

  /** Deciders cannot see which feature level an encrypted text needs. */
  private Mutation toMutation(Call call, String name, PolicyText text, OptionalLong cas) throws Exception {
    writer.awaitFeatureLevel(text.minFeatureLevel(), call.deadline());
    PolicyCommand command = new PolicyCommand.WritePolicy(cas);
    return text.period().reason().isEmpty()
        ? Mutation.of(name, command, text.encode())
        : Mutation.withReason(text.period().reason(), name, command, text.encode());
  }

  private int requireTenantForOperator(Call call, String tenant) throws Exception {
    if (!call.principal().has(Role.SUPERUSER)) {
      throw call.permissions().explainedDenial(DenialReason.POLICY_OF_NAMED_TENANT.code());
    }
    int number = tenants.requireNumberAfterCatchUp(call, tenant);
    requirePoliciesReadable(store, number);
    return number;
  }

  /** Deletes a policy; {@code cas} is the version that must be current. */
  public LogPosition delete(Call call, String name, OptionalLong cas) throws Exception {
    return write(call, tenants.requireNumberAfterCatchUp(call, tenantOf(call)),
        Mutation.of(name, new PolicyCommand.DeletePolicy(cas)),
        policyNotFound(), (_, _) -> true);
  }

  /** Checks a change against the current policies of its tenant. */
  private interface ChangeCheck {
    boolean onlyRevokes(LogState view, PolicySet active) throws Failure;
  }

  private static ChangeCheck replacement(Call call, PolicyDraft draft, PolicyText text) {
    return (view, active) -> {
      Optional<ActivePolicy> existing = active.policy(draft.name());
      draft.requireMayReplace(existing);
      LimitRemoval.requireIntended(draft, active);
      PatternRule.requireWritable(call, view, active, draft);
      return existing.filter(policy -> policy.isNarrowedBy(text)).isPresent();
    };
  }

  /** @param failureIfNotOwned the failure if a policy of that name exists but is not the caller's */
  private LogPosition write(Call call, int tenant, Mutation mutation, Failure failureIfNotOwned,
      ChangeCheck check) throws Exception {
    return write(call, call.requestId(), tenant, mutation, failureIfNotOwned, check);
  }

  private LogPosition write(Call call, String requestId, int tenant, Mutation mutation, Failure failureIfNotOwned,
      ChangeCheck check) throws Exception {
    Outcome.Accepted written = writer.write(call, requestId, List.of(mutation), view -> {
      Caller caller = call.permissions().authorize(view);
      if (call.principal().scope().isEmpty() && OperatorLockout.isClosedToOperators(view, tenant)) {
        throw Failure.badRequest("the tenant is closed to operators, so only its pilot can change its policies");
      }
      // The log rejects proposals authorized before the latest policy change, so this check cannot go stale.
      PolicySet active = store.policies().activePolicies(tenant);
      Optional<ActivePolicy> existing = active.policy(mutation.path());
      if (existing.isPresent() && !ScopedPolicyFilter.isOwnedByCaller(call, existing.get().text())) {
        throw failureIfNotOwned;
      }
      return new LogWriter.Authorized(tenant, caller, check.onlyRevokes(view, active));
    });
    return new LogPosition(written.clusterEpoch(), written.sequence());
  }

  private static Failure policyNotFound() {
    return Failure.notFound("there is no such policy");
  }

  /** Reads any version of a policy; 0 means the active one. */
  public Result<ActivePolicy> get(Call call, String name, long version) throws Exception {
    return reader.read(call, view -> find(view, tenant(call, view), name, version)
        .filter(policy -> ScopedPolicyFilter.isOwnedByCaller(call, policy.text()))
        .orElseThrow(Policies::policyNotFound));
  }

  private Optional<ActivePolicy> find(ReadView view, int tenant, String name, long version) {
    return version == 0
        ? view.policy(tenant, name)
        : store.policies().version(tenant, name, version, view.position().sequence());
  }

  /** All active policies, sorted by name. Started access is no part of a configuration, so only lists of access have it. */
  public Result<List<ActivePolicy>> list(Call call) throws Exception {
    return reader.read(call,
        view -> ScopedPolicyFilter.filterOwned(call, PolicySet.withoutStarts(view.policies(tenant(call, view)))));
  }

  /** The same for a named tenant. A superuser may list any tenant's policies, as it may lint them and read their log entries. */
  public Result<List<ActivePolicy>> listOfTenant(Call call, String tenant) throws Exception {
    return reader.read(call, view -> {
      if (!call.principal().has(Role.SUPERUSER) && !tenantOf(call).equals(tenant)) {
        throw call.permissions().explainedDenial(DenialReason.TENANT_POLICY_LIST.code());
      }
      int number = view.tenantNumber(tenant).orElseThrow(Tenants::notFound);
      requirePoliciesReadable(store, number);
      return ScopedPolicyFilter.filterOwned(call, PolicySet.withoutStarts(view.policies(number)));
    });
  }

  /** Without its keys, a tenant would seem to have no policies. */
  public static void requirePoliciesReadable(EventStore store, int tenant) throws Failure, TenantClosedException {
    Tenant stored = store.state().tenants().get(tenant);
    if (stored != null) {
      TenantClosedException.requireKeys(stored.state());
    }
    if (!store.keys().isTenantLoaded(tenant)) {
      throw Failure.notReady(Reason.SEALED,
          "this node does not have the tenant's keys yet; retry, or use another node");
    }
  }

  private static int tenant(Call call, ReadView view) throws Failure {
    return view.tenantNumber(tenantOf(call)).orElseThrow(Tenants::notFound);
  }

  /**
   * Who wrote and deleted the versions of a policy, and when.
   *
   * @param changes newest first, at most {@link Limits#MAX_POLICY_CHANGES}
   * @param next where to go on, 0 for the end
   */
  public record History(List<Change> changes, long next) {}

  /** A write or deletion of a version, with the actor's SPIFFE ID; empty if unknown. */
  public record Change(PolicyHistory.Change revision, String actor) {}

  /** @param from sequence of the entry to begin with, 0 for the newest */
  public Result<History> history(Call call, String name, long from) throws Exception {
    return reader.read(call, view -> {
      int tenant = tenants.requireNumber(tenantOf(call));
      PolicyHistory page = store.policies().history(tenant, name, from, Limits.MAX_POLICY_CHANGES)
          .orElseThrow(() -> Failure.notFound(from == 0
              ? "no policy with this name has ever existed"
              : "entry " + from + " of the log is not a change to this policy"));
      List<Change> changes = page.changes().stream()
          .filter(change -> call.principal().scope().filter(Scope::isNested).isEmpty()
              || find(view, tenant, name, change.version())
                  .filter(previous -> ScopedPolicyFilter.isOwnedByCaller(call, previous.text()))
                  .isPresent())
          .map(this::withActor).toList();
      return new History(changes, page.next());
    });
  }

  private Change withActor(PolicyHistory.Change change) {
    return new Change(change, store.history().descriptor(change.sequence()).map(DecryptedDescriptor::actor).orElse(""));
  }
}
