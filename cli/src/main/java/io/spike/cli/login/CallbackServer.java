package io.spike.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Receives the OpenID Connect provider's redirect on loopback during {@code spike login}. A request with another OAuth
 * {@code state} is rejected, and does not end the login.
 */
final class CallbackServer implements AutoCloseable {

  private static final String HOST = "127.0.0.1";
  static final String DEFAULT_PATH = "/callback";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final HttpServer server;
  private final String path;
  private final byte[] state;
  private final BlockingQueue<Redirect> redirects = new ArrayBlockingQueue<>(1);

  /** @param path where it arrived, which need not be the path that was requested */
  record Redirect(String path, Map<String, List<String>> parameters) {

    /** Empty if it is missing. A repeated one matches nothing, so an iss in the redirect URI cannot hide another. */
    String get(String name) {
      return String.join(" ", parameters.getOrDefault(name, List.of()));
    }

    /** Omits the code. */
    @Override
    public String toString() {
      return "Redirect[" + path + "]";
    }
  }

  private CallbackServer(HttpServer server, String path, String state) {
    this.server = server;
    this.path = path;
    this.state = state.getBytes(UTF_8);
  }

  static CallbackServer start(int port, String path, String state) throws CommandException {
    try {
      HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), port), 0);
      CallbackServer callback = new CallbackServer(server, path, state);
      server.createContext("/", callback::handle);
      server.setExecutor(Thread::startVirtualThread);
      server.start();
      return callback;
    } catch (IOException e) {
      throw CommandException.usage("cannot listen on " + HOST + ":" + port + " (" + e.getMessage()
          + "); stop the program that uses it, or use " + Login.CALLBACK_PORT + " or " + Login.DEVICE + ".");
    }
  }

  String uri() {
    return "http://" + HOST + ":" + server.getAddress().getPort() + path;
  }

  Redirect await() throws CommandException, InterruptedException {
    Redirect redirect = redirects.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    if (redirect == null)
      throw new CommandException(ExitCode.UNAVAILABLE, "The login was not completed within " + TIMEOUT.toMinutes()
          + " minutes; check that the identity provider allows the redirect URI " + uri() + ".");
    return redirect;
  }

  private void handle(HttpExchange exchange) throws IOException {
    URI target = exchange.getRequestURI();
    Redirect redirect = new Redirect(target.getRawPath(), URLUtils.parseParameters(target.getRawQuery()));
    boolean expected = MessageDigest.isEqual(state, redirect.get("state").getBytes(UTF_8));
    byte[] page = (expected
        ? "You can close this page. 'spike login' shows the result in your terminal.\n"
        : "This page does not belong to the running 'spike login'. Open the URL that it printed.\n").getBytes(UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(expected ? 200 : 400, page.length);
      exchange.getResponseBody().write(page);
    } finally {
      if (expected) {
        var _ = redirects.offer(redirect);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
