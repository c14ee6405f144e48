package io.spike.nexus.issuer;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import io.spike.api.Issuer;
import io.spike.nexus.call.Failure;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Checks a JWT's signature and its registered claims. Keys or key URLs in the JWT's own header are never used. */
final class JwtVerifier {

  static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

  private static final int MAX_LENGTH = 32 << 10;
  private static final String WARN_AFTER = "/kubernetes.io/warnafter";

  private JwtVerifier() {}

  /** The claims of a JWT that one of {@code keys} signed. */
  static JWTClaimsSet signedClaims(String text, KeySource keys) throws InvalidJwtException, Failure {
    if (text.length() > MAX_LENGTH) {
      throw new InvalidJwtException("the JWT is longer than " + MAX_LENGTH + " characters");
    }
    try {
      if (!(JWTParser.parse(text) instanceof SignedJWT jwt) || !isSupported(jwt.getHeader().getAlgorithm())) {
        throw new InvalidJwtException("the JWT must be signed with an RSA or ECDSA algorithm");
      }
      if (!isSignedByAny(jwt, keys.currentKeys())
          && (hasNamedKey(jwt, keys.currentKeys()) || !isSignedByAny(jwt, keys.refetchKeys()))) {
        throw new InvalidJwtException(
            "the JWT is not signed by a key of the issuer" + (keys.isStatic() && !hasNamedKey(jwt, keys.currentKeys())
                ? "; its static keys do not include the JWT's 'kid', so if the provider has rotated its keys, run"
                    + " 'spike auth issuer update' with --discovery-url or new --keys"
                : ""));
      }
      return jwt.getJWTClaimsSet();
    } catch (ParseException | RuntimeException _) {
      throw new InvalidJwtException("the JWT is malformed");
    }
  }

  private static boolean isSupported(JWSAlgorithm algorithm) {
    return JWSAlgorithm.Family.RSA.contains(algorithm) || JWSAlgorithm.Family.EC.contains(algorithm);
  }

  /** If the key that the JWT names is known, newer keys cannot help. */
  private static boolean hasNamedKey(SignedJWT jwt, List<JWK> keys) {
    String id = jwt.getHeader().getKeyID();
    return id != null && keys.stream().anyMatch(key -> id.equals(key.getKeyID()));
  }

  private static boolean isSignedByAny(SignedJWT jwt, List<JWK> keys) {
    return keys.stream().anyMatch(key -> matchesHeader(key, jwt.getHeader()) && verifies(key, jwt));
  }

  private static boolean matchesHeader(JWK key, JWSHeader header) {
    return (key.getKeyID() == null || header.getKeyID() == null || key.getKeyID().equals(header.getKeyID()))
        && (key.getAlgorithm() == null || key.getAlgorithm().equals(header.getAlgorithm()));
  }

  private static boolean verifies(JWK key, SignedJWT jwt) {
    try {
      return jwt.verify(key instanceof ECKey ec ? new ECDSAVerifier(ec) : new RSASSAVerifier(key.toRSAKey()));
    } catch (JOSEException _) {
      // The algorithm is for another type of key.
      return false;
    }
  }

  /** Throws unless the JWT is from this issuer, for one of its audiences, and valid now. */
  static void requireValid(JWTClaimsSet claims, Issuer issuer, Instant now) throws InvalidJwtException {
    if (claims.getClaim("iss") == null) {
      if (!issuer.allowMissingIss()) {
        throw new InvalidJwtException("claim 'iss' is missing; if the provider omits it, as Nomad does by default, run"
            + " 'spike auth issuer update' with --allow-missing-iss");
      }
    } else if (issuer.issuer().isEmpty() || !issuer.issuer().equals(claims.getIssuer())) {
      throw new InvalidJwtException("claim 'iss' does not match the issuer");
    }
    List<String> matching = issuer.audiences().stream().filter(claims.getAudience()::contains).toList();
    if (matching.isEmpty()) {
      throw new InvalidJwtException("claim 'aud' does not contain an audience of the issuer");
    }
    if (matching.stream().allMatch(issuer.clientId()::equals)) {
      requireIssuedTo(issuer.clientId(), claims);
    }
    if (claims.getExpirationTime() == null) {
      throw new InvalidJwtException("claim 'exp' is missing");
    }
    if (!claims.getExpirationTime().toInstant().isAfter(now.minus(CLOCK_SKEW))) {
      throw new InvalidJwtException("the JWT has expired");
    }
    if (claims.getNotBeforeTime() != null && claims.getNotBeforeTime().toInstant().isAfter(now.plus(CLOCK_SKEW))) {
      throw new InvalidJwtException("the JWT is not valid yet");
    }
  }

  /** The claim holds the expiry that the kubelet requested, before which it replaces the token file. */
  static void requireBeforeWarnAfter(JwtClaims claims, Instant now) throws InvalidJwtException {
    Object warnAfter = claims.select(WARN_AFTER);
    if (warnAfter == null) {
      return;
    }
    if (!(warnAfter instanceof Number seconds)) {
      throw new InvalidJwtException("claim '" + WARN_AFTER + "' is not a time");
    }
    if (seconds.longValue() <= now.minus(CLOCK_SKEW).getEpochSecond()) {
      throw new InvalidJwtException(
          "the JWT has expired, by claim '" + WARN_AFTER + "'; read the token file again before each login");
    }
  }

  /**
   * Providers also list a client in the {@code aud} of other clients' access tokens. Those name their own client in
   * {@code azp} (OpenID Connect Core, section 3.1.3.7) or {@code client_id} (RFC 9068).
   */
  private static void requireIssuedTo(String clientId, JWTClaimsSet claims) throws InvalidJwtException {
    for (String claim : List.of("azp", "client_id")) {
      Object client = claims.getClaim(claim);
      if (client != null && !client.equals(clientId)) {
        throw new InvalidJwtException(
            "claim '" + claim + "' names another client than the issuer's client ID; to accept"
                + " that client's JWTs, give them an audience of their own");
      }
    }
    if (claims.getClaim("azp") == null && !claims.getAudience().stream().allMatch(clientId::equals)) {
      throw new InvalidJwtException(
          "claim 'aud' has other audiences besides the client ID, so claim 'azp' is required");
    }
  }
}
