package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import io.spike.api.platform.HttpsProxy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for a few requests to an OIDC issuer, under one deadline. Follows no redirects, and its errors never
 * quote a response.
 */
final class IssuerClient implements AutoCloseable {

  /** For all requests together, so that a login still has time to respond. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final int MAX_BYTES = 1 << 20;

  private final long deadline = System.nanoTime() + TIMEOUT.toNanos();
  private final KeyLocation location;
  private final HttpClient client;
  private @Nullable Map<String, Object> metadata;

  IssuerClient(KeyLocation location) throws IOException {
    this.location = location;
    HttpClient.Builder settings = HttpsProxy.clientFor(location.initialUrl(), System.getenv())
        .version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    if (!KeyLocation.isPlainLoopback(location.initialUrl()) || !location.caBundle().isEmpty()) {
      settings.sslContext(location.sslContext());
    }
    this.client = settings.build();
  }

  /** The URL in a field of the discovery document. */
  URI discover(String field) throws IOException {
    URI from = location.initialUrl();
    Map<String, Object> fields = metadata();
    try {
      URI found = KeyLocation.parseUrl(String.valueOf(fields.get(field)));
      if (KeyLocation.isLoopback(found) && !KeyLocation.isLoopback(from)) {
        throw new IOException(from + " has a " + field + " on loopback");
      }
      return found;
    } catch (IllegalArgumentException _) {
      throw new IOException(from + " is not a discovery document with an https " + field);
    }
  }

  /** The discovery document, which is fetched once. */
  Map<String, Object> metadata() throws IOException {
    if (metadata == null) {
      URI from = location.initialUrl();
      String document = get(from);
      try {
        Map<String, Object> fields = JSONObjectUtils.parse(document);
        if (!location.issuer().equals(fields.get("issuer"))) {
          throw new IOException(from + " names a different issuer; the two must match exactly");
        }
        metadata = fields;
      } catch (ParseException | RuntimeException _) {
        throw new IOException(from + " is not a discovery document");
      }
    }
    return metadata;
  }

  String get(URI url) throws IOException {
    HttpResponse<String> response = send(
        HttpRequest.newBuilder(url).header("Accept", "application/json, application/jwk-set+json").build());
    int status = response.statusCode();
    if (status != 200) {
      throw new IOException(url + " responded with status " + status
          + (status == 401 || status == 403 ? "; it must allow unauthenticated requests" : ""));
    }
    return response.body();
  }

  /** Returns the response, whatever its status. */
  HttpResponse<String> post(TokenRequest tokenRequest) throws IOException {
    HTTPRequest message = tokenRequest.toHTTPRequest();
    HttpRequest.Builder request = HttpRequest.newBuilder(tokenRequest.getEndpointURI())
        .header("Accept", "application/json").header("Content-Type", "application/x-www-form-urlencoded")
        .POST(HttpRequest.BodyPublishers.ofString(message.getBody()));
    String authorization = message.getAuthorization();
    return send((authorization == null ? request : request.header("Authorization", authorization)).build());
  }

  private HttpResponse<String> send(HttpRequest request) throws IOException {
    try {
      return client
          .sendAsync(request, HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(UTF_8), MAX_BYTES))
          .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new IOException("cannot get " + request.uri() + ": " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw new IOException(request.uri() + " did not respond in time", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while getting " + request.uri(), e);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
