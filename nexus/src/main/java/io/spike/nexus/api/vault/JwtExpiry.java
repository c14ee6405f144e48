package io.spike.nexus.api.vault;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/** Reads the {@code exp} claim of a JWT. It verifies nothing. */
final class JwtExpiry {

  private JwtExpiry() {}

  /** Empty unless the text is a JWT with an expiry in whole seconds. */
  static Optional<Instant> of(String jwt) {
    String[] parts = jwt.split("\\.", -1);
    if (parts.length != 3) {
      return Optional.empty();
    }
    try (RawJson claims = RawJson.parse(Base64.getUrlDecoder().decode(parts[1]))) {
      return Optional.ofNullable(claims.isObject() ? claims.members().get("exp") : null)
          .map(exp -> Instant.ofEpochSecond(Long.parseLong(exp.text())));
    } catch (BadMessageException | IllegalArgumentException | DateTimeException _) {
      return Optional.empty();
    }
  }
}
