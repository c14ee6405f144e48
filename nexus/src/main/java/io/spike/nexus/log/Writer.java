package io.spike.nexus.log;

import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantMutation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/**
 * Has wishes encrypted, submitted and decided, whichever node leads. Thread-safe.
 *
 * <p>A proposal is bound to the rights, key epochs and time it was encrypted with. Where apply finds one of them out of date
 * the wishes are judged and encrypted again, under the same request id, until the deadline. That is safe for time as well,
 * although an attempt before may still be under way: apply looks for an earlier success of the same request first, and
 * what has expired once cannot land later. So a proposal must never be bound to a time that is too far ahead, whatever
 * this node's clock says: see {@link #validUntil}.
 */
public final class Writer {

  /** How long after its arrival a request may still land. */
  private static final long VALID = Duration.ofMinutes(5).toNanos();
  /** What was decided just before the deadline is worth a moment. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final EventStore store;
  private final BiFunction<byte[], Instant, CompletableFuture<byte[]>> submission;
  private final InstantSource clock;
  private final TenantNumbers numbers;
  private final MetadataQuota quota;

  /** Makes this node current. */
  @FunctionalInterface
  public interface CatchUp {
    /** Returns once the view holds every write that was acknowledged before this call. */
    void await(Instant deadline) throws Exception;
  }

  /** Who wishes, and where to, as judged on one view. */
  public record Authorized(int tenant, Caller caller) {}

  /** Judges wishes on the view that their proposal will be bound to. */
  @FunctionalInterface
  public interface Judge {
    /** Throws what the caller of {@link Writer#write} shall see when the view does not allow it. */
    Authorized on(LogState view) throws Exception;
  }

  /**
   * Encrypts with the keys of {@code store}.
   *
   * @param submission has a proposal decided, as {@link io.spike.raft.RaftNode#submit} does
   */
  public Writer(EventStore store, BiFunction<byte[], Instant, CompletableFuture<byte[]>> submission,
      InstantSource clock) {
    this(store, submission, clock, _ -> {});
  }

  /** The same for a store that may lag behind the cluster. */
  public Writer(EventStore store, BiFunction<byte[], Instant, CompletableFuture<byte[]>> submission,
      InstantSource clock, CatchUp catchUp) {
    this.quota = new MetadataQuota(store, catchUp);
    this.store = store;
    this.submission = submission;
    this.clock = clock;
    this.numbers = new TenantNumbers(() -> store.state().largestTenant());
  }

  /**
   * Writes all of {@code wishes}, or none.
   *
   * @param requestId under which this takes effect once
   * @param authorize asked before every attempt
   * @throws RefusedException when the log refused for good
   * @throws io.spike.raft.model.UnavailableException when the cluster could not take it, or what became of it is not known
   * @throws TimeoutException when the deadline passed; what became of it is not known
   * @throws io.spike.store.SealedException when this node is sealed
   */
  public Outcome.Accepted write(String requestId, List<Mutation> mutations, Instant deadline, Judge authorize)
      throws Exception {
    long validUntil = validUntil(store.state().logTime(), Clocks.nanos(clock));
    awaitLevel(mutations, deadline);
    while (true) {
      LogState view = store.state();
      Authorized authorized = authorize.on(view);
      long bound = validUntil;
      Outcome outcome = mutations.getFirst() instanceof TenantMutation.CreateTenant
          ? numbers.next(number -> submission.apply(
              store.encrypt(authorized.tenant, authorized.caller, requestId, bound, view, number, mutations), deadline))
          : submit(authorized.tenant, mutations,
              store.encrypt(authorized.tenant, authorized.caller, requestId, bound, view, mutations),
              deadline);
      switch (outcome) {
        case Outcome.Accepted accepted -> {
          return accepted;
        }
        case Outcome.Refused refused -> validUntil = prepareNext(authorized.tenant, refused, validUntil, deadline);
      }
      if (!clock.instant().isBefore(deadline)) {
        throw new TimeoutException("the deadline passed while the write was judged again");
      }
    }
  }

  private Outcome submit(int tenant, List<Mutation> mutations, byte[] proposal, Instant deadline) throws Exception {
    return quota.submit(tenant, mutations, proposal, deadline,
        () -> Outcome.decode(Await.on(submission.apply(proposal, deadline))));
  }

  /**
   * Waits until the log can hold what is wished for: a cluster that has just begun, or was just upgraded, is there within seconds.
   *
   * @throws Failure where not all nodes run a version that knows such wishes
   */
  private void awaitLevel(List<Mutation> mutations, Instant deadline) throws Exception {
    int needed = mutations.stream().mapToInt(mutation -> mutation.command().since()).max().orElse(FeatureLevel.FIRST);
    for (LogState view = store.state(); level(view) < needed; view = store.state()) {
      try {
        // It rises by an entry.
        Await.on(store.await(view.sequence() + 1), deadline.minus(GRACE));
      } catch (TimeoutException _) {
        throw Failure.notReady(Reason.LAGGING, "not all nodes run a version that knows this, or could be asked: the log"
            + " is at feature level " + level(store.state()) + ", and this needs " + needed);
      }
    }
  }

  private static int level(LogState view) {
    Cluster cluster = view.cluster();
    return cluster == null ? FeatureLevel.FIRST : cluster.featureLevel();
  }

  /**
   * Writes what {@code call} wishes, judged by its rights.
   *
   * @param tenant number of the tenant that it belongs to
   * @return the version that it wrote, 0 for none, and where the log stood then
   * @throws RefusedException and others, as the other {@link #write}
   */
  public Result<Long> write(Call call, int tenant, Mutation mutation) throws Exception {
    return write(call, call.requestId(), tenant, List.of(mutation));
  }

  /**
   * The same of several wishes, all or none, under another request id: that of one of several steps of {@code call}, or of an earlier request
   * that this one repeats.
   *
   * @return what the first of them wrote, and where the log stood after the last
   */
  public Result<Long> write(Call call, String requestId, int tenant, List<Mutation> mutations) throws Exception {
    Outcome.Accepted accepted = write(call, requestId, mutations,
        view -> new Authorized(tenant, call.rights().on(view)));
    return new Result<>(accepted.versions().getFirst(),
        new LogPosition(accepted.clusterEpoch(), accepted.sequence() + mutations.size() - 1));
  }

  /** The same, judged by more than the rights of {@code call}. */
  public Outcome.Accepted write(Call call, String requestId, List<Mutation> mutations, Judge authorize)
      throws Exception {
    Outcome.Accepted accepted = write(requestId, mutations, call.deadline(), authorize);
    call.isDoneByEntry();
    return accepted;
  }

  /** Encrypts a control entry with the keys of now. */
  @FunctionalInterface
  public interface Encryption {
    /** The proposal. */
    byte[] encrypt();
  }

  /**
   * Has a control entry decided, and waits until this node's view holds what became of it. One that was encrypted under a key
   * that is no longer current is encrypted again, until the deadline.
   *
   * @throws io.spike.raft.model.UnavailableException as {@link #write}
   * @throws TimeoutException as {@link #write}
   */
  public Outcome control(Encryption proposal, Instant deadline) throws Exception {
    while (true) {
      Outcome outcome = Outcome.decode(Await.on(submission.apply(proposal.encrypt(), deadline)));
      long seen = switch (outcome) {
        case Outcome.Accepted accepted -> accepted.sequence();
        case Outcome.Refused refused -> refused.sequence();
      };
      Await.on(store.await(seen), deadline.plus(GRACE));
      boolean stale = outcome instanceof Outcome.Refused refused && refused.refusal() instanceof Refusal.StaleEpoch;
      if (!stale || !clock.instant().isBefore(deadline)) {
        return outcome;
      }
    }
  }

  /**
   * Five minutes from now, where now is at most five minutes behind the log's time as this node knows it. Apply takes ten:
   * so a clock that is ahead binds nothing to a time for which the log does not remember requests, and one that is behind,
   * or a log that stood still, costs a second attempt.
   */
  static long validUntil(long logTime, long clock) {
    return Math.max(logTime, Math.min(clock, logTime + VALID)) + VALID;
  }

  private long prepareNext(int tenant, Outcome.Refused refused, long validUntil, Instant deadline) throws Exception {
    return switch (refused.refusal()) {
      case Refusal.StaleAuthorization _,Refusal.StaleEpoch _,Refusal.TenantNumberTaken _ -> {
        Await.on(store.await(refused.sequence()), deadline);
        yield validUntil;
      }
      case Refusal.Expired _,Refusal.TooEarly _ -> refused.logTime() + VALID;
      default -> throw new RefusedException(refused.refusal(), refused.sequence(), part(tenant, refused.refusal()));
    };
  }

  private String part(int tenant, Refusal refusal) {
    return refusal instanceof Refusal.LimitReached e && e.scope() != 0
        ? store.scopes().folder(tenant, e.scope()).orElse("")
        : "";
  }
}
