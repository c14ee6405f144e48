package io.spike.client;

import io.spike.api.LoginAnswer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds a token, and refreshes it in the last third of its lifetime. Callers wait only if it is not valid. Thread-safe. */
final class TokenCache implements TokenSource {

  /** Also the shortest assumed lifetime, so that a skewed clock does not cause a login for every call. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  private final Supplier<LoginAnswer> source;
  private final InstantSource clock;

  // Guarded by this.
  private String token = "";
  private Instant refreshAt = Instant.MIN;
  private Instant expiresAt = Instant.MIN;
  private @Nullable CompletableFuture<String> pendingRefresh;

  /** @param source returns a new or renewed token; called by one thread at a time */
  TokenCache(Supplier<LoginAnswer> source, InstantSource clock) {
    this.source = source;
    this.clock = clock;
  }

  @Override
  public String token() {
    CompletableFuture<String> refresh;
    synchronized (this) {
      if (clock.instant().isBefore(expiresAt)) {
        refreshIfDue();
        return token;
      }
      refresh = sharedRefresh();
    }
    try {
      return refresh.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw SpikeException.unavailable("the thread was interrupted during login", e);
    }
  }

  @Override
  public synchronized void invalidate(String rejected) {
    if (rejected.equals(token))
      expiresAt = Instant.MIN;
  }

  /** Does not wait. An expired token is left for the next caller, so that an idle program does not repeat a rejected login. */
  synchronized void refreshIfDue() {
    Instant now = clock.instant();
    if (now.isBefore(expiresAt) && !now.isBefore(refreshAt)) {
      var unused = sharedRefresh();
    }
  }

  /** Concurrent callers share one refresh, so that they all fail after one timeout instead of one after another. */
  private synchronized CompletableFuture<String> sharedRefresh() {
    if (pendingRefresh == null || pendingRefresh.isDone())
      pendingRefresh = CompletableFuture.supplyAsync(this::refresh, Thread.ofVirtual().name("spike-login")::start);
    return pendingRefresh;
  }

  private String refresh() {
    LoginAnswer response;
    try {
      response = source.get();
    } catch (SpikeException e) {
      synchronized (this) {
        refreshAt = clock.instant().plus(RETRY_INTERVAL);
      }
      throw e;
    }
    synchronized (this) {
      Instant now = clock.instant();
      Instant earliest = now.plus(RETRY_INTERVAL);
      token = response.token();
      expiresAt = response.expires().isAfter(earliest) ? response.expires() : earliest;
      refreshAt = expiresAt.minus(Duration.between(now, expiresAt).dividedBy(3));
      pendingRefresh = null;
      return token;
    }
  }
}
