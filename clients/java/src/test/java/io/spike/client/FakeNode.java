package io.spike.client;

import io.spike.api.Headers;
import io.spike.api.Reason;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSvidSource;
import io.spike.identity.http.MtlsRequest;
import io.spike.identity.http.MtlsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIServerName;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** A server with a Nexus identity that records requests and sends scripted responses. */
final class FakeNode implements AutoCloseable {

  static final SpiffeId NEXUS = SpiffeId.parse("spiffe://spike.ist/spike/nexus");

  private static final Duration GRACE = Duration.ofMillis(100);
  private static final int MAX_BODY = 1 << 20;

  /** A received request and its source port. */
  record RecordedRequest(String target, String requestId, String body, String asOf, String consistency, int port,
      String authorization) {}

  /**
   * A scripted response. Special statuses: 0 never responds, -1 closes the connection, -200 sends a successful response
   * that never ends, and -201 sends one slowly.
   */
  record Reply(int status, String body, Map<String, String> headers) {

    static Reply ok(String body) {
      return new Reply(200, body, Map.of());
    }

    static Reply error(int status, String code) {
      return new Reply(status, "{\"err\":\"" + code + "\"}", Map.of());
    }

    static Reply notReady(Reason reason) {
      return error(503, "state_not_ready").with(Headers.REASON, reason.wire());
    }

    static Reply silence() {
      return new Reply(0, "", Map.of());
    }

    static Reply endless(String prefix) {
      return new Reply(-200, prefix, Map.of());
    }

    /** Sends one character every 100 ms. */
    static Reply slow(String body) {
      return new Reply(-201, body, Map.of());
    }

    static Reply hangUp() {
      return new Reply(-1, "", Map.of());
    }

    Reply with(String header, String value) {
      Map<String, String> more = new java.util.HashMap<>(headers);
      more.put(header, value);
      return new Reply(status, body, more);
    }
  }

  final List<RecordedRequest> seen = new CopyOnWriteArrayList<>();
  /** The names that clients requested in their handshakes. */
  final Set<SNIServerName> serverNames = ConcurrentHashMap.newKeySet();
  private final DevSvidSource source;
  private final MtlsServer server;
  private volatile Function<RecordedRequest, Reply> script;

  private FakeNode(DevAuthority authority, SpiffeId id, Duration connectionAge, boolean acceptsTokens,
      Function<RecordedRequest, Reply> script)
      throws IOException {
    this.script = script;
    this.source = authority.svidSource(id);
    MtlsServer.Settings settings = MtlsServer.Settings.of("fake", new InetSocketAddress("127.0.0.1", 0), source,
        peer -> true, MAX_BODY).withGracePeriod(GRACE).withMaxConnectionAge(connectionAge);
    this.server = MtlsServer.start(acceptsTokens ? settings.withStrangers() : settings, new ScriptedHandler());
  }

  static FakeNode start(DevAuthority authority, Function<RecordedRequest, Reply> script) throws IOException {
    return new FakeNode(authority, NEXUS, Duration.ofMinutes(30), false, script);
  }

  static FakeNode start(DevAuthority authority, SpiffeId id, Function<RecordedRequest, Reply> script)
      throws IOException {
    return new FakeNode(authority, id, Duration.ofMinutes(30), false, script);
  }

  static FakeNode tokenListener(DevAuthority authority, SpiffeId id, Function<RecordedRequest, Reply> script)
      throws IOException {
    return new FakeNode(authority, id, Duration.ofMinutes(30), true, script);
  }

  static FakeNode shortLived(DevAuthority authority, Duration connectionAge, Function<RecordedRequest, Reply> script)
      throws IOException {
    return new FakeNode(authority, NEXUS, connectionAge, false, script);
  }

  void script(Function<RecordedRequest, Reply> next) {
    script = next;
  }

  URI address() {
    return URI.create("https://127.0.0.1:" + server.port());
  }

  List<String> requestIds() {
    return seen.stream().map(RecordedRequest::requestId).toList();
  }

  @Override
  public void close() {
    server.close();
    source.close();
  }

  private final class ScriptedHandler extends Handler.Abstract {

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
      String id = request.getHeaders().get(Headers.REQUEST_ID);
      RecordedRequest call = new RecordedRequest(request.getHttpURI().getPathQuery(), id == null ? "" : id,
          new String(MtlsRequest.readBody(request), StandardCharsets.UTF_8),
          String.valueOf(request.getHeaders().get(Headers.AS_OF)),
          String.valueOf(request.getHeaders().get(Headers.CONSISTENCY)), Request.getRemotePort(request),
          String.valueOf(request.getHeaders().get("Authorization")));
      seen.add(call);
      var tls = (EndPoint.SslSessionData) request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE);
      serverNames.addAll(((ExtendedSSLSession) tls.sslSession()).getRequestedServerNames());
      Reply reply = script.apply(call);
      switch (reply.status) {
        case 0 -> {
          // Jetty keeps the exchange open until the client gives up.
          return true;
        }
        case -1 -> request.getConnectionMetaData().getConnection().getEndPoint().close();
        case -200 -> response.write(false, ByteBuffer.wrap(reply.body.getBytes(StandardCharsets.UTF_8)), Callback.NOOP);
        case -201 -> {
          for (byte character : reply.body.getBytes(StandardCharsets.UTF_8)) {
            Content.Sink.write(response, false, ByteBuffer.wrap(new byte[]{character}));
            Thread.sleep(100);
          }
          callback.succeeded();
        }
        default -> {
          response.setStatus(reply.status);
          reply.headers.forEach((name, value) -> response.getHeaders().put(name, value));
          response.write(true, ByteBuffer.wrap(reply.body.getBytes(StandardCharsets.UTF_8)), callback);
        }
      }
      return true;
    }
  }
}
