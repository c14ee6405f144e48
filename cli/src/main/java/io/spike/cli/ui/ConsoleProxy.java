package io.spike.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.spike.client.SpikeClient;
import io.spike.console.ConsoleSite;
import io.spike.console.ConsoleSite.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Serves the web console on loopback, and forwards its API requests with one client's identity.
 *
 * <p>Other users of the machine can reach the port and see the browser's command line. The link's token therefore works
 * once, in exchange for a session token. That is not a cookie, because browsers send cookies to every port of a host.
 */
public final class ConsoleProxy implements AutoCloseable {

  private static final String HOST = "127.0.0.1";
  private static final String SESSION_PATH = ConsoleSite.PATH + "session";

  private final HttpServer server;
  private final ConsoleSite site;
  private final ApiForwarder api;
  private final String linkToken = randomToken();
  private final String sessionToken = randomToken();
  private final AtomicBoolean linkUsed = new AtomicBoolean();

  private ConsoleProxy(HttpServer server, SpikeClient client) {
    this.server = server;
    this.site = ConsoleSite.withLinkLogin(URI.create("http://" + HOST + ":" + server.getAddress().getPort()));
    this.api = new ApiForwarder(client);
  }

  /** Listens on {@code port}, or any free port for 0. Closing the proxy does not close the client. */
  public static ConsoleProxy start(int port, SpikeClient client) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), port), 0);
    ConsoleProxy proxy = new ConsoleProxy(server, client);
    server.createContext("/", proxy::handle);
    server.setExecutor(Thread::startVirtualThread);
    server.start();
    return proxy;
  }

  /** The one-time link. Its token is in the fragment, which browsers do not send. */
  public String link() {
    return site.url() + "#/?token=" + linkToken;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = respond(exchange);
      try {
        response.headers().forEach(exchange.getResponseHeaders()::set);
        boolean empty = response.body().length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(response.status(), empty ? -1 : response.body().length);
        if (!empty)
          exchange.getResponseBody().write(response.body());
      } finally {
        Arrays.fill(response.body(), (byte) 0);
      }
    }
  }

  private Response respond(HttpExchange exchange) throws IOException {
    Response rejection = site.checkHost(exchange.getRequestHeaders().getFirst("Host"));
    if (rejection == null)
      rejection = site.checkOrigin(exchange.getRequestHeaders().getFirst("Origin"));
    if (rejection != null)
      return rejection;
    String path = exchange.getRequestURI().getRawPath();
    if (path.equals(SESSION_PATH) && exchange.getRequestMethod().equals("POST")) {
      return hasBearerToken(exchange, linkToken) && linkUsed.compareAndSet(false, true)
          ? Response.of(200, "text/plain", sessionToken.getBytes(UTF_8))
          : invalidToken();
    }
    if (ConsoleSite.serves(path))
      return site.serve(exchange.getRequestMethod(), path);
    return hasBearerToken(exchange, sessionToken) ? api.forward(exchange) : invalidToken();
  }

  private static Response invalidToken() {
    return ApiForwarder.invalidToken("invalid token; run 'spike ui' for a new link");
  }

  private static boolean hasBearerToken(HttpExchange exchange, String token) {
    String header = exchange.getRequestHeaders().getFirst("Authorization");
    return header != null && MessageDigest.isEqual(("Bearer " + token).getBytes(UTF_8), header.getBytes(UTF_8));
  }

  private static String randomToken() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
