package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Paging, retries, redirects and the token, against a server behind the path {@code /proxy}. */
class VaultApiTest {

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final HttpClient client = HttpClient.newHttpClient();
  private volatile HttpHandler vault = exchange -> respond(exchange, 404, "{}");
  private Instant now = Instant.EPOCH;
  private HttpServer server;
  private VaultTransport transport;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/proxy/v1/", exchange -> {
      requests.add(exchange.getRequestURI().toString().substring("/proxy/v1/".length()));
      vault.handle(exchange);
    });
    server.start();
    transport = new VaultTransport(client, URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/proxy/"),
        Map.of("X-Vault-Token", "t"), Duration.ZERO);
  }

  @AfterEach
  void stop() {
    client.shutdownNow();
    server.stop(0);
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    exchange.sendResponseHeaders(status, body.length());
    exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }

  @Test
  void listFollowsOpenBaoPagination() throws Exception {
    vault = exchange -> {
      String after = exchange.getRequestURI().getQuery().replaceFirst("list=true(&after=)?", "");
      String keys = Stream.of("a", "b&c/", "d", "e", "f").filter(name -> name.compareTo(after) > 0).limit(2)
          .map(name -> "'" + name + "'").collect(Collectors.joining(","));
      respond(exchange, keys.isEmpty() ? 404 : 200, "{'data':{'keys':[" + keys + "]}}");
    };
    assertThat(new VaultApi(transport).list("kv/")).containsExactly("a", "b&c/", "d", "e", "f");
  }

  @Test
  void temporaryFailuresAndBrokenConnectionsAreRetried() throws Exception {
    List<Integer> statuses = List.of(200, 429, 412, 0, 0, 503, 429, 200);
    vault = exchange -> {
      int status = statuses.get(requests.size() - 1);
      if (status == 0) {
        exchange.close();
      } else {
        respond(exchange, status, "{'data':{}}");
      }
    };
    VaultApi api = new VaultApi(transport);
    api.read("first");
    assertThat(api.read("second")).isPresent();
    assertThat(requests).hasSameSizeAs(statuses);
  }

  @Test
  void retriesAreBounded() {
    vault = exchange -> respond(exchange, 429, "{'errors':['rate limit']}");
    assertThatThrownBy(() -> new VaultApi(transport).read("a")).hasMessage("responded with status 429: rate limit");
  }

  @Test
  void redirectsKeepTokenAndRejectLoopsAndOtherProtocols() throws Exception {
    vault = exchange -> {
      exchange.getResponseHeaders().set("Location",
          Map.of("standby", "active", "ftp", "ftp://127.0.0.1/").getOrDefault(requests.getLast(), "loop"));
      respond(exchange, requests.getLast().equals("active") ? 200 : 307,
          "{'data':'" + exchange.getRequestHeaders().getFirst("X-Vault-Token") + "'}");
    };
    VaultApi api = new VaultApi(transport);
    assertThat(api.read("standby").orElseThrow().text()).isEqualTo("t");
    assertThatThrownBy(() -> api.read("loop")).hasMessageContaining("redirects in a loop");
    assertThatThrownBy(() -> api.read("ftp")).hasMessageContaining("not https");
  }

  @Test
  void tokenIsRenewedAtHalfTtl() throws Exception {
    vault = exchange -> respond(exchange, 200,
        "{'data':{'renewable':true,'ttl':60},'auth':{'renewable':true,'lease_duration':600}}");
    VaultApi api = new VaultApi(transport, new VaultToken(transport, () -> now));
    for (int second : List.of(0, 29, 30, 329, 330)) {
      now = Instant.ofEpochSecond(second);
      api.read("at-" + second);
    }
    assertThat(requests).containsExactly("auth/token/lookup-self", "at-0", "at-29", "auth/token/renew-self", "at-30",
        "at-329", "auth/token/renew-self", "at-330");
  }

  @Test
  void expiredTokenIsDistinguishedFromDeniedSecret() throws Exception {
    vault = exchange -> respond(exchange, requests.getLast().equals("allowed") ? 200 : 403, "{'data':{}}");
    VaultApi api = new VaultApi(transport, new VaultToken(transport, () -> now));
    api.read("allowed");
    assertThatThrownBy(() -> api.read("denied")).isInstanceOf(VaultApi.StatusException.class);
    vault = exchange -> respond(exchange, 403, "{}");
    assertThatThrownBy(() -> api.read("other")).isNotInstanceOf(VaultApi.StatusException.class)
        .hasMessageContaining("VAULT_TOKEN has expired");
  }
}
