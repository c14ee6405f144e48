package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Headers;
import io.spike.client.ClientSettings;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.http.MtlsRequest;
import io.spike.identity.http.MtlsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedConnectionsTest {

  private static final SpiffeId SERVER = SpiffeId.parse("spiffe://spike.ist/server");
  private static final SpiffeId CLIENT = SpiffeId.parse("spiffe://spike.ist/client");
  private static final int CALLERS = 64;
  private static final int LARGE = 300_000;

  private final DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
  private final SvidSource client = authority.svidSource(CLIENT);
  private final Set<Connection> seen = ConcurrentHashMap.newKeySet();
  private SvidSource serverIdentity;
  private MtlsServer server;
  private URI address;

  @BeforeEach
  void start() throws IOException {
    serverIdentity = authority.svidSource(SERVER);
    startServer();
  }

  @AfterEach
  void stop() {
    server.close();
    serverIdentity.close();
    client.close();
  }

  @Test
  void callersShareConnectionsAndGetOwnResponses() throws Exception {
    for (int each : List.of(1, 3)) {
      seen.clear();
      try (SharedConnections connections = connections(each)) {
        callAll(connections, () -> false);
      }
      assertThat(seen).hasSize(each);
    }
  }

  @Test
  void svidRotationReconnectsWithoutFailedRequests() throws Exception {
    AtomicBoolean rotated = new AtomicBoolean();
    try (SharedConnections connections = connections(1);
        ExecutorService rotation = Executors.newSingleThreadExecutor()) {
      rotation.execute(() -> {
        for (int i = 0; i < 5; i++) {
          int before = seen.size();
          authority.rotateSvids();
          while (seen.size() == before) {
            LockSupport.parkNanos(1_000_000);
          }
        }
        rotated.set(true);
      });
      callAll(connections, () -> !rotated.get());
    }
    assertThat(seen).hasSizeGreaterThanOrEqualTo(5);
  }

  @Test
  void largeBodyRoundTrips() throws Exception {
    String body = "x".repeat(LARGE);
    try (SharedConnections connections = connections(1)) {
      assertThat(connections.post("/", body.getBytes(StandardCharsets.US_ASCII))).asString().isEqualTo(body);
    }
  }

  @Test
  void errorIncludesServerStatusAndMessage() throws Exception {
    try (SharedConnections connections = connections(1)) {
      assertThatThrownBy(() -> connections.post("/refused", new byte[1]))
          .hasMessage("127.0.0.1:" + server.port() + " responded with status 503: not today");
    }
  }

  @Test
  void reconnectsToReplacementNode() throws Exception {
    try (SharedConnections connections = connections(1)) {
      connections.post("/", new byte[1]);
      server.close();
      startServer();
      try {
        connections.post("/", new byte[1]);
      } catch (IOException e) {
        // The request may have been sent before the client noticed the close.
        assertThat(e).hasMessageContaining("closed the connection without a response");
      }
      assertThat(connections.post("/", new byte[1])).hasSize(1);
    }
  }

  /** Makes each caller post its own text at least once, and checks the echo. */
  private static void callAll(JsonPoster poster, BooleanSupplier more) throws Exception {
    List<Future<?>> callers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CALLERS; i++) {
        String text = "caller " + i;
        callers.add(threads.submit(() -> {
          do {
            assertThat(poster.post("/", text.getBytes(StandardCharsets.US_ASCII))).asString().isEqualTo(text);
          } while (more.getAsBoolean());
          return null;
        }));
      }
    }
    for (Future<?> caller : callers) {
      caller.get();
    }
  }

  private SharedConnections connections(int each) throws BenchException {
    ClientSettings settings = ClientSettings.of(List.of(address.toString()), client, SERVER::equals);
    return new SharedConnections(settings, () -> List.of(address), each);
  }

  private void startServer() throws IOException {
    server = MtlsServer.start(MtlsServer.Settings.of("echo",
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), serverIdentity, _ -> true, 2 * LARGE), new Echo());
    address = URI.create("https://127.0.0.1:" + server.port());
  }

  /** Responds with the request body. */
  private final class Echo extends Handler.Abstract.NonBlocking {

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      seen.add(request.getConnectionMetaData().getConnection());
      MtlsRequest.body(request).whenComplete((body, failure) -> {
        if (failure != null) {
          callback.failed(failure);
          return;
        }
        if (request.getHttpURI().getPath().equals("/refused")) {
          response.setStatus(503);
          response.getHeaders().put(Headers.MESSAGE, "not today");
        }
        response.write(true, ByteBuffer.wrap(body), callback);
      });
      return true;
    }
  }
}
