package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.client.FakeNode.Reply;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ConnectionAttemptLimitTest {

  private static final int HANDSHAKES = 8;

  @Test
  void newAddressIsLimitedToEightConcurrentRequests() throws Exception {
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    CountDownLatch eight = new CountDownLatch(HANDSHAKES);
    CountDownLatch open = new CountDownLatch(1);
    AtomicInteger inside = new AtomicInteger();
    try (FakeNode node = FakeNode.start(authority, unused -> {
      inside.incrementAndGet();
      eight.countDown();
      awaitUninterruptibly(open);
      return Reply.ok("{}");
    });
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser"));
        SpikeClient client = SpikeClient.open(ClientSettings
            .of(List.of(node.address().toString()), source, FakeNode.NEXUS::equals)
            .withConnectionEach().withDeadline(Duration.ofSeconds(25)).withAttemptTimeout(Duration.ofSeconds(20)))) {
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < 4 * HANDSHAKES; i++) {
        threads.add(Thread.startVirtualThread(() -> client.put("a", null)));
      }
      assertThat(eight.await(20, TimeUnit.SECONDS)).isTrue();
      assertThat(inside).hasValue(HANDSHAKES);
      open.countDown();
      for (Thread thread : threads) {
        thread.join();
      }
      assertThat(node.seen).hasSize(4 * HANDSHAKES);
    }
  }

  @Test
  @Tag("slow")
  void eachWorkingConnectionAllowsOneMoreRequest() throws Exception {
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    AtomicReference<CountDownLatch> allInside = new AtomicReference<>(new CountDownLatch(0));
    try (FakeNode node = FakeNode.start(authority, unused -> {
      CountDownLatch round = Objects.requireNonNull(allInside.get());
      round.countDown();
      awaitUninterruptibly(round);
      return Reply.ok("{}");
    });
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser"));
        SpikeClient client = SpikeClient.open(ClientSettings
            .of(List.of(node.address().toString()), source, FakeNode.NEXUS::equals)
            .withConnectionEach().withDeadline(Duration.ofSeconds(25)).withAttemptTimeout(Duration.ofSeconds(20)));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // The third round needs the permits of connections that resumed a TLS session.
      for (int callers = HANDSHAKES; callers <= 3 * HANDSHAKES; callers += HANDSHAKES) {
        allInside.set(new CountDownLatch(callers));
        for (Future<List<String>> call : threads
            .invokeAll(Collections.<Callable<List<String>>>nCopies(callers, client::list))) {
          assertThat(call.get()).isEmpty();
        }
      }
      // The JDK can complete a response before it returns the connection to its pool, so not every one is reused.
      assertThat(node.seen.stream().map(FakeNode.RecordedRequest::port).distinct())
          .hasSizeBetween(3 * HANDSHAKES, node.seen.size() - 1);
    }
  }

  @Test
  void concurrentRequestsShareOneConnection() throws Exception {
    int callers = 40;
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    CountDownLatch inside = new CountDownLatch(callers);
    try (FakeNode node = FakeNode.start(authority, seen -> {
      if (!seen.target().contains("list")) {
        inside.countDown();
        awaitUninterruptibly(inside);
      }
      return Reply.ok("{}");
    });
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser"));
        SpikeClient client = SpikeClient.open(ClientSettings
            .of(List.of(node.address().toString()), source, FakeNode.NEXUS::equals)
            .withDeadline(Duration.ofSeconds(25)).withAttemptTimeout(Duration.ofSeconds(20)))) {
      client.list();
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        threads.add(Thread.startVirtualThread(() -> client.put("a", null)));
      }
      for (Thread thread : threads) {
        thread.join();
      }
      assertThat(node.seen).hasSize(callers + 1);
      assertThat(node.seen.stream().map(FakeNode.RecordedRequest::port).distinct()).hasSize(1);
    }
  }

  /** Each holds its own connection for minutes, and would otherwise block all other callers. */
  @Test
  void openWatchesAndUploadsDoNotCountAgainstLimitOnceConnected() throws Exception {
    int callers = 2 * HANDSHAKES;
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    CountDownLatch uploads = new CountDownLatch(callers);
    try (FakeNode node = FakeNode.start(authority, seen -> {
      if (seen.target().startsWith("/v1/watch"))
        return Reply.endless("{\"position\":\"1.2\",\"kind\":\"SecretWritten\",\"path\":\"a\",\"versions\":[1]}\n");
      uploads.countDown();
      awaitUninterruptibly(uploads);
      return Reply.ok("");
    });
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser"));
        SpikeClient client = SpikeClient.open(ClientSettings
            .of(List.of(node.address().toString()), source, FakeNode.NEXUS::equals)
            .withDeadline(Duration.ofSeconds(25)).withAttemptTimeout(Duration.ofSeconds(20)));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Watch> watches = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        watches.add(client.changes().watch(""));
      }
      for (Watch watch : watches) {
        assertThat(watch.next()).isNotNull();
      }
      List<Future<?>> sent = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        sent.add(threads.submit(() -> {
          client.encrypt(new Upload(() -> new ByteArrayInputStream(new byte[1]), -1, true),
              OutputStream.nullOutputStream());
          return null;
        }));
      }
      for (Future<?> upload : sent) {
        upload.get();
      }
      watches.forEach(Watch::close);
    }
  }

  @Test
  @Tag("slow")
  void callQueuedForSaturatedAddressFailsOverBeforeDeadline() throws Exception {
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    CountDownLatch full = new CountDownLatch(HANDSHAKES);
    try (FakeNode busy = FakeNode.start(authority, unused -> {
      full.countDown();
      return Reply.silence();
    });
        FakeNode free = FakeNode.start(authority, unused -> Reply.ok("{}"));
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser"));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        SpikeClient client = SpikeClient.open(ClientSettings
            .of(List.of(busy.address().toString(), free.address().toString()), source, FakeNode.NEXUS::equals)
            .withConnectionEach().withDeadline(Duration.ofMinutes(2)).withAttemptTimeout(Duration.ofMinutes(1)))) {
      for (int i = 0; i < HANDSHAKES; i++) {
        threads.submit(() -> client.put("a", null));
      }
      full.await();
      client.with(CallOptions.DEFAULT.withDeadline(Duration.ofSeconds(4))).put("a", null);
      assertThat(free.seen).hasSize(1);
      assertThat(busy.seen).hasSize(HANDSHAKES);
    }
  }

  /** Otherwise the request's timeout would add to the wait and exceed the deadline. */
  @Test
  void requestIsBuiltOnlyAfterPermitIsAcquired() throws Exception {
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    CountDownLatch full = new CountDownLatch(HANDSHAKES);
    try (FakeNode node = FakeNode.start(authority, unused -> {
      full.countDown();
      return Reply.silence();
    });
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser"));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        Transport transport = new Transport(
            ClientSettings.of(List.of(node.address().toString()), source, FakeNode.NEXUS::equals).withConnectionEach(),
            HttpClient.Builder::build, unused -> {})) {
      HttpRequest request = HttpRequest.newBuilder(node.address()).build();
      long timeout = Duration.ofMinutes(1).toNanos();
      for (int i = 0; i < HANDSHAKES; i++) {
        threads.submit(() -> transport.send(node.address(), () -> request, null, timeout));
      }
      full.await();
      assertThatThrownBy(() -> transport.send(node.address(), () -> {
        throw new AssertionError("built before a permit was acquired");
      }, null, 0)).isInstanceOf(HttpConnectTimeoutException.class);
    }
  }

  @Test
  void addressCountsAsUnresponsiveOnlyWhileRequestAwaitsResponse() throws Exception {
    ConnectionLimiter gate = new ConnectionLimiter(true);
    assertThat(gate.isUnresponsive(Duration.ZERO)).isFalse();
    gate.acquirePermit(0);
    assertThat(gate.isUnresponsive(Duration.ZERO)).isTrue();
    assertThat(gate.isUnresponsive(Duration.ofHours(1))).isFalse();
    gate.onStreamConnected();
    assertThat(gate.isUnresponsive(Duration.ZERO)).isFalse();
    gate.acquirePermit(0);
    gate.onNoResponse();
    assertThat(gate.isUnresponsive(Duration.ZERO)).isTrue();
  }

  @Test
  void connectionFailureWakesWaitersImmediately() throws Exception {
    ConnectionLimiter gate = new ConnectionLimiter(false);
    for (int i = 0; i < HANDSHAKES; i++) {
      gate.acquirePermit(0);
    }
    assertThatThrownBy(() -> gate.acquirePermit(0)).isInstanceOf(HttpConnectTimeoutException.class);
    CountDownLatch failed = new CountDownLatch(1);
    Thread waiting = Thread.startVirtualThread(() -> assertThatThrownBy(() -> {
      try {
        gate.acquirePermit(TimeUnit.SECONDS.toNanos(20));
      } finally {
        failed.countDown();
      }
    }).isInstanceOf(ConnectException.class));
    gate.fail();
    assertThat(failed.await(10, TimeUnit.SECONDS)).isTrue();
    waiting.join();
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
  }
}
