package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Replays every recorded exchange byte for byte, with a new TLS connection per exchange and a new node per file. */
@Tag("faults")
class RecordedHttpExchangesIT {

  private static final int MIN_EXCHANGES = 250;
  private static final String ROLES = "spiffe://spike.ist/spike/";
  private static final Map<String, String> CALLERS = Map.of("superuser", TestCluster.SUPERUSER, "outsider",
      TestCluster.OUTSIDER, "app", "spiffe://spike.ist/workload/app", "lite", ROLES + "workload/role/lite",
      "bootstrap", ROLES + "bootstrap", "nexus", ROLES + "nexus/1", "recover", ROLES + "pilot/role/recover", "restore",
      ROLES + "pilot/role/restore");
  private static final String OCTETS = "application/octet-stream";
  private static final Map<String, String> TYPES = Map.of("", "application/json", "text", "text/plain; charset=utf-8",
      "octets", OCTETS);
  private static final Pattern KEEPER = Pattern.compile("keeper-([1-3]):(.*)");

  @TempDir
  private Path directory = Path.of("");

  /** Values captured from responses, which later exchanges refer to by name. */
  private final Map<String, String> captures = new HashMap<>();

  @TestFactory
  Stream<DynamicTest> httpResponsesMatchRecordedBytes() throws Exception {
    return replay(TestCluster.ready(directory, 1), "exchanges.txt");
  }

  @TestFactory
  Stream<DynamicTest> encryptionOnlyModeResponsesMatchRecordedBytes() throws Exception {
    TestCluster cluster = TestCluster.uninitialized(directory, 1, TestCluster.LITE);
    cluster.leader();
    return replay(cluster, "exchanges-lite.txt");
  }

  private Stream<DynamicTest> replay(TestCluster cluster, String file) {
    return WireExchange.of(file).stream().map(exchange -> dynamicTest(exchange.name(), () -> run(cluster, exchange)))
        .onClose(cluster::close);
  }

  private void run(TestCluster cluster, WireExchange exchange) throws IOException {
    if (exchange.status() == 0) {
      // The client may still be writing when the server rejects its certificate and closes the connection.
      assertThatThrownBy(() -> send(cluster, exchange)).isInstanceOfAny(SSLHandshakeException.class,
          SocketException.class);
      return;
    }
    Response response = send(cluster, exchange);
    boolean head = exchange.method().equals("HEAD");
    if (head) {
      assertThat(response.body()).isEmpty();
    } else {
      exchange.assertResponse(response.body(), captures);
    }
    assertThat(response.status()).isEqualTo(exchange.status());
    assertThat(response.header("Content-Type")).isEqualTo(TYPES.get(exchange.type()));
    assertThat(response.header("Content-Length"))
        .isEqualTo(Integer.toString(head ? exchange.expectedBody().length() : response.bytes().length));
    if (exchange.type().isEmpty()) {
      assertThat(response.header("Cache-Control")).isEqualTo("no-store, no-cache, must-revalidate, private");
      assertThat(response.header("Pragma")).isEqualTo("no-cache");
      assertThat(response.header("Expires")).isEqualTo("0");
    }
    if (exchange.target().equals("/v1/bootstrap/verify") && exchange.status() == 200) {
      // This route answers once the node is unsealed, which can be before it serves data. The replay does not retry.
      cluster.awaitServing();
    }
  }

  private Response send(TestCluster cluster, WireExchange exchange) throws IOException {
    String caller = Objects.requireNonNull(CALLERS.get(exchange.caller()), exchange.caller());
    Matcher keeper = KEEPER.matcher(exchange.target());
    RawHttps client = keeper.matches()
        ? cluster.keeperClient(Integer.parseInt(keeper.group(1)) - 1, caller)
        : cluster.client(0, caller);
    String target = keeper.matches() ? keeper.group(2) : exchange.target();
    byte[] body = exchange.requestBody(captures);
    List<String> bodyOptions = exchange.bodyOptions();
    if (bodyOptions.contains("broken")) {
      return client.broken(target, bodyOptions.contains("octets") ? OCTETS : "application/json", body);
    }
    if (bodyOptions.contains("octets")) {
      return client.octets(target, body);
    }
    return body.length == 0 && !exchange.method().equals("POST")
        ? client.empty(exchange.method(), target)
        : client.text(exchange.method(), target, new String(body, UTF_8));
  }

  @Test
  void numberOfRecordedRequestsDoesNotShrink() {
    int all = WireExchange.of("exchanges.txt").size() + WireExchange.of("exchanges-lite.txt").size();
    System.out.println(all + " wire exchanges as recorded");
    assertThat(all).isGreaterThanOrEqualTo(MIN_EXCHANGES);
  }
}
