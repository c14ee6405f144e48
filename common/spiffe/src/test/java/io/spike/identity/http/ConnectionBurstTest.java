package io.spike.identity.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.Tls;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSvidSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients connect while the server's handshakes are held up, as they are when it lacks CPU. */
@Tag("slow")
@Timeout(120)
class ConnectionBurstTest {

  private static final int CPUS = Runtime.getRuntime().availableProcessors();
  private static final int CLIENTS = 200 + CPUS;
  private static final int HANDSHAKE_RECORD = 22;

  private final DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofMinutes(10));
  private final DevSvidSource nexus = authority.svidSource(TestNet.NEXUS);
  private final DevSvidSource pilot = authority.svidSource(TestNet.PILOT);
  private final SSLContext clientContext = Tls.client(pilot, TestNet.NEXUS::equals);
  private final Semaphore accepted = new Semaphore(0);
  private final AtomicInteger computed = new AtomicInteger();
  private final List<Socket> sockets = new ArrayList<>();
  private volatile CompletableFuture<Boolean> proceed = CompletableFuture.completedFuture(true);
  private MtlsServer server;

  @BeforeEach
  void start() throws IOException {
    listen(TestNet.settings(nexus));
  }

  private void listen(MtlsServer.Settings settings) throws IOException {
    SSLContext context = Tls.server(nexus, _ -> true, null);
    server = MtlsServer.start(settings, null, (_, _, parameters) -> () -> {
      SSLEngine engine = context.createSSLEngine();
      engine.setUseClientMode(false);
      engine.setSSLParameters(parameters);
      engine.setHandshakeApplicationProtocolSelector((_, _) -> {
        computed.incrementAndGet();
        proceed.join();
        return "http/1.1";
      });
      accepted.release();
      return engine;
    }, new PeerEcho());
  }

  @AfterEach
  void stop() throws IOException {
    proceed.complete(true);
    closeSockets();
    server.close();
    nexus.close();
    pilot.close();
  }

  @Test
  void excessWaitsInListenQueueAndIsServed() throws Exception {
    try (RawClient connected = new RawClient(clientContext, server.port())) {
      connected.get();
      assertThat(connectWhileHeldUp()).as("accepted connections").isLessThan(CLIENTS);
      assertThat(connected.get()).contains("200 OK");
    }
    proceed.complete(true);
    for (Socket socket : sockets) {
      assertThat(socket.getInputStream().read()).isEqualTo(HANDSHAKE_RECORD);
    }
    // All of them now stall in the middle of their handshakes.
    assertNewClientIsServed();
  }

  @Test
  void clientsThatGaveUpCostNoHandshake() throws Exception {
    connectWhileHeldUp();
    closeSockets();
    proceed.complete(true);
    assertNewClientIsServed();
    assertThat(computed.get()).as("those that were held up, and the new client").isLessThanOrEqualTo(CPUS + 1);
  }

  @Test
  void idleTimeoutEndsSilentClientsButNotWaitingOnes() throws Exception {
    server.close();
    Duration minute = Duration.ofMinutes(1);
    listen(new MtlsServer.Settings("test", TestNet.anyPort(), nexus, _ -> true, 1, minute, Duration.ofSeconds(2), 16,
        16, Duration.ZERO, false));
    proceed = new CompletableFuture<>();
    byte[] hello = clientHello();
    // The last of them finds every worker busy.
    for (int i = 0; i <= CPUS; i++) {
      sockets.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
      sockets.getLast().getOutputStream().write(hello);
      int running = Math.min(i + 1, CPUS);
      Awaitility.await().atMost(minute).until(() -> computed.get() == running);
    }
    try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      silent.getInputStream().readAllBytes();
    }
    proceed.complete(true);
    assertThat(sockets.getLast().getInputStream().read()).isEqualTo(HANDSHAKE_RECORD);
  }

  /** Returns how many connections the server accepted before it first left one waiting. */
  private int connectWhileHeldUp() throws Exception {
    proceed = new CompletableFuture<>();
    accepted.drainPermits();
    byte[] hello = clientHello();
    int count = 0;
    for (int i = 0; i < CLIENTS; i++) {
      sockets.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
      sockets.getLast().getOutputStream().write(hello);
      if (count == i && accepted.tryAcquire(1, TimeUnit.SECONDS)) {
        count++;
      }
    }
    return count;
  }

  private byte[] clientHello() throws IOException {
    SSLEngine engine = Tls.client(pilot, TestNet.NEXUS::equals).createSSLEngine();
    engine.setUseClientMode(true);
    var parameters = Tls.parameters();
    parameters.setApplicationProtocols(new String[]{"http/1.1"});
    engine.setSSLParameters(parameters);
    ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    byte[] hello = new byte[engine.wrap(ByteBuffer.allocate(0), record).bytesProduced()];
    record.flip().get(hello);
    return hello;
  }

  private void assertNewClientIsServed() throws IOException {
    try (RawClient client = new RawClient(clientContext, server.port())) {
      assertThat(client.get()).contains("200 OK");
    }
  }

  private void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
