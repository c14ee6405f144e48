package io.spike.server;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends single requests to a Kubernetes API server as a pod's service account. The servers need only a few, which does not justify
 * a Kubernetes client on their class path. Thread-safe.
 */
public final class KubernetesApi implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int ALREADY_EXISTS = 409;

  /** The API server responded with an error. */
  public static final class StatusException extends IOException {

    private static final long serialVersionUID = 1;

    private final int status;

    private StatusException(HttpRequest request, int status) {
      // Not the response body, which may quote a Secret.
      super(request.method() + " " + request.uri() + " returned HTTP " + status);
      this.status = status;
    }

    public int status() {
      return status;
    }
  }

  private final Path credentials;
  private @Nullable HttpClient client;
  private String trustedPem = "";

  /** @param credentials a directory with {@code token} and {@code ca.crt}; both are read for each request, because they rotate */
  public KubernetesApi(Path credentials) {
    this.credentials = credentials;
  }

  /** The string in an object at this path of field names; empty if there is none. */
  public static Optional<String> text(RawJson object, String... path) {
    RawJson value = object;
    for (String name : path) {
      value = value.isObject() ? value.members().getOrDefault(name, RawJson.NULL) : RawJson.NULL;
    }
    return value.isString() ? Optional.of(value.text()) : Optional.empty();
  }

  public RawJson get(URI object) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(object));
  }

  /** Empty if the object does not have it. */
  public String getAnnotation(URI object, String name) throws IOException, InterruptedException {
    return text(get(object), "metadata", "annotations", name).orElse("");
  }

  /** Returns the created object, or the existing one of that name, which is left unchanged. */
  public RawJson createOrGet(String collection, String name, byte[] json) throws IOException, InterruptedException {
    try {
      return send(HttpRequest.newBuilder(URI.create(collection)).header("Content-Type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofByteArray(json)));
    } catch (StatusException e) {
      if (e.status() != ALREADY_EXISTS) {
        throw e;
      }
      return get(URI.create(collection + "/" + name));
    }
  }

  private RawJson send(HttpRequest.Builder builder) throws IOException, InterruptedException {
    HttpRequest request = builder.timeout(TIMEOUT).header("Authorization", "Bearer " + readToken()).build();
    HttpClient http = client();
    HttpResponse<byte[]> response;
    try {
      response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (IOException e) {
      throw new IOException("cannot reach the Kubernetes API server at " + request.uri().getAuthority() + ": " + e, e);
    }
    if (response.statusCode() / 100 != 2) {
      throw new StatusException(request, response.statusCode());
    }
    try {
      return RawJson.parse(response.body());
    } catch (BadMessageException _) {
      throw new IOException(request.uri() + " did not return JSON");
    }
  }

  private String readToken() throws IOException {
    String token = read("token").strip();
    // The HTTP client would quote an invalid header value in its exception.
    if (!token.matches("[!-~]+")) {
      throw new IOException("'" + credentials.resolve("token") + "' does not contain a service account token");
    }
    return token;
  }

  private String read(String name) throws IOException {
    try {
      return Files.readString(credentials.resolve(name));
    } catch (IOException e) {
      throw new IOException("cannot read '" + credentials.resolve(name) + "': " + e, e);
    }
  }

  private synchronized HttpClient client() throws IOException {
    String pem = read("ca.crt");
    if (client == null || !pem.equals(trustedPem)) {
      HttpClient next = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT)
          .proxy(HttpClient.Builder.NO_PROXY).sslContext(ExternalTls.trusting(pem)).build();
      close();
      client = next;
      trustedPem = pem;
    }
    return client;
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.shutdown();
    }
  }
}
