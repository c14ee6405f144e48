package io.spike.cli.importing;

import io.spike.api.Backoff;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLHandshakeException;

/** Sends idempotent requests to a Vault API, retrying and following redirects like Vault's own client. Thread-safe. */
final class VaultTransport {

  /** Doubles with each retry, so that all attempts take between half a minute and a minute. */
  static final Duration FIRST_BACKOFF = Duration.ofMillis(250);

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_ATTEMPTS = 8;
  /** For a server that has never responded: more likely the address is wrong. */
  private static final int ATTEMPTS_BEFORE_FIRST_RESPONSE = 3;
  private static final int MAX_REDIRECTS = 5;
  private static final long MAX_RETRY_AFTER_SECONDS = 300;
  private static final int TOO_MANY_REQUESTS = 429;

  private final HttpClient client;
  private final Duration timeout;
  private final String prefix;
  private final Map<String, String> headers;
  private final Backoff backoff;
  private final AtomicLong completedRequests = new AtomicLong();

  /**
   * Creates the transport without connecting.
   *
   * @param client its connect timeout, if that is long, also applies to responses
   * @param base may have a path, as behind a reverse proxy
   * @param headers sent with each request: the token and namespace
   */
  VaultTransport(HttpClient client, URI base, Map<String, String> headers, Duration firstBackoff) {
    this.client = client;
    this.timeout = client.connectTimeout().filter(limit -> limit.compareTo(MIN_TIMEOUT) > 0).orElse(MIN_TIMEOUT);
    this.prefix = base.getScheme() + "://" + base.getRawAuthority() + base.getRawPath().replaceAll("(/v1)?/*$", "")
        + "/v1/";
    this.headers = Map.copyOf(headers);
    this.backoff = Backoff.of(firstBackoff, Duration.ofMinutes(1)).withJitter(1, 2);
  }

  /** Whether a token may be sent there: over TLS, or to this machine. */
  static boolean isSecure(URI address) {
    try {
      return address.getHost() != null && ("https".equals(address.getScheme())
          || ("http".equals(address.getScheme()) && InetAddress.getByName(address.getHost()).isLoopbackAddress()));
    } catch (UnknownHostException _) {
      return false;
    }
  }

  /** The first response that is not temporary, or the last one. */
  HttpResponse<byte[]> send(String method, String path, String json) throws IOException, InterruptedException {
    URI uri = URI.create(prefix + path);
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(timeout)
          .method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json));
      headers.forEach(request::header);
      HttpResponse<byte[]> response = sendWithRetries(request.build());
      // A standby redirects to the active node. A 301 only cleans up the path, and would name another secret.
      if (response.statusCode() != 307 && response.statusCode() != 308) {
        return response;
      }
      uri = redirectTarget(uri, response.headers().firstValue("Location").orElse(""));
    }
    throw new IOException(uri.getAuthority() + " redirects in a loop: use the address of the active node");
  }

  private static URI redirectTarget(URI from, String location) throws IOException {
    try {
      URI to = from.resolve(location);
      if (isSecure(to) && (to.getScheme().equals("https") || from.getScheme().equals("http"))) {
        return to;
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new IOException(
        from.getAuthority() + " redirects to an address that is not https: use the address of the active node");
  }

  private HttpResponse<byte[]> sendWithRetries(HttpRequest request) throws IOException, InterruptedException {
    long completedBefore = completedRequests.get();
    for (int attempt = 1;; attempt++) {
      long retryAfter = 0;
      try {
        HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
        int status = response.statusCode();
        if (!isTemporary(status)) {
          completedRequests.incrementAndGet();
          return response;
        }
        // Parallel requests compete for one rate limit: this one keeps trying for as long as others get through.
        if (status == TOO_MANY_REQUESTS && attempt == MAX_ATTEMPTS && completedRequests.get() != completedBefore) {
          completedBefore = completedRequests.get();
          attempt = 1;
        }
        if (attempt == MAX_ATTEMPTS) {
          return response;
        }
        retryAfter = response.headers().firstValue("Retry-After").filter(value -> value.matches("[0-9]{1,9}"))
            .map(Long::parseLong).orElse(0L);
      } catch (IOException e) {
        if (attempt >= (completedRequests.get() == 0 ? ATTEMPTS_BEFORE_FIRST_RESPONSE : MAX_ATTEMPTS)) {
          throw new IOException("the request to " + request.uri().getAuthority() + " failed: "
              + Objects.requireNonNullElse(e.getMessage(), "cannot connect")
              + (e instanceof SSLHandshakeException ? "; check VAULT_CACERT and VAULT_CLIENT_CERT" : ""), e);
        }
      }
      Thread.sleep(backoff.delay(attempt - 1L).plusSeconds(Math.min(retryAfter, MAX_RETRY_AFTER_SECONDS)));
    }
  }

  /** 412 comes from a replica that has not caught up. */
  private static boolean isTemporary(int status) {
    return status == TOO_MANY_REQUESTS || status == 412 || (status >= 500 && status != 501);
  }
}
