package io.spike.nexus.log;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Changes metadata records and issuers by check-and-set: plans an edit on this node's state, submits it, and plans again
 * if another write came first. Thread-safe.
 */
public final class RecordUpdater {

  private final EventStore store;
  private final LogWriter writer;

  /** Reads records and decides what to write, or throws to reject the request. Changes nothing, since it may be repeated. */
  @FunctionalInterface
  public interface Edit<R> {
    Plan<R> plan() throws Exception;
  }

  /** A result that holds once the mutations are applied, all or none. */
  public record Plan<R>(R result, List<Mutation> mutations, LogWriter.@Nullable WriteAuthorizer authorizer) {

    public static <R> Plan<R> unchanged(R result) {
      return new Plan<>(result, List.of(), null);
    }
  }

  /**
   * How a write relates to the request that causes it.
   *
   * @param recorded the request whose access record the entries replace; null for none
   */
  public record Cause(String requestId, Instant deadline, @Nullable Call recorded) {

    /** The write is what the caller asked for, so a retry takes effect once. */
    public static Cause request(Call call) {
      return new Cause(call.requestId(), call.deadline(), call);
    }

    /** Has its own request ID: by repeating one, a client could have the write skipped, and keep a use or a group. */
    public static Cause sideEffect(Call call) {
      return sideEffect(call.deadline());
    }

    public static Cause sideEffect(Instant deadline) {
      return new Cause(UUID.randomUUID().toString(), deadline, null);
    }
  }

  /** Thrown by a plan's authorizer if a log entry has changed something else that the plan depends on. */
  public static final class OutdatedPlanException extends Exception {
    private static final long serialVersionUID = 1L;

    public OutdatedPlanException() {
      super(null, null, false, false);
    }
  }

  public RecordUpdater(EventStore store, LogWriter writer) {
    this.store = store;
    this.writer = writer;
  }

  /** Authorizes a write to this tenant by the permissions of {@code call}. */
  public static LogWriter.WriteAuthorizer authorizedBy(Call call, int tenant) {
    return view -> new LogWriter.Authorized(tenant, call.permissions().authorize(view));
  }

  /**
   * Returns once this node has applied the change, with the position of its last entry. The node must have caught up,
   * because the log does not check a plan without mutations.
   */
  public <R> Result<R> update(Cause cause, Edit<R> edit) throws Exception {
    boolean wasRequestReused = false;
    while (true) {
      Plan<R> plan = edit.plan();
      if (plan.mutations.isEmpty()) {
        return new Result<>(plan.result, store.state().position());
      }
      try {
        return new Result<>(plan.result, write(cause, plan));
      } catch (OutdatedPlanException _) {
        // This node already has the newer state.
      } catch (RefusedException e) {
        // An earlier attempt of the request may have done the work, which one more plan will see.
        boolean isFirstReuse = e.refusal() instanceof Refusal.RequestReused && !wasRequestReused;
        if (!isFirstReuse && !(e.refusal() instanceof Refusal.VersionConflict)) {
          throw e;
        }
        wasRequestReused |= isFirstReuse;
      }
    }
  }

  private LogPosition write(Cause cause, Plan<?> plan) throws Exception {
    Instant deadline = cause.deadline;
    writer.awaitFeatureLevel(plan.mutations.stream().filter(each -> each.command() instanceof MetadataCommand)
        .mapToInt(each -> RecordKind.of(each.path()).orElseThrow().minFeatureLevel()).max().orElse(FeatureLevel.FIRST),
        deadline);
    LogWriter.WriteAuthorizer authorizer = Objects.requireNonNull(plan.authorizer);
    AtomicInteger tenant = new AtomicInteger();
    LogPosition first;
    try {
      Outcome.Accepted accepted = writer.write(cause.requestId, plan.mutations, deadline, view -> {
        LogWriter.Authorized authorized = authorizer.authorize(view);
        tenant.set(authorized.tenant());
        return authorized;
      });
      first = new LogPosition(accepted.clusterEpoch(), accepted.sequence());
    } catch (RefusedException | OutdatedPlanException e) {
      Await.on(store.log().await(e instanceof RefusedException refused ? refused.sequence() : 0), deadline);
      first = findEarlierDelivery(cause, tenant.get(), plan.mutations.getFirst()).orElseThrow(() -> e);
    }
    if (cause.recorded != null) {
      cause.recorded.audit().setRecordedByEntry();
    }
    long last = first.sequence() + plan.mutations.size() - 1;
    Await.on(store.log().await(last), deadline);
    return new LogPosition(first.clusterEpoch(), last);
  }

  /**
   * Raft may deliver a proposal twice, and a temporary entry then conflicts with itself. An ID that the client chose
   * proves nothing, so such edits must be idempotent.
   */
  private Optional<LogPosition> findEarlierDelivery(Cause cause, int tenant, Mutation mutation) {
    return cause.recorded == null && mutation.command() instanceof MetadataCommand.WriteMetadata write
        && store.keys().isTenantLoaded(tenant)
            ? store.metadata().findWrite(tenant, mutation.path(), write.expectedSequence(), cause.requestId)
                .map(header -> new LogPosition(header.clusterEpoch(), header.sequence()))
            : Optional.empty();
  }
}
