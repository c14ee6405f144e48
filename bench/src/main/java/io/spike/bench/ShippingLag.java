package io.spike.bench;

import io.spike.api.ContinuousBackupStatus;
import io.spike.api.Position;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Measures the time from a write's acknowledgment until the leader's status calls it safe. */
final class ShippingLag implements AutoCloseable {

  /** Each lag is overstated by up to this and one status request. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int WRITERS = 16;
  private static final int SIGNIFICANT_DIGITS = 3;

  private record Write(long sequence, long acknowledgedNanos) {}

  private final ClientSettings settings;
  private final SpikeClient leader;

  ShippingLag(Cluster cluster) throws BenchException {
    settings = cluster.settings().withOnly(NodeClients.nodeAddresses(cluster.settings(), Target.LEADER));
    leader = SpikeClient.open(settings);
  }

  /** Writes a secret and waits until it is safe, and so everything before it. */
  static void awaitShipped(Cluster cluster, BenchmarkSecrets secrets) throws BenchException, InterruptedException {
    try (ShippingLag lag = new ShippingLag(cluster)) {
      Write write = write(lag.leader, secrets);
      while (lag.pollSafeSequence(write) < write.sequence) {
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (IOException e) {
      throw new BenchException("cannot write a secret: " + e.getMessage(), e);
    }
  }

  /** Returns a round whose latencies are the lags of all acknowledged writes. */
  Round measure(BenchmarkSecrets secrets, int perSecond, Duration duration)
      throws BenchException, InterruptedException {
    Queue<Write> unsafe = new ConcurrentLinkedQueue<>();
    Histogram lags = new Histogram(SIGNIFICANT_DIGITS);
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Round> load = thread.submit(() -> runLoad(secrets, perSecond, duration, unsafe));
      while (!load.isDone() || !unsafe.isEmpty()) {
        Thread.sleep(POLL_INTERVAL);
        long safe = pollSafeSequence(unsafe.peek());
        for (Iterator<Write> writes = unsafe.iterator(); writes.hasNext();) {
          Write write = writes.next();
          if (write.sequence <= safe) {
            lags.recordValue(System.nanoTime() - write.acknowledgedNanos);
            writes.remove();
          }
        }
      }
      return new Round(WRITERS, load.get().elapsed(), lags, load.get().errors());
    } catch (ExecutionException e) {
      throw new BenchException("the writers failed: " + e.getCause(), e);
    }
  }

  private Round runLoad(BenchmarkSecrets secrets, int perSecond, Duration duration, Queue<Write> acknowledged)
      throws InterruptedException {
    // A client knows only its latest position, so each has one write in flight.
    BlockingQueue<SpikeClient> idle = new LinkedBlockingQueue<>();
    try {
      while (idle.size() < WRITERS) {
        idle.add(SpikeClient.open(settings));
      }
      // Keeps the TLS handshakes out of the measurement.
      idle.forEach(SpikeClient::cluster);
      return LoadGenerator.runAtFixedRate(WRITERS, perSecond, Duration.ZERO, duration, () -> {
        SpikeClient client = idle.take();
        try {
          acknowledged.add(write(client, secrets));
        } finally {
          idle.add(client);
        }
      });
    } finally {
      idle.forEach(SpikeClient::close);
    }
  }

  private static Write write(SpikeClient client, BenchmarkSecrets secrets) throws IOException, BenchException {
    secrets.write(SecretAccess.viaJavaClient(() -> client));
    return new Write(Objects.requireNonNull(client.position()).sequence(), System.nanoTime());
  }

  /** Throws if {@code oldest} has waited too long. */
  private long pollSafeSequence(@Nullable Write oldest) throws BenchException {
    Optional<ContinuousBackupStatus> status = Optional.ofNullable(leader.cluster().continuousBackup());
    if (oldest != null && System.nanoTime() - oldest.acknowledgedNanos > TIMEOUT.toNanos())
      throw new BenchException("a write is not safe after " + TIMEOUT.toSeconds() + " s: "
          + status.map(ContinuousBackupStatus::problem).orElse("check the backup target"));
    return status.map(ContinuousBackupStatus::safePosition).map(Position::sequence).orElse(0L);
  }

  @Override
  public void close() {
    leader.close();
  }
}
