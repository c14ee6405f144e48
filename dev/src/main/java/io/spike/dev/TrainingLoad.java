package io.spike.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.SecretValues;
import io.spike.client.SpikeClient;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends the requests from which the JVM's AOT cache records a node's method profiles: the common ones of the native API
 * and the Vault-compatible API.
 */
final class TrainingLoad {

  private static final int CLIENTS = 8;
  private static final int SECRETS = 50;
  private static final int CONCURRENT_ROUNDS = 150;
  private static final int SEQUENTIAL_WRITES = 100;
  private static final int HANDSHAKES = 60;
  private static final int TIMEOUT_MILLIS = 30_000;
  /** Per step. A slow machine gets fewer profiles rather than a slower build. */
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

  private final SpikeClient client;
  private final SecretValues values;
  private final String vault;
  private final String token;
  private final Path bundle;
  private final SSLSocketFactory keepAliveTls;

  /** One repetition of a step. */
  @FunctionalInterface
  private interface Step {
    void run(String path) throws IOException;
  }

  /** @param vault the address of the node's Vault-compatible API */
  TrainingLoad(SpikeClient client, SecretValues values, String vault, String token, Path bundle) throws IOException {
    this.client = client;
    this.values = values;
    this.vault = vault;
    this.token = token;
    this.bundle = bundle;
    this.keepAliveTls = newTls();
  }

  void send() throws IOException, InterruptedException {
    repeat(CLIENTS, CONCURRENT_ROUNDS, path -> {
      client.put("tenants/acme/" + path, values);
      sendVaultKvRequest(path, true, keepAliveTls);
      for (int i = 0; i < 2; i++) {
        try (SecretValues _ = client.get("tenants/acme/" + path)) {
          sendVaultKvRequest(path, false, keepAliveTls);
        }
      }
    });
    // Code that runs once per Raft entry or connection is rare under concurrent load.
    repeat(1, SEQUENTIAL_WRITES, path -> client.put(path, values));
    repeat(2, HANDSHAKES, path -> sendVaultKvRequest(path, false, newTls()));
  }

  private static void repeat(int threads, int times, Step step) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + STEP_TIMEOUT.toNanos();
    AtomicInteger next = new AtomicInteger();
    Callable<Integer> work = () -> {
      for (int i; (i = next.getAndIncrement()) < times && System.nanoTime() - deadline < 0;) {
        step.run("db/" + i % SECRETS);
      }
      return 0;
    };
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      for (Future<Integer> result : pool.invokeAll(Collections.nCopies(threads, work))) {
        result.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("a training request failed: " + e.getCause(), e);
    }
  }

  /** A new context has no connection to reuse and no session to resume. */
  private SSLSocketFactory newTls() throws IOException {
    return ExternalTls.context(bundle, null, Map.of()).getSocketFactory();
  }

  private void sendVaultKvRequest(String path, boolean write, SSLSocketFactory tls) throws IOException {
    HttpsURLConnection request = (HttpsURLConnection) URI.create(vault + "/v1/secret/data/" + path).toURL()
        .openConnection(Proxy.NO_PROXY);
    request.setSSLSocketFactory(tls);
    request.setConnectTimeout(TIMEOUT_MILLIS);
    request.setReadTimeout(TIMEOUT_MILLIS);
    request.setRequestProperty("X-Vault-Token", token);
    if (write) {
      request.setRequestMethod("PUT");
      request.setRequestProperty("Content-Type", "application/json");
      request.setDoOutput(true);
      try (OutputStream body = request.getOutputStream()) {
        body.write("{\"data\":{\"user\":\"app\",\"password\":\"training\"}}".getBytes(UTF_8));
      }
    }
    // A step that was cut short leaves some secrets unwritten.
    try (InputStream body = request.getResponseCode() == 404 ? request.getErrorStream() : request.getInputStream()) {
      body.readAllBytes();
    }
  }
}
