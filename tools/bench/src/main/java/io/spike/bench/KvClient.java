package io.spike.bench;

import io.spike.bench.http.KeyExchange;
import io.spike.bench.http.TokenConnection;
import io.spike.bench.http.TokenConnection.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** A Vault API client that spreads requests evenly over loopback ports, like a load balancer. Thread-safe. */
final class KvClient implements KvCluster.Client {

  /** Of the role that {@link #createKeyAndRole} creates. */
  static final String SECRET_ID = UUID.randomUUID().toString();
  private static final String LOGIN_BODY = "{\"role_id\":\"bench\",\"secret_id\":\"" + SECRET_ID + "\"}";

  /** Polled secrets are apart from the others, so that no workload changes them. */
  private static final int POLLED_KEYS = 200;
  private static final int READS_AFTER_LOGIN = 5;

  private final SSLContext tls;
  private final List<Integer> ports;
  private final String token;
  private final String value;
  private final String body;
  private final String encryptBody;
  private final List<Queue<TokenConnection>> idleConnections;
  private final List<Queue<TokenConnection>> firstReaders;
  private final Map<String, String> polled = new ConcurrentHashMap<>();
  private final AtomicInteger requestCount = new AtomicInteger();

  /** @param valueBytes size of each secret's single field */
  KvClient(SSLContext tls, List<Integer> ports, String token, int valueBytes) {
    this.tls = tls;
    // No session is resumed, so keeping them would only burden the garbage collector.
    tls.getClientSessionContext().setSessionCacheSize(1);
    this.ports = List.copyOf(ports);
    this.token = token;
    this.value = "x".repeat(valueBytes);
    this.body = "{\"data\":{\"v\":\"" + value + "\"}}";
    this.encryptBody = "{\"plaintext\":\"" + Base64.getEncoder().encodeToString(new byte[valueBytes]) + "\"}";
    this.idleConnections = ports.stream().<Queue<TokenConnection>>map(_ -> new ConcurrentLinkedQueue<>()).toList();
    this.firstReaders = ports.stream().<Queue<TokenConnection>>map(_ -> new ConcurrentLinkedQueue<>()).toList();
  }

  KvClient onlyTo(int node) {
    return new KvClient(tls, List.of(ports.get(node)), token, value.length());
  }

  /** Creates the transit key and the AppRole that the workloads use. Call it once per cluster. */
  void createKeyAndRole() throws IOException {
    call("POST", "/v1/sys/mounts/transit", "{\"type\":\"transit\"}");
    call("POST", "/v1/transit/keys/bench", "{}");
    call("POST", "/v1/sys/auth/approle", "{\"type\":\"approle\"}");
    call("POST", "/v1/auth/approle/role/bench", "{\"role_id\":\"bench\"}");
    call("POST", "/v1/auth/approle/role/bench/custom-secret-id", "{\"secret_id\":\"" + SECRET_ID + "\"}");
    disconnect();
  }

  @Override
  public void send(KvWorkload workload, int key) throws IOException {
    switch (workload) {
      case PUT, SINGLE_PUT, PUT_BESIDE_CONNECTS -> call("PUT", path(key), body);
      // Vault's reads are always local. SPIKE records each read from a new address as a first read.
      case GET, SINGLE_GET, LOCAL_GET -> requireExpectedValue(call(firstReaders, "GET", path(key), ""));
      case POLL -> poll(path(key % POLLED_KEYS) + "-polled");
      case BURST -> logInAndRead(key);
      case ENCRYPT -> requireField("ciphertext", call("POST", "/v1/transit/encrypt/bench", encryptBody));
      case LOGIN -> requireField("client_token", call("POST", "/v1/auth/approle/login", LOGIN_BODY));
      case CONNECT -> getOverNewConnection(KeyExchange.X25519, "GET", path(key), "");
      case CONNECT_P256 -> getOverNewConnection(KeyExchange.P256, "GET", path(key), "");
      case MTLS_CONNECT, MTLS_CONNECT_P256 -> throw new UnsupportedOperationException("Vault's API needs a token");
    }
  }

  private void poll(String path) throws IOException {
    polled.computeIfAbsent(path, this::create);
    requireExpectedValue(call("GET", path, ""));
  }

  private String create(String path) {
    try {
      return call("PUT", path, body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads with the benchmark's token, because the two products grant access to a role in different ways. */
  private void logInAndRead(int key) throws IOException {
    try (TokenConnection connection = TokenConnection.openFromNewAddress(tls, ports.get(nextNode()), token)) {
      requireField("client_token", requireSuccess(connection.send("POST", "/v1/auth/approle/login", LOGIN_BODY)));
      for (int i = 1; i <= READS_AFTER_LOGIN; i++) {
        requireExpectedValue(requireSuccess(connection.send("GET", path(key / i), "")));
      }
    }
  }

  /** Performs a full TLS handshake; throws unless the response holds the value. */
  void getOverNewConnection(KeyExchange keyExchange, String method, String path, String json) throws IOException {
    try (TokenConnection connection = TokenConnection.open(tls, keyExchange, ports.get(nextNode()), token)) {
      requireExpectedValue(requireSuccess(connection.send(method, path, json)));
    }
  }

  /** Sends a request over a pooled connection and returns the response body; throws unless the status is 2xx. */
  String call(String method, String path, String json, String... headers) throws IOException {
    return call(idleConnections, method, path, json, headers);
  }

  @SuppressWarnings("ReferenceEquality")
  private String call(List<Queue<TokenConnection>> pool, String method, String path, String json, String... headers)
      throws IOException {
    int node = nextNode();
    TokenConnection connection = pool.get(node).poll();
    if (connection == null) {
      connection = pool == firstReaders
          ? TokenConnection.openFromNewAddress(tls, ports.get(node), token)
          : TokenConnection.open(tls, KeyExchange.X25519, ports.get(node), token);
    }
    boolean keep = false;
    try {
      Response response = connection.send(method, path, json, headers);
      keep = connection.isReusable();
      return requireSuccess(response);
    } finally {
      if (keep) {
        pool.get(node).add(connection);
      } else {
        connection.close();
      }
    }
  }

  private int nextNode() {
    return Math.floorMod(requestCount.getAndIncrement(), ports.size());
  }

  private static String path(int key) {
    return "/v1/secret/data/bench/" + key;
  }

  private static String requireSuccess(Response response) throws IOException {
    if (response.status() / 100 != 2) {
      throw new IOException("the server responded with status " + response.status());
    }
    return response.body();
  }

  private static void requireField(String name, String response) throws IOException {
    if (!response.contains("\"" + name + "\":\"")) {
      throw new IOException("the response has no " + name);
    }
  }

  void requireExpectedValue(String response) throws IOException {
    if (!response.contains(value)) {
      throw new IOException("the server returned a different value than was written");
    }
  }

  @Override
  public void disconnect() {
    for (Queue<TokenConnection> connections : Stream.concat(idleConnections.stream(), firstReaders.stream()).toList()) {
      for (TokenConnection connection; (connection = connections.poll()) != null;) {
        connection.close();
      }
    }
  }
}
