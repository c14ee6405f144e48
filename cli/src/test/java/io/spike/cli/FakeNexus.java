package io.spike.cli;

import io.spike.api.Routes;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.SecretCodecs;
import io.spike.api.wire.ValuesJson;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.http.MtlsRequest;
import io.spike.identity.http.MtlsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A server with a Nexus identity that returns stubbed responses and records its requests.
 *
 * <p>Register it with {@code @RegisterExtension}. In a static field, one server serves the class and is reset before
 * each test. In an instance field, each test gets its own server, which it may stop.
 */
final class FakeNexus
    implements
      AutoCloseable,
      BeforeAllCallback,
      BeforeEachCallback,
      AfterEachCallback,
      AfterAllCallback {

  static final DevAuthority AUTHORITY = DevAuthority.create("spike.ist", Duration.ofHours(1));
  static final SpiffeId NEXUS = SpiffeId.parse("spiffe://spike.ist/spike/nexus");

  private static final int MAX_BODY = 1 << 24;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Stub(int status, byte[] body, Map<String, String> headers) {}

  final List<String> requests = new CopyOnWriteArrayList<>();
  final List<String> requestIds = new CopyOnWriteArrayList<>();
  final List<String> authorizations = new CopyOnWriteArrayList<>();
  final List<String> contentTypes = new CopyOnWriteArrayList<>();
  final List<String> readModes = new CopyOnWriteArrayList<>();
  private final Map<String, Stub> stubs = new ConcurrentHashMap<>();
  /** Encoded values by path, used after {@link #storeSecrets}. */
  private final Map<String, byte[]> secrets = new ConcurrentHashMap<>();
  private volatile boolean storesSecrets;
  private volatile Consumer<String> requestListener = _ -> {};
  private final boolean acceptsTokens;
  private boolean sharedByClass;
  private @Nullable SvidSource identity;
  private @Nullable MtlsServer server;
  private volatile int port;

  FakeNexus() {
    this(false);
  }

  private FakeNexus(boolean acceptsTokens) {
    this.acceptsTokens = acceptsTokens;
  }

  /** A server that also accepts clients without a certificate, as a token listener does. */
  static FakeNexus acceptingTokens() {
    return new FakeNexus(true);
  }

  /** Starts an additional server inside a test, which closes it. */
  static FakeNexus started() throws IOException {
    FakeNexus nexus = new FakeNexus();
    nexus.start();
    return nexus;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    sharedByClass = true;
    start();
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    if (sharedByClass) {
      reset();
    } else {
      start();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (!sharedByClass)
      close();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  private void start() throws IOException {
    identity = AUTHORITY.svidSource(NEXUS);
    MtlsServer.Settings settings = MtlsServer.Settings
        .of("fake", new InetSocketAddress("127.0.0.1", 0), identity, _ -> true, MAX_BODY)
        .withGracePeriod(Duration.ofMillis(100));
    server = MtlsServer.start(acceptsTokens ? settings.withStrangers() : settings, new StubHandler());
    port = server.port();
  }

  /**
   * Stubs the response to {@code target}: a path and query, optionally followed by a space and the request body. In both
   * bodies, {@code '} stands for a double quote.
   */
  FakeNexus respond(String target, int status, String body, String... headers) {
    StubContract.check(target, status, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    return respondUnchecked(target, status, body, headers);
  }

  /** The same for a response that a node of this version never sends. */
  FakeNexus respondUnchecked(String target, int status, String body, String... headers) {
    Map<String, String> map = new HashMap<>();
    for (int i = 0; i < headers.length; i += 2) {
      map.put(headers[i], headers[i + 1]);
    }
    stubs.put(target, new Stub(status, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), map));
    return this;
  }

  FakeNexus respond(String target, byte[] body) {
    stubs.put(target, new Stub(200, body, Map.of()));
    return this;
  }

  /** Serves secret writes and reads from memory, in place of all stubs and without recording them. */
  FakeNexus storeSecrets() {
    storesSecrets = true;
    return this;
  }

  private byte[] serveFromMemory(String target, byte[] body) throws BadMessageException {
    if (target.equals(Routes.SECRETS_WRITE)) {
      try (WriteSecretRequest request = Codecs.of(WriteSecretRequest.class).decode(body)) {
        secrets.put(request.path(), ValuesJson.encode(request.values()));
      }
      return Codecs.of(WriteSecretAnswer.class).encode(new WriteSecretAnswer(1, List.of(), List.of(), List.of(), null));
    }
    String path = SecretCodecs.GET_REQUEST.decode(body).path();
    return SecretCodecs.encodeGetAnswer(Objects.requireNonNull(secrets.get(path)));
  }

  /** Calls {@code listener} with each request, before the response is chosen. */
  void onRequest(Consumer<String> listener) {
    requestListener = listener;
  }

  private void reset() {
    storesSecrets = false;
    secrets.clear();
    requestListener = _ -> {};
    stubs.clear();
    requests.clear();
    requestIds.clear();
    authorizations.clear();
    contentTypes.clear();
    readModes.clear();
  }

  URI address() {
    return URI.create("https://127.0.0.1:" + port);
  }

  /** A new shell whose commands connect to this server. It can be created before the server starts. */
  Shell shell() {
    return Shell.connectedTo(this::address);
  }

  @Override
  public void close() {
    if (server != null)
      server.close();
    if (identity != null)
      identity.close();
  }

  private final class StubHandler extends Handler.Abstract {

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
      String target = request.getHttpURI().getPathQuery();
      byte[] bytes = MtlsRequest.readBody(request);
      // The client then sends the requests one by one, which the stubs match.
      if (target.equals(Routes.SECRETS_BATCH)) {
        response.setStatus(413);
        response.write(true, ByteBuffer.allocate(0), callback);
        return true;
      }
      if (storesSecrets) {
        response.write(true, ByteBuffer.wrap(serveFromMemory(target, bytes)), callback);
        return true;
      }
      String body = new String(bytes, StandardCharsets.UTF_8);
      requests.add(body.isEmpty() ? target : target + " " + body.replace('"', '\''));
      requestListener.accept(requests.getLast());
      requestIds.add(String.valueOf(request.getHeaders().get("X-Spike-Request-Id")));
      authorizations.add(String.valueOf(request.getHeaders().get("Authorization")));
      contentTypes.add(String.valueOf(request.getHeaders().get("Content-Type")));
      readModes.add(request.getHeaders().get("X-Spike-As-Of") + " " + request.getHeaders().get("X-Spike-Consistency"));
      Stub stub = stubs.containsKey(requests.getLast())
          ? stubs.get(requests.getLast())
          : stubs.getOrDefault(target,
              new Stub(400, "{\"err\":\"api_bad_request\"}".getBytes(StandardCharsets.UTF_8), Map.of()));
      response.setStatus(stub.status);
      stub.headers.forEach((name, value) -> response.getHeaders().put(name, value));
      response.write(true, ByteBuffer.wrap(stub.body), callback);
      return true;
    }
  }
}
