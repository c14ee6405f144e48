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
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Sends the common requests of the native and the Vault-compatible API, so that the AOT cache has their classes. */
final class TrainingLoad {

  /** Concurrent requests use other classes than a single one, for batching and for shared connections. */
  private static final int CLIENTS = 8;
  private static final int TIMEOUT_MILLIS = 30_000;

  private final SpikeClient client;
  private final SecretValues values;
  private final String vault;
  private final String token;
  private final SSLSocketFactory tls;

  /** @param vault the address of the node's Vault-compatible API */
  TrainingLoad(SpikeClient client, SecretValues values, String vault, String token, Path bundle) throws IOException {
    this.client = client;
    this.values = values;
    this.vault = vault;
    this.token = token;
    this.tls = ExternalTls.context(bundle, null, Map.of()).getSocketFactory();
  }

  void send() throws IOException, InterruptedException {
    List<Callable<String>> clients = IntStream.range(0, CLIENTS).<Callable<String>>mapToObj(i -> () -> {
      String path = "db/" + i;
      client.put("tenants/acme/" + path, values);
      sendVaultKvRequest(path, true);
      try (SecretValues _ = client.get("tenants/acme/" + path)) {
        sendVaultKvRequest(path, false);
      }
      return path;
    }).toList();
    try (ExecutorService pool = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<String> result : pool.invokeAll(clients)) {
        result.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("a training request failed: " + e.getCause(), e);
    }
  }

  private void sendVaultKvRequest(String path, boolean write) throws IOException {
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
