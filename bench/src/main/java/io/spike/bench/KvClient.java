package io.spike.bench;

import io.spike.bench.http.TokenConnection;
import io.spike.bench.http.TokenConnection.Response;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** A Vault KV v2 client that spreads requests evenly over loopback ports, like a load balancer. Thread-safe. */
final class KvClient implements KvCluster.Client {

  private final SSLContext tls;
  private final List<Integer> ports;
  private final String token;
  private final String value;
  private final String body;
  private final List<Queue<TokenConnection>> idleConnections;
  private final AtomicInteger requestCount = new AtomicInteger();

  /** @param valueBytes size of each secret's single field */
  KvClient(SSLContext tls, List<Integer> ports, String token, int valueBytes) {
    this.tls = tls;
    this.ports = List.copyOf(ports);
    this.token = token;
    this.value = "x".repeat(valueBytes);
    this.body = "{\"data\":{\"v\":\"" + value + "\"}}";
    this.idleConnections = ports.stream().<Queue<TokenConnection>>map(_ -> new ConcurrentLinkedQueue<>()).toList();
  }

  @Override
  public void put(int key) throws IOException {
    call("PUT", path(key), body);
  }

  @Override
  public void get(int key) throws IOException {
    requireExpectedValue(call("GET", path(key), ""));
  }

  @Override
  public void getOverNewConnection(int key) throws IOException {
    try (TokenConnection connection = TokenConnection.open(tls, ports.get(nextNode()), token)) {
      requireExpectedValue(requireSuccess(connection.send("GET", path(key), "")));
    }
  }

  /** Sends a request over a pooled connection and returns the response body; throws unless the status is 2xx. */
  String call(String method, String path, String json) throws IOException {
    int node = nextNode();
    TokenConnection pooled = idleConnections.get(node).poll();
    TokenConnection connection = pooled != null ? pooled : TokenConnection.open(tls, ports.get(node), token);
    boolean keep = false;
    try {
      Response response = connection.send(method, path, json);
      keep = connection.isReusable();
      return requireSuccess(response);
    } finally {
      if (keep) {
        idleConnections.get(node).add(connection);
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

  private void requireExpectedValue(String response) throws IOException {
    if (!response.contains(value)) {
      throw new IOException("the server returned a different value than was written");
    }
  }

  @Override
  public void disconnect() {
    for (Queue<TokenConnection> connections : idleConnections) {
      for (TokenConnection connection; (connection = connections.poll()) != null;) {
        connection.close();
      }
    }
  }
}
