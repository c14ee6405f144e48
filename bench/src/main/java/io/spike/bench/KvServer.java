package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** A client for a Vault KV version 2 server. Thread-safe. */
final class KvServer {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final HttpClient client;
  private final URI base;
  private final String token;
  private final String value;
  private final AtomicLong written = new AtomicLong();
  private final AtomicLong readable = new AtomicLong();

  /** @param valueBytes size of each secret's single field */
  KvServer(HttpClient client, URI base, String token, int valueBytes) {
    this.client = client;
    this.base = base;
    this.token = token;
    this.value = "{\"data\":{\"v\":\"" + "x".repeat(valueBytes) + "\"}}";
  }

  void write() throws IOException {
    call("PUT", "secret/data/bench/" + written.getAndIncrement(), value);
  }

  /** Reads a secret written before {@link #settle}. */
  void read() throws IOException {
    call("GET", "secret/data/bench/" + ThreadLocalRandom.current().nextLong(readable.get()), "");
  }

  /** Makes the secrets written so far the read set. */
  void settle() {
    readable.set(written.get());
  }

  /** Returns the response body; throws on failure. */
  String call(String method, String path, String body) throws IOException {
    HttpRequest request = HttpRequest.newBuilder(base.resolve("/v1/" + path)).timeout(TIMEOUT)
        .header("X-Vault-Token", token)
        .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body)).build();
    try {
      HttpResponse<byte[]> answer = client.send(request, BodyHandlers.ofByteArray());
      if (answer.statusCode() >= 300) {
        throw new IOException("responded with status " + answer.statusCode());
      }
      return new String(answer.body(), UTF_8);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }
}
