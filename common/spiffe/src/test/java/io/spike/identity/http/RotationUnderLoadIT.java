package io.spike.identity.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.Identity;
import io.spike.identity.WorkloadSvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSocket;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Registrations;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rotates two-second SVIDs under load, with a real Workload API, client and server, and one TLS context each. */
@Tag("faults")
class RotationUnderLoadIT {

  private static final Duration LIFETIME = Duration.ofSeconds(2);
  private static final long LOAD_NANOS = Duration.ofSeconds(7).toNanos();
  private static final int CALLERS = 8;
  /** In each half of the run; a slow machine takes longer to reach it. */
  private static final int MIN_REQUESTS = 251;

  @TempDir
  Path directory;

  /** The client is never rebuilt: the server alone ensures that no connection outlives a certificate. */
  @ParameterizedTest
  @EnumSource(HttpClient.Version.class)
  void noRequestFailsAndNoConnectionOutlivesCertificateLifetime(HttpClient.Version version) throws Exception {
    DevAuthority authority = DevAuthority.create("spike.ist", LIFETIME);
    try (DevWorkloadApi api = DevWorkloadApi.start(authority, true);
        DevSocket serverSocket = api.listen(directory.resolve("s"), Registrations.everyone(TestNet.NEXUS));
        DevSocket clientSocket = api.listen(directory.resolve("c"), Registrations.everyone(TestNet.PILOT));
        WorkloadSvidSource server = WorkloadSvidSource.open(serverSocket.endpoint(), LIFETIME.multipliedBy(3),
            _ -> true);
        WorkloadSvidSource client = WorkloadSvidSource.open(clientSocket.endpoint(), LIFETIME.multipliedBy(3),
            _ -> true);
        MtlsServer listening = MtlsServer.start(TestNet.settings(server), new PeerEcho());
        HttpClient http = TestNet.client(client, version)) {
      Load load = new Load(http, listening.port());
      Identity before = server.current();
      load.run(() -> {
        authority.prepareAuthority();
        while (knownAuthorities(server) < 2 || knownAuthorities(client) < 2) {
          Thread.onSpinWait();
        }
        authority.rotateAuthority();
      });
      assertThat(load.failures).isEmpty();
      assertThat(load.completed.get()).isGreaterThan(500);
      assertThat(load.oldestMillis.get()).isLessThan(LIFETIME.toMillis());
      assertThat(server.current().generation()).isGreaterThan(before.generation() + 4);
    }
  }

  private static int knownAuthorities(WorkloadSvidSource source) {
    return Objects.requireNonNull(source.current().bundles().get(TestNet.NEXUS.trustDomain())).size();
  }

  private static final class Load {
    private final HttpClient http;
    private final int port;
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger completed = new AtomicInteger();
    private final AtomicLong oldestMillis = new AtomicLong();

    Load(HttpClient http, int port) {
      this.http = http;
      this.port = port;
    }

    void run(Runnable atHalfTime) throws InterruptedException {
      long start = System.nanoTime();
      CountDownLatch half = new CountDownLatch(CALLERS);
      try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int i = 0; i < CALLERS; i++) {
          callers.execute(() -> {
            callUntil(start + LOAD_NANOS / 2, MIN_REQUESTS);
            half.countDown();
            callUntil(start + LOAD_NANOS, 2 * MIN_REQUESTS);
          });
        }
        half.await();
        atHalfTime.run();
      }
    }

    /** The server controls neither how long a request travels, nor when it next gets the chance to close with a response. */
    private void recordAge(HttpResponse<String> response, long roundTripMillis) {
      if (!response.headers().allValues("Connection").contains("close")) {
        long age = response.headers().firstValueAsLong("X-Age").orElse(Long.MAX_VALUE);
        oldestMillis.accumulateAndGet(age - roundTripMillis, Math::max);
      }
    }

    private void callUntil(long end, int requests) {
      while (System.nanoTime() < end || (completed.get() < requests && failures.isEmpty())) {
        try {
          long sentMillis = System.currentTimeMillis();
          HttpResponse<String> response = http.send(TestNet.request(port, "/").build(),
              HttpResponse.BodyHandlers.ofString());
          if (response.statusCode() != 200 || !response.body().equals(TestNet.PILOT.toString())) {
            failures.add(response.statusCode() + " " + response.body());
          }
          recordAge(response, System.currentTimeMillis() - sentMillis);
          completed.incrementAndGet();
        } catch (Exception e) {
          failures.add(e + " " + List.of(e.getStackTrace()).subList(0, 3));
        }
      }
    }
  }
}
