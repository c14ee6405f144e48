package io.spike.bench;

import io.spike.bench.http.KeyExchange;
import io.spike.bench.http.TokenConnection;
import io.spike.cli.context.DevFile;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Sends JSON requests to a development cluster's token listener, as the console does. */
record TokenRequests(SSLContext tls, int port, String rootToken) {

  private static final Pattern NEXT = Pattern.compile("\"next\":(\"[^\"]+\"|\\[\"[^]]+])");

  /** @param body empty for a GET */
  record Request(String target, String body, String token) {}

  static TokenRequests of(Path launcher, DevFile dev) throws BenchException, IOException {
    return new TokenRequests(ExternalTls.context(dev.bundle(), null, Map.of()), URI.create(dev.vault()).getPort(),
        SpikeKvCluster.token(launcher, dev));
  }

  /** Fails unless each request succeeds. */
  void sendConcurrently(int connections, List<Request> requests) throws BenchException, InterruptedException {
    Queue<Request> left = new ConcurrentLinkedQueue<>(requests);
    Tasks.runConcurrently(Collections.nCopies(connections, () -> {
      try (TokenConnection connection = connect()) {
        for (Request request; (request = left.poll()) != null;)
          send(connection, request);
      }
      return "";
    }));
  }

  /** @param requests each is a target and a body, and {@code ...} after them to follow all pages */
  void loadPage(List<String> requests) throws IOException {
    try (TokenConnection connection = connect()) {
      for (String request : requests) {
        String[] words = request.split(" ", -1);
        String body = words.length > 1 ? words[1] : "";
        Matcher next = NEXT.matcher(send(connection, new Request(words[0], body, rootToken)));
        while (words.length > 2 && next.find()) {
          String after = "{\"after\":" + next.group(1) + (body.equals("{}") ? "" : ",") + body.substring(1);
          next = NEXT.matcher(send(connection, new Request(words[0], after, rootToken)));
        }
      }
    }
  }

  TokenConnection connect() throws IOException {
    return TokenConnection.open(tls, KeyExchange.X25519, port, "");
  }

  private static String send(TokenConnection connection, Request request) throws IOException {
    TokenConnection.Response response = connection.send(request.body().isEmpty() ? "GET" : "POST", request.target(),
        request.body(), "Authorization: Bearer " + request.token());
    if (response.status() != 200)
      throw new IOException(request.target() + " got " + response.status() + " " + response.body());
    return response.body();
  }
}
