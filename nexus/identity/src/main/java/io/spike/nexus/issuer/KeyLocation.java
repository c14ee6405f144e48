package io.spike.nexus.issuer;

import com.nimbusds.jose.jwk.JWK;
import io.spike.api.Issuer;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * Where a JWT issuer publishes its signing keys. Fetching follows no redirects and sends no credentials.
 *
 * @param issuer the issuer that a discovery document must name
 */
record KeyLocation(String issuer, String discoveryUrl, String jwksUrl, String caBundle) {

  private static final String WELL_KNOWN = "/.well-known/openid-configuration";
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Empty for an issuer with static keys, or without any. */
  static Optional<KeyLocation> of(Issuer issuer) {
    return issuer.keys().isEmpty() && !issuer.isAppRole()
        ? Optional.of(new KeyLocation(issuer.issuer(), issuer.discoveryUrl(), issuer.jwksUrl(), issuer.caBundle()))
        : Optional.empty();
  }

  /** Throws {@link IllegalArgumentException} unless the URL is HTTPS, or HTTP on loopback. */
  static URI parseUrl(String text) {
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

  static boolean isLoopback(URI url) {
    return LOOPBACK.contains(url.getHost());
  }

  static boolean isPlainLoopback(URI url) {
    return "http".equals(url.getScheme()) && isLoopback(url);
  }

  /** Throws with the cause, for operators; it never quotes a response. */
  List<JWK> fetch() throws IOException {
    try (IssuerClient client = new IssuerClient(this)) {
      String keys = client.get(jwksUrl.isEmpty() ? client.discover("jwks_uri") : initialUrl());
      try {
        return PublicKeys.parsePublished(keys);
      } catch (IllegalArgumentException e) {
        throw new IOException("the published keys are unusable: " + e.getMessage(), e);
      }
    }
  }

  SSLContext sslContext() throws IOException {
    return caBundle.isEmpty() ? ExternalTls.context(null, null, System.getenv()) : ExternalTls.trusting(caBundle);
  }

  /** The URL of the keys if it is set, and otherwise that of the discovery document. */
  URI initialUrl() {
    if (!jwksUrl.isEmpty()) {
      return parseUrl(jwksUrl);
    }
    return parseUrl(
        discoveryUrl.endsWith(WELL_KNOWN) ? discoveryUrl : discoveryUrl.replaceFirst("/$", "") + WELL_KNOWN);
  }
}
