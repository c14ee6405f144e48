package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.spike.api.Issuer;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/**
 * Where an issuer publishes its keys. Fetching follows no redirects and sends no credentials.
 *
 * @param issuer the issuer that a discovery document must name
 */
record KeyLocation(String issuer, String discoveryUrl, String jwksUrl, String caBundle) {

  /** For both requests together, so that a login still has time to respond. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final int MAX_BYTES = 1 << 20;
  private static final String WELL_KNOWN = "/.well-known/openid-configuration";
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Empty for an issuer with static keys. */
  static Optional<KeyLocation> of(Issuer issuer) {
    return issuer.keys().isEmpty()
        ? Optional.of(new KeyLocation(issuer.issuer(), issuer.discoveryUrl(), issuer.jwksUrl(), issuer.caBundle()))
        : Optional.empty();
  }

  /** Throws {@link IllegalArgumentException} unless the URL is HTTPS, or HTTP on loopback. */
  static URI url(String text) {
    try {
      URI url = new URI(text);
      if (url.getHost() != null && url.getRawUserInfo() == null && url.getRawFragment() == null
          && ("https".equals(url.getScheme()) || isPlainLoopback(url))) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw new IllegalArgumentException("it must be an https URL without credentials; http is allowed only on loopback");
  }

  private static boolean isPlainLoopback(URI url) {
    return "http".equals(url.getScheme()) && LOOPBACK.contains(url.getHost());
  }

  /** Throws with the cause, for operators; it never quotes a response. */
  List<JWK> fetch() throws IOException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    HttpClient.Builder settings = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    URI first = url(jwksUrl.isEmpty() ? discoveryDocument() : jwksUrl);
    if (!isPlainLoopback(first) || !caBundle.isEmpty()) {
      settings.sslContext(tls());
    }
    HttpClient client = settings.build();
    try {
      URI keys = jwksUrl.isEmpty() ? discover(get(client, first, deadline), first) : first;
      return PublicKeys.parsePublished(get(client, keys, deadline));
    } catch (IllegalArgumentException e) {
      throw new IOException("the published keys are unusable: " + e.getMessage(), e);
    } finally {
      client.shutdownNow();
    }
  }

  SSLContext tls() throws IOException {
    return caBundle.isEmpty() ? ExternalTls.context(null, null, System.getenv()) : ExternalTls.trusting(caBundle);
  }

  private String discoveryDocument() {
    return discoveryUrl.endsWith(WELL_KNOWN) ? discoveryUrl : discoveryUrl.replaceFirst("/$", "") + WELL_KNOWN;
  }

  private URI discover(String document, URI from) throws IOException {
    try {
      var fields = JSONObjectUtils.parse(document);
      if (!issuer.equals(fields.get("issuer"))) {
        throw new IOException(from + " names a different issuer; the two must match exactly");
      }
      URI keys = url(String.valueOf(fields.get("jwks_uri")));
      if (LOOPBACK.contains(keys.getHost()) && !LOOPBACK.contains(from.getHost())) {
        throw new IOException(from + " has a jwks_uri on loopback");
      }
      return keys;
    } catch (ParseException | RuntimeException _) {
      throw new IOException(from + " is not a discovery document with an https jwks_uri");
    }
  }

  private static String get(HttpClient client, URI url, long deadline) throws IOException {
    try {
      HttpResponse<String> response = client
          .sendAsync(HttpRequest.newBuilder(url).header("Accept", "application/json, application/jwk-set+json").build(),
              HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(UTF_8), MAX_BYTES))
          .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      int status = response.statusCode();
      if (status != 200) {
        throw new IOException(url + " responded with status " + status
            + (status == 401 || status == 403 ? "; it must allow unauthenticated requests" : ""));
      }
      return response.body();
    } catch (ExecutionException e) {
      throw new IOException("cannot get " + url + ": " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw new IOException(url + " did not respond in time", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while getting " + url, e);
    }
  }
}
