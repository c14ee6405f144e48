package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server responds only once the expected number of requests is in flight. */
class IncrementPrefetchTest {
  private static final long LARGE_HEAP = 64L << 30;

  @TempDir
  Path directory;
  private final AtomicInteger requests = new AtomicInteger();
  private final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
  private HttpServer server;
  private Increments increments;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.start();
    Path keys = Files.writeString(directory.resolve("keys"), "key\nsecret\n");
    increments = new Increments(new BucketTarget(new BackupSettings(
        "http://127.0.0.1:" + server.getAddress().getPort() + "/bucket", Duration.ofDays(1), 1, "us-east-1",
        keys.toString())), "0a", "0b");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({"128, 5", "1024, 16", "65536, 32"})
  void heapLimitsRequestsAhead(long heapMib, int expected) throws Exception {
    respondInGroupsOf(expected);

    increments.prefetch(names(100), heapMib << 20, (_, object) -> object, (_, _) -> false);

    assertThat(requests).hasValue(expected);
  }

  @Test
  void objectsAreDecodedElsewhereAndArriveInOrder() throws Exception {
    respondInGroupsOf(32);
    Thread caller = Thread.currentThread();
    List<String> received = new ArrayList<>();

    increments.prefetch(names(64), LARGE_HEAP, (_, object) -> {
      assertThat(Thread.currentThread()).isNotSameAs(caller);
      return new String(object, UTF_8);
    }, (_, path) -> received.add(path));

    assertThat(received).isEqualTo(names(64).stream().map(name -> "/bucket/" + name.file()).toList());
  }

  @Test
  void idleConnectionsAreReused() throws Exception {
    respondInGroupsOf(32);

    for (int i = 0; i < 2; i++) {
      increments.prefetch(names(32), LARGE_HEAP, (_, object) -> object, (_, _) -> true);
    }

    assertThat(connections).hasSize(32);
  }

  private List<IncrementName> names(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> IncrementName.parse(increments.nameOf(i, i, Instant.EPOCH)).orElseThrow()).toList();
  }

  private void respondInGroupsOf(int size) {
    CyclicBarrier group = new CyclicBarrier(size);
    server.createContext("/", exchange -> {
      requests.incrementAndGet();
      connections.add(exchange.getRemoteAddress());
      try (exchange) {
        group.await(1, TimeUnit.MINUTES);
        byte[] body = exchange.getRequestURI().getPath().getBytes(UTF_8);
        // The client's default of five seconds could pass on a busy machine.
        exchange.getResponseHeaders().set("Connection", "keep-alive");
        exchange.getResponseHeaders().set("Keep-Alive", "timeout=600, max=100");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
        throw new IOException(e);
      }
    });
  }
}
