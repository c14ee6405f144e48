package io.spike.nexus.issuer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a JWT whose signature is valid. A selector is a claim's name or, if it starts with a slash, a JSON
 * pointer into nested objects.
 */
record JwtClaims(Map<String, Object> valuesByName) {

  /** A string, number or boolean as text; empty if the claim is missing or of another type. */
  Optional<String> text(String selector) throws InvalidJwtException {
    return scalar(select(selector));
  }

  /** Throws unless every bound claim, or one element if it is an array, matches one of its patterns. */
  void requireBoundClaims(Map<String, List<String>> boundClaims) throws InvalidJwtException {
    for (Map.Entry<String, List<String>> claim : boundClaims.entrySet()) {
      Object value = select(claim.getKey());
      if (value == null) {
        throw new InvalidJwtException("claim '" + claim.getKey() + "' is missing");
      }
      if (!matchesAny(claim.getValue(), value)) {
        throw new InvalidJwtException("claim '" + claim.getKey() + "' does not match the bound values");
      }
    }
  }

  /** Whether a claim's value, or one element if it is an array, matches one of the patterns. */
  static boolean matchesAny(List<String> patterns, Object value) {
    List<?> values = value instanceof List<?> list ? list : List.of(value);
    return values.stream().flatMap(each -> scalar(each).stream())
        .anyMatch(text -> patterns.stream().anyMatch(pattern -> matches(pattern, text)));
  }

  boolean hasAny(Set<String> names) {
    return names.stream().anyMatch(name -> valuesByName.get(name) != null);
  }

  /** Whether the provider says that it left out this list of groups, which is missing, because it is too long. */
  boolean isOmittedForLength(String selector) throws InvalidJwtException {
    return select("/_claim_names/" + claimName(selector)) != null || select("hasgroups") != null;
  }

  /** In whole seconds, and not further ahead than clocks may differ. */
  Optional<Instant> issuedAt(Instant now) {
    return valuesByName.get("iat") instanceof Date issued
        ? Optional.of((issued.toInstant().isAfter(now.plus(JwtVerifier.CLOCK_SKEW)) ? now : issued.toInstant())
            .truncatedTo(ChronoUnit.SECONDS))
        : Optional.empty();
  }

  @Nullable
  Object select(String selector) throws InvalidJwtException {
    if (claimName(selector).equals("email")) {
      // Some providers let users enter any address.
      if (scalar(valuesByName.get("email_verified")).filter(verified -> !verified.equals("true")).isPresent()) {
        throw new InvalidJwtException("the email address is not verified");
      }
    }
    if (!selector.startsWith("/")) {
      return valuesByName.get(selector);
    }
    Object value = valuesByName;
    for (String name : selector.substring(1).split("/", -1)) {
      value = value instanceof Map<?, ?> object ? object.get(name.replace("~1", "/").replace("~0", "~")) : null;
    }
    return value;
  }

  /** The name of the top-level claim that a selector stands for; a pointer to a nested claim stays as it is. */
  static String claimName(String selector) {
    return selector.lastIndexOf('/') == 0 ? selector.substring(1) : selector;
  }

  private static Optional<String> scalar(@Nullable Object value) {
    return value instanceof String || value instanceof Long || value instanceof Boolean
        ? Optional.of(value.toString())
        : Optional.empty();
  }

  /** Whether the whole text matches a pattern in which {@code *} stands for any text. */
  static boolean matches(String pattern, String text) {
    String[] parts = pattern.split("\\*", -1);
    if (parts.length == 1) {
      return pattern.equals(text);
    }
    if (!text.startsWith(parts[0])) {
      return false;
    }
    int at = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = text.indexOf(parts[i], at);
      if (found < 0) {
        return false;
      }
      at = found + parts[i].length();
    }
    String last = parts[parts.length - 1];
    return text.length() - at >= last.length() && text.endsWith(last);
  }
}
