package io.spike.identity;

import io.spike.api.Backoff;
import io.spike.identity.h2.GrpcCall;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams our identity from the Workload API, for long-running programs. One daemon thread watches and reconnects
 * indefinitely. While the API is unavailable, the last identity remains and {@link #problem()} gives the cause. A
 * stream that stays silent after a renewal was due is reopened. Thread-safe.
 *
 * <p>As the standard requires, an identity that the API no longer grants is withdrawn. That takes several refusals over
 * a few seconds, because agents refuse briefly after a restart or while a registration is replaced.
 */
public final class WorkloadSvidSource implements SvidSource {

  private static final Logger LOG = LoggerFactory.getLogger(WorkloadSvidSource.class);
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(200), Duration.ofSeconds(5)).withJitter(1, 1.25);
  /** Consecutive refusals, with pauses between them, before the identity is withdrawn. */
  private static final int REFUSALS_BEFORE_WITHDRAWAL = 5;
  private static final long CONNECT_TIMEOUT_NANOS = 5_000_000_000L;

  private final Path socket;
  private final Predicate<SpiffeId> selector;
  private final List<Consumer<Identity>> listeners = new ArrayList<>();
  private final Thread watcher;
  /** The first identity or permanent failure. Waiting on the monitor would pin a virtual thread on Java 21. */
  private final CountDownLatch firstOutcome = new CountDownLatch(1);

  private volatile @Nullable Identity current;
  private volatile @Nullable IOException problem;
  private volatile boolean closed;
  private @Nullable GrpcCall call;

  private WorkloadSvidSource(Path socket, Predicate<SpiffeId> selector) {
    this.socket = socket;
    this.selector = selector;
    this.watcher = Thread.ofPlatform().daemon().name("workload-api").unstarted(this::watch);
  }

  /**
   * Starts watching and waits for the first identity.
   *
   * @param endpoint {@code unix:///absolute/path}
   * @param initTimeout how long to wait for the socket to appear and the identity to be granted
   * @param selector selects among several SVIDs; the first accepted one in each update is used
   * @throws IdentityUnavailableException naming the socket and the last cause; nothing is left running
   */
  public static WorkloadSvidSource open(String endpoint, Duration initTimeout, Predicate<SpiffeId> selector)
      throws IdentityUnavailableException {
    WorkloadSvidSource source = new WorkloadSvidSource(WorkloadApi.socketOf(endpoint), selector);
    source.watcher.start();
    try {
      source.awaitFirstIdentity(initTimeout);
      return source;
    } catch (IdentityUnavailableException | RuntimeException e) {
      source.close();
      throw e;
    }
  }

  private void awaitFirstIdentity(Duration timeout) throws IdentityUnavailableException {
    try {
      if (!firstOutcome.await(timeout.toNanos(), TimeUnit.NANOSECONDS) || current == null) {
        IOException cause = problem;
        throw WorkloadApi.unavailable(socket,
            cause == null ? new IOException("timed out waiting for a response") : cause);
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
      throw WorkloadApi.unavailable(socket, new IOException("interrupted"));
    }
  }

  @Override
  public Identity current() {
    Identity identity = current;
    if (identity == null) {
      throw new IllegalStateException("the SVID source has no identity yet");
    }
    return identity;
  }

  @Override
  public synchronized void onChange(Consumer<Identity> listener) {
    listeners.add(listener);
  }

  @Override
  public synchronized void removeListener(Consumer<Identity> listener) {
    listeners.remove(listener);
  }

  @Override
  public SpiffeId jwtPeer(String svid, String audience) throws PeerRefusedException, IOException {
    return WorkloadApi.validateJwt(socket, svid, audience);
  }

  /** Why no new SVIDs are arriving; empty while the stream is up. For status and readiness. */
  public Optional<String> problem() {
    IOException failure = problem;
    return failure == null ? Optional.empty() : Optional.of(WorkloadApi.describe(socket, failure));
  }

  private void watch() {
    long retries = 0;
    int refusals = 0;
    while (!closed) {
      long updates = 0;
      try (GrpcCall stream = WorkloadApi.openX509(socket, System.nanoTime() + CONNECT_TIMEOUT_NANOS)) {
        setStream(stream);
        long deadline = System.nanoTime() + CONNECT_TIMEOUT_NANOS;
        while (!closed) {
          update(WorkloadApi.nextMessage(stream, deadline));
          updates++;
          refusals = 0;
          deadline = System.nanoTime() + timeoutNanos();
        }
      } catch (IOException e) {
        recordFailure(e);
        if (WorkloadApi.isRefusal(e) && ++refusals == REFUSALS_BEFORE_WITHDRAWAL) {
          withdraw();
        }
      } catch (RuntimeException | Error e) {
        // Catch everything: if the watcher stopped, the identity would expire.
        recordFailure(new IOException(e.toString(), e));
      } finally {
        setStream(null);
      }
      retries = updates > 0 ? 0 : retries;
      pause(BACKOFF.delay(retries++));
    }
  }

  private synchronized void setStream(@Nullable GrpcCall stream) {
    call = stream;
  }

  private void recordFailure(IOException failure) {
    if (closed) {
      return;
    }
    if (problem == null) {
      LOG.warn("{}; retrying", WorkloadApi.describe(socket, failure));
    }
    problem = failure;
    if (WorkloadApi.isPermanentFailure(failure)) {
      firstOutcome.countDown();
    }
  }

  private void withdraw() {
    Identity old = current;
    if (old != null && !old.isWithdrawn()) {
      LOG.error("the Workload API at {} withdrew identity {}; it will no longer be used", socket, old.id());
      publish(old.withdrawn());
    }
  }

  /** Renewal is due at half of the lifetime, so three quarters of the remainder is a generous timeout. */
  private long timeoutNanos() {
    long remainingMillis = current().chain().getFirst().getNotAfter().getTime() - System.currentTimeMillis();
    return Math.max(remainingMillis * 3 / 4, 1_000) * 1_000_000;
  }

  private void update(byte[] message) throws IOException {
    Identity old = current;
    Identity next = SvidResponse.read(message, selector, old == null ? 1 : old.generation() + 1);
    if (problem != null) {
      LOG.info("the Workload API at {} is responding again", socket);
    }
    problem = null;
    if (old != null && old.chain().equals(next.chain()) && old.bundles().equals(next.bundles())) {
      return;
    }
    publish(next);
  }

  private void publish(Identity next) {
    List<Consumer<Identity>> toNotify;
    synchronized (this) {
      current = next;
      toNotify = List.copyOf(listeners);
    }
    firstOutcome.countDown();
    LOG.debug("received {}", next);
    for (Consumer<Identity> listener : toNotify) {
      notifyListener(listener, next);
    }
  }

  private static void notifyListener(Consumer<Identity> listener, Identity next) {
    try {
      listener.accept(next);
    } catch (RuntimeException | Error e) {
      // Including Errors: the listener may be unable to start a thread.
      LOG.error("a listener failed on {}", next, e);
    }
  }

  private void pause(Duration delay) {
    synchronized (this) {
      long until = System.nanoTime() + delay.toNanos();
      try {
        for (long left = delay.toMillis(); !closed && left > 0; left = (until - System.nanoTime()) / 1_000_000) {
          wait(left);
        }
      } catch (InterruptedException ignored) {
        closed = true;
      }
    }
  }

  /** Stops watching; does not wait for the thread. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
      if (call != null) {
        try {
          call.close();
        } catch (IOException e) {
          LOG.debug("the stream did not close cleanly", e);
        }
      }
    }
  }
}
