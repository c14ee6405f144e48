package io.spike.nexus.issuer;

import com.nimbusds.jose.jwk.JWK;
import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches a JWT issuer's published signing keys, follows their rotation, and keeps them through an outage. Thread-safe.
 */
final class RemoteKeys implements KeySource {

  /** How long a key that the issuer has withdrawn is still accepted, as long as the issuer is reachable. */
  static final Duration REFRESH_INTERVAL = Duration.ofMinutes(5);
  /** How long the keys are used while the issuer is unreachable. */
  static final Duration MAX_AGE = Duration.ofHours(24);
  /** The pause between fetches, which forged JWTs can trigger. */
  static final Duration MIN_FETCH_INTERVAL = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(RemoteKeys.class);

  private final Fetcher fetcher;
  private final InstantSource clock;
  private final ReentrantLock fetchLock = new ReentrantLock();
  private volatile State state = new State(List.of(), Instant.EPOCH, Instant.EPOCH, false);

  @FunctionalInterface
  interface Fetcher {
    List<JWK> fetch() throws IOException;
  }

  private record State(List<JWK> keys, Instant fetchedAt, Instant attemptedAt, boolean lastAttemptFailed) {}

  RemoteKeys(Fetcher fetcher, InstantSource clock) {
    this.fetcher = fetcher;
    this.clock = clock;
  }

  @Override
  public List<JWK> currentKeys() throws Failure {
    if (isWithin(state.fetchedAt, MAX_AGE)) {
      return state.keys;
    }
    return refetchKeys();
  }

  @Override
  public List<JWK> refetchKeys() throws Failure {
    State latest = fetch();
    if (latest.lastAttemptFailed) {
      throw Failure.notReady(Reason.TIMEOUT, "cannot fetch the issuer's signing keys; this node's log has the cause");
    }
    return latest.keys;
  }

  @Override
  public boolean isStatic() {
    return false;
  }

  /** Fetches the keys if they are due. Logins leave this to a periodic task, so that they never wait during an outage. */
  void refresh() {
    if (!isWithin(state.fetchedAt, REFRESH_INTERVAL)) {
      var _ = fetch();
    }
  }

  /** Whether fetching fails, and has for longer than a short outage of the issuer. Never blocks. */
  boolean isOverdue() {
    State latest = state;
    return latest.lastAttemptFailed && !isWithin(latest.fetchedAt, REFRESH_INTERVAL.multipliedBy(2));
  }

  /** Callers that wait for a running fetch share its result. */
  private State fetch() {
    fetchLock.lock();
    try {
      State before = state;
      if (!isWithin(before.attemptedAt, MIN_FETCH_INTERVAL)) {
        try {
          List<JWK> keys = fetcher.fetch();
          state = new State(keys, clock.instant(), clock.instant(), false);
          if (before.lastAttemptFailed) {
            LOG.info("fetched an issuer's signing keys again");
          }
        } catch (IOException e) {
          state = new State(before.keys, before.fetchedAt, clock.instant(), true);
          if (!before.lastAttemptFailed) {
            LOG.warn("cannot fetch an issuer's signing keys: {}", e.getMessage());
          }
        }
      }
      return state;
    } finally {
      fetchLock.unlock();
    }
  }

  /** False for a time in the future, so that a clock that is set back does not stop refreshes. */
  private boolean isWithin(Instant time, Duration age) {
    Instant now = clock.instant();
    return !time.isAfter(now) && time.plus(age).isAfter(now);
  }
}
