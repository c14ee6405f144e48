package io.spike.nexus.issuer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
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
      List<?> values = value instanceof List<?> list ? list : List.of(value);
      if (values.stream().flatMap(each -> scalar(each).stream())
          .noneMatch(text -> claim.getValue().stream().anyMatch(pattern -> matches(pattern, text)))) {
        throw new InvalidJwtException("claim '" + claim.getKey() + "' does not match the bound values");
      }
    }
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
