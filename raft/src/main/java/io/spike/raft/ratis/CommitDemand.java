package io.spike.raft.ratis;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Tracks on the leader which followers have a request that waits for the commit index: a forwarded write or a linearizable
 * read. Those get it at once. For the others it can wait a moment, and usually travels with the next entry. Thread-safe.
 */
public final class CommitDemand {

  private final LongSupplier commitIndex;
  private final Map<String, Follower> followers = new ConcurrentHashMap<>();

  /** One follower's demand, as its appender sees it. */
  static final class Follower {
    private final Runnable wakeAppender;
    private final AtomicInteger requestsInProgress = new AtomicInteger();
    private final AtomicLong awaitedIndex = new AtomicLong(-1);
    private volatile long sentIndex = -1;

    Follower(Runnable wakeAppender) {
      this.wakeAppender = wakeAppender;
    }

    boolean isWaiting() {
      return requestsInProgress.get() > 0 || awaitedIndex.get() > sentIndex;
    }

    /** The follower has, or has been sent, this commit index. */
    void onSent(long index) {
      sentIndex = index;
    }

    private void onResponse(long index) {
      awaitedIndex.accumulateAndGet(index, Math::max);
      requestsInProgress.decrementAndGet();
      if (index > sentIndex) {
        wakeAppender.run();
      }
    }
  }

  public CommitDemand(LongSupplier commitIndex) {
    this.commitIndex = commitIndex;
  }

  /** Hands this object to the appenders that Ratis creates with {@code parameters}, and returns them. */
  public Parameters addTo(Parameters parameters) {
    parameters.put(PatchedGrpc.COMMIT_DEMAND_KEY, this, CommitDemand.class);
    return parameters;
  }

  void add(String name, Follower follower) {
    followers.put(name, follower);
  }

  void remove(String name, Follower follower) {
    followers.remove(name, follower);
  }

  /**
   * Handles a request after whose response {@code caller} waits until it has applied what is committed.
   *
   * @param caller null for an older version, which does not give its name; all followers then count as waiting
   */
  public <T> CompletableFuture<T> track(@Nullable String caller, Supplier<CompletableFuture<T>> request) {
    Follower named = caller == null ? null : followers.get(caller);
    Collection<Follower> waiting = named == null ? List.copyOf(followers.values()) : List.of(named);
    CompletableFuture<T> response = request.get();
    waiting.forEach(follower -> follower.requestsInProgress.incrementAndGet());
    var _ = response.whenComplete((_, _) -> waiting.forEach(follower -> follower.onResponse(commitIndex.getAsLong())));
    return response;
  }
}
