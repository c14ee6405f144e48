package io.spike.nexus.log;

import io.spike.api.Reason;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantMutation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * Encrypts mutations, submits them to the Raft leader as a proposal and waits for the outcome. A view is a snapshot of
 * the applied log state. Thread-safe.
 *
 * <p>A proposal is bound to the permissions, key epochs and time at which it was encrypted. If apply finds any of them
 * stale, the mutations are authorized and encrypted again under the same request ID, until the deadline. That is safe
 * even while an earlier attempt is in flight: apply first looks for an earlier success of the same request, and an
 * expired proposal can never commit later. So a proposal must never be bound to a time too far ahead, whatever this
 * node's clock says; see {@link #validUntil}.
 */
public final class LogWriter {

  /** How long after its arrival a request may still commit. */
  private static final long PROPOSAL_VALIDITY_NANOS = Duration.ofMinutes(5).toNanos();
  /** Extra time to receive an outcome decided just before the deadline. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final EventStore store;
  private final BiFunction<byte[], Instant, CompletableFuture<byte[]>> submission;
  private final InstantSource clock;
  private final TenantNumberAllocator tenantNumbers;
  private final MetadataQuota quota;
  private final CatchUp catchUp;
  private final WriteGate gate;
  private final IntFunction<Optional<String>> requiredUpgradeAction;

  /** Catches this node up with the cluster. */
  @FunctionalInterface
  public interface CatchUp {
    /** Returns once the view holds every write that was acknowledged before this call. */
    void await(Instant deadline) throws Exception;
  }

  /**
  * The target tenant and the caller, as authorized on one view.
  *
  * @param onlyRevokes whether the write gives nobody more access than that view does, which a suspended tenant requires
  */
  public record Authorized(int tenant, Caller caller, boolean onlyRevokes) {

    public Authorized(int tenant, Caller caller) {
      this(tenant, caller, false);
    }
  }

  /** Authorizes mutations on the view that their proposal will be bound to. */
  @FunctionalInterface
  public interface WriteAuthorizer {
    /** Throws if the view does not allow the write; the exception propagates to the caller of {@link LogWriter#write}. */
    Authorized authorize(LogState view) throws Exception;
  }

  /**
   * Encrypts with the keys of {@code store}.
   *
   * @param submission submits a proposal, like {@link io.spike.raft.RaftNode#submit}
   */
  public LogWriter(EventStore store, BiFunction<byte[], Instant, CompletableFuture<byte[]>> submission,
      InstantSource clock) {
    this(store, submission, clock, _ -> {}, WriteGate.OPEN, _ -> Optional.empty());
  }

  /**
   * Creates a writer for a store that may lag behind the cluster.
   *
   * @param gate admits the writes of requests
   * @param requiredUpgradeAction what an operator must do for a feature level; a write that needs it then fails at once
   */
  public LogWriter(EventStore store, BiFunction<byte[], Instant, CompletableFuture<byte[]>> submission,
      InstantSource clock, CatchUp catchUp, WriteGate gate, IntFunction<Optional<String>> requiredUpgradeAction) {
    this.gate = gate;
    this.requiredUpgradeAction = requiredUpgradeAction;
    this.quota = new MetadataQuota(store, catchUp);
    this.catchUp = catchUp;
    this.store = store;
    this.submission = submission;
    this.clock = clock;
    this.tenantNumbers = new TenantNumberAllocator(() -> store.state().largestTenant());
  }

  /**
   * Writes {@code mutations} atomically.
   *
   * @param requestId the idempotency key: the write takes effect at most once
   * @param authorizer called before every attempt
   * @throws RefusedException if the log rejected the write permanently
   * @throws io.spike.raft.model.UnavailableException if the cluster is unavailable or the outcome is unknown
   * @throws TimeoutException if the deadline passed; the outcome is unknown
   * @throws io.spike.store.crypto.SealedException if this node is sealed
   */
  public Outcome.Accepted write(String requestId, List<Mutation> mutations, Instant deadline,
      WriteAuthorizer authorizer)
      throws Exception {
    long validity = mutations.stream().map(Mutation::command).anyMatch(MetadataCommand::isTemporary)
        ? EntryLifetime.PROPOSAL_VALIDITY_NANOS
        : PROPOSAL_VALIDITY_NANOS;
    long validUntil = validUntil(store.state().logTime(), Clocks.nanos(clock)) - PROPOSAL_VALIDITY_NANOS + validity;
    awaitFeatureLevel(
        mutations.stream().mapToInt(mutation -> mutation.command().minFeatureLevel()).max().orElse(FeatureLevel.FIRST),
        deadline);
    while (true) {
      LogState view = store.state();
      Authorized authorized = authorizer.authorize(view);
      if (isSuspended(view, authorized.tenant)
          && mutations.stream().allMatch(each -> each.command().canRevokeAccess())) {
        requireRevocation(authorized, deadline);
      }
      if (!authorized.onlyRevokes) {
        CompromisedKeyGuard.checkWrite(store, view, authorized.tenant, mutations);
      }
      long attemptValidUntil = validUntil;
      Callable<Outcome> attempt = () -> mutations.getFirst() instanceof TenantMutation.CreateTenant
          ? tenantNumbers.createWithNextNumber(number -> submission.apply(
              store.requestProposals().encrypt(authorized.tenant, authorized.caller, requestId, attemptValidUntil, view,
                  number, mutations),
              deadline))
          : submit(authorized.tenant, mutations,
              store.requestProposals().encrypt(authorized.tenant, authorized.caller, requestId, attemptValidUntil, view,
                  mutations),
              deadline);
      Optional<Access> request = RequestScope.permissions().map(Permissions::access);
      Outcome outcome = request.isEmpty()
          ? attempt.call()
          : gate.pass(new WriteGate.Write(request.get(), authorized, requestId, mutations, deadline), attempt);
      switch (outcome) {
        case Outcome.Accepted accepted -> {
          RequestScope.markWritten();
          return accepted;
        }
        case Outcome.Refused refused ->
          validUntil = prepareRetry(authorized.tenant, refused, validUntil, validity, deadline);
      }
      if (!clock.instant().isBefore(deadline)) {
        throw new TimeoutException("timed out while re-authorizing the write");
      }
    }
  }

  /**
  * The log cannot see whether such a write only revokes. A suspension or resumption after the view makes the proposal
  * stale, so this check cannot be outdated.
  */
  private void requireRevocation(Authorized authorized, Instant deadline) throws Exception {
    catchUp.await(deadline);
    LogState current = store.state();
    if (isSuspended(current, authorized.tenant) && !authorized.onlyRevokes) {
      throw new RefusedException(new Refusal.TenantSuspended(), current.sequence(), "");
    }
  }

  private static boolean isSuspended(LogState view, int number) {
    Tenant tenant = view.tenants().get(number);
    return tenant != null && tenant.state() == Tenant.State.SUSPENDED;
  }

  private Outcome submit(int tenant, List<Mutation> mutations, byte[] proposal, Instant deadline) throws Exception {
    return quota.submit(tenant, mutations, proposal, deadline,
        () -> Outcome.decode(Await.on(submission.apply(proposal, deadline))));
  }

  /**
   * Waits until the log's feature level is at least {@code needed}, which takes seconds in a just upgraded cluster.
   *
   * @throws Failure if the upgrade is held, or some node's version does not support that level
   */
  public void awaitFeatureLevel(int needed, Instant deadline) throws Exception {
    // Nothing that calls this runs below the floor.
    if (needed <= FeatureLevel.FLOOR) {
      return;
    }
    if (featureLevel(store.state()) < needed && requiredUpgradeAction.apply(needed).isPresent()) {
      // Another node may just have finalized the upgrade.
      catchUp.await(deadline);
    }
    for (LogState view = store.state(); featureLevel(view) < needed; view = store.state()) {
      Optional<String> action = requiredUpgradeAction.apply(needed);
      if (action.isPresent()) {
        throw Failure.notReady(Reason.UPGRADE_PENDING, describeMissingLevel(needed) + ": " + action.get());
      }
      try {
        // The level rises only through a log entry.
        Await.on(store.log().await(view.sequence() + 1), deadline.minus(GRACE));
      } catch (TimeoutException _) {
        throw Failure.notReady(Reason.LAGGING,
            "all nodes must be upgraded and reachable first: " + describeMissingLevel(needed)
                + "; see 'spike operator upgrade status'");
      }
    }
  }

  private String describeMissingLevel(int needed) {
    return "the cluster is at feature level " + featureLevel(store.state()) + ", but this operation requires level "
        + needed;
  }

  private static int featureLevel(LogState view) {
    Cluster cluster = view.cluster();
    return cluster == null ? FeatureLevel.FIRST : cluster.featureLevel();
  }

  /**
   * Writes a mutation, authorized by the permissions of {@code call}.
   *
   * @return the version written (0 for none) and the resulting log position
   * @throws RefusedException and others, as for the other {@link #write}
   */
  public Result<Long> write(Call call, int tenant, Mutation mutation) throws Exception {
    return write(call, call.requestId(), tenant, List.of(mutation));
  }

  /**
   * Writes several mutations atomically under another request ID: that of one step of {@code call}, or of an earlier
   * request that this one repeats.
   *
   * @return the version that the first wrote, and the log position after the last
   */
  public Result<Long> write(Call call, String requestId, int tenant, List<Mutation> mutations) throws Exception {
    Outcome.Accepted accepted = write(call, requestId, mutations,
        view -> new Authorized(tenant, call.permissions().authorize(view)));
    return new Result<>(accepted.versions().getFirst(),
        new LogPosition(accepted.clusterEpoch(), accepted.sequence() + mutations.size() - 1));
  }

  /** Likewise, with authorization checks beyond the permissions of {@code call}. */
  public Outcome.Accepted write(Call call, String requestId, List<Mutation> mutations, WriteAuthorizer authorizer)
      throws Exception {
    Outcome.Accepted accepted = write(requestId, mutations, call.deadline(), authorizer);
    call.audit().setRecordedByEntry();
    return accepted;
  }

  /** Call before returning a ciphertext, which depends on this cluster's keys like a stored secret. */
  public void admitEncryption(Call call) throws Exception {
    gate.admitEncryption(call.deadline());
  }

  /** Encrypts a control entry with the current keys. */
  @FunctionalInterface
  public interface EncryptedProposalSupplier {
    byte[] encrypt();
  }

  /**
   * Submits a control entry and waits until this node has applied its outcome. If its key is no longer current, it is
   * re-encrypted and retried until the deadline.
   *
   * @throws RefusedException if the cluster is frozen; other refusals are returned
   * @throws io.spike.raft.model.UnavailableException as {@link #write}
   * @throws TimeoutException as {@link #write}
   */
  public Outcome submitControlEntry(EncryptedProposalSupplier proposal, Instant deadline) throws Exception {
    while (true) {
      Outcome outcome = Outcome.decode(Await.on(submission.apply(proposal.encrypt(), deadline)));
      long decidedAtSequence = switch (outcome) {
        case Outcome.Accepted accepted -> accepted.sequence();
        case Outcome.Refused refused -> refused.sequence();
      };
      Await.on(store.log().await(decidedAtSequence), deadline.plus(GRACE));
      if (outcome instanceof Outcome.Refused refused && refused.refusal() instanceof Refusal.ClusterFrozen) {
        throw new RefusedException(refused.refusal(), refused.sequence(), "");
      }
      boolean stale = outcome instanceof Outcome.Refused refused && refused.refusal() instanceof Refusal.StaleEpoch;
      if (!stale || !clock.instant().isBefore(deadline)) {
        return outcome;
      }
    }
  }

  /**
   * Five minutes from now, with now capped at five minutes after this node's log time. Apply accepts up to ten. So a
   * fast clock cannot bind a proposal beyond the period for which the log remembers requests, and a slow clock or an
   * idle log only costs a second attempt.
   */
  static long validUntil(long logTime, long clock) {
    return Math.max(logTime, Math.min(clock, logTime + PROPOSAL_VALIDITY_NANOS)) + PROPOSAL_VALIDITY_NANOS;
  }

  private long prepareRetry(int tenant, Outcome.Refused refused, long validUntil, long validity, Instant deadline)
      throws Exception {
    return switch (refused.refusal()) {
      case Refusal.StaleAuthorization _,Refusal.StaleEpoch _,Refusal.TenantNumberTaken _ -> {
        Await.on(store.log().await(refused.sequence()), deadline);
        yield validUntil;
      }
      case Refusal.Expired _,Refusal.TooEarly _ -> refused.logTime() + validity;
      default ->
        throw new RefusedException(refused.refusal(), refused.sequence(), limitedScope(tenant, refused.refusal()));
    };
  }

  private String limitedScope(int tenant, Refusal refusal) {
    return refusal instanceof Refusal.LimitReached e && e.scope() != 0
        ? store.scopes().folder(tenant, e.scope()).orElse("")
        : "";
  }
}
