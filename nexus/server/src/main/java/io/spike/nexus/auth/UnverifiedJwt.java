package io.spike.nexus.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jwt.JWTClaimsSet;
import java.text.ParseException;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Optional;

/** Reads claims of a JWT without verifying anything. */
final class UnverifiedJwt {

  private UnverifiedJwt() {}

  static Optional<Instant> expiry(String jwt) {
    return claims(jwt).map(JWTClaimsSet::getExpirationTime).map(Date::toInstant);
  }

  static Optional<Instant> issuedAt(String jwt) {
    return claims(jwt).map(JWTClaimsSet::getIssueTime).map(Date::toInstant);
  }

  static Optional<String> subject(String jwt) {
    return claims(jwt).map(JWTClaimsSet::getSubject);
  }

  private static Optional<JWTClaimsSet> claims(String jwt) {
    String[] parts = jwt.split("\\.", -1);
    try {
      return parts.length == 3
          ? Optional.of(JWTClaimsSet.parse(new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8)))
          : Optional.empty();
    } catch (ParseException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
