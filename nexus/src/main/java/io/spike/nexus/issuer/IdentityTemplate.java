package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.identity.SpiffeId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A SPIFFE ID in which whole segments are claims: {@code /ci/{repository_owner}/{repository|basename}}. A claim always
 * yields exactly one segment. Immutable.
 */
final class IdentityTemplate {

  private static final String SCHEME = "spiffe://";
  private static final int MAX_LENGTH = 512;
  private static final Pattern PART = Pattern.compile("/(?:\\{([^{}|]+)(?:\\|([a-z]+))?}|([^/{}]+))(?=/|$)");
  private static final Pattern SEGMENT = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9._-]{1,255}");

  private final SpiffeId prefix;
  private final List<Segment> rest;

  /** Literal text if {@code filter} is null; otherwise a claim's selector. */
  private record Segment(String text, @Nullable UnaryOperator<String> filter, boolean lossy) {}

  private IdentityTemplate(SpiffeId prefix, List<Segment> rest) {
    this.prefix = prefix;
    this.rest = rest;
  }

  /**
   * Throws {@link IllegalArgumentException} with the reason if the template is malformed.
   *
   * @param trustDomain for a template that is only a path
   */
  static IdentityTemplate parse(String template, String trustDomain) {
    int start = template.startsWith(SCHEME) ? template.indexOf('/', SCHEME.length()) : 0;
    if (start < 0 || !template.startsWith("/", start) || template.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "it must be a path such as /ci/{sub}, or a full SPIFFE ID, of at most " + MAX_LENGTH + " characters");
    }
    StringBuilder literal = new StringBuilder();
    List<Segment> rest = new ArrayList<>();
    Matcher part = PART.matcher(template);
    for (int at = start; at < template.length(); at = part.end()) {
      if (!part.region(at, template.length()).lookingAt()
          || (part.group(3) != null && !SEGMENT.matcher(part.group(3)).matches())) {
        throw new IllegalArgumentException(
            "each segment must be one {claim}, or consist of letters, digits, '.', '_' and '-'");
      }
      if (part.group(3) == null) {
        rest.add(new Segment(part.group(1), filter(part.group(2)), "basename".equals(part.group(2))));
      } else if (rest.isEmpty()) {
        literal.append(part.group());
      } else {
        rest.add(new Segment(part.group(3), null, false));
      }
    }
    if (literal.isEmpty()) {
      throw new IllegalArgumentException("its first segment cannot be a claim");
    }
    return new IdentityTemplate(
        new SpiffeId(start == 0 ? trustDomain : template.substring(SCHEME.length(), start), literal.toString()),
        List.copyOf(rest));
  }

  private static UnaryOperator<String> filter(@Nullable String name) {
    return switch (name) {
      case null -> UnaryOperator.identity();
      case "basename" -> value -> value.substring(value.lastIndexOf('/') + 1);
      case "escape" -> IdentityTemplate::escape;
      default -> throw new IllegalArgumentException("filter '" + name + "' is unknown; use basename or escape");
    };
  }

  /** Different values yield different segments, because the underscore itself is escaped. */
  private static String escape(String value) {
    if (!UTF_8.newEncoder().canEncode(value)) {
      return "";
    }
    StringBuilder escaped = new StringBuilder();
    for (byte b : value.getBytes(UTF_8)) {
      if (b > 0 && (Character.isLetterOrDigit(b) || b == '.' || b == '-')) {
        escaped.append((char) b);
      } else {
        escaped.append('_').append(HexFormat.of().toHexDigits(b));
      }
    }
    return escaped.toString();
  }

  /** The segments before the first claim. */
  SpiffeId prefix() {
    return prefix;
  }

  boolean hasClaims() {
    return !rest.isEmpty();
  }

  boolean uses(String claim) {
    return segmentsOf(claim).findAny().isPresent();
  }

  /** Whether different values of the claim always yield different IDs. */
  boolean distinguishes(String claim) {
    return segmentsOf(claim).anyMatch(segment -> !segment.lossy);
  }

  private Stream<Segment> segmentsOf(String claim) {
    return rest.stream().filter(segment -> segment.filter != null && Claims.name(segment.text).equals(claim));
  }

  /** An ID that the template could yield. */
  SpiffeId example() {
    StringBuilder path = new StringBuilder(prefix.path());
    rest.forEach(segment -> path.append('/').append(segment.filter == null ? segment.text : "x"));
    return new SpiffeId(prefix.trustDomain(), path.toString());
  }

  SpiffeId expand(Claims claims) throws InvalidJwtException {
    StringBuilder path = new StringBuilder(prefix.path());
    for (Segment segment : rest) {
      String value = segment.filter == null
          ? segment.text
          : segment.filter.apply(claims.text(segment.text)
              .orElseThrow(() -> new InvalidJwtException("claim '" + segment.text + "' is missing or is not text")));
      if (!SEGMENT.matcher(value).matches()) {
        throw new InvalidJwtException("claim '" + segment.text + "' is not a valid SPIFFE ID segment");
      }
      path.append('/').append(value);
    }
    if (path.length() > 2 * MAX_LENGTH) {
      throw new InvalidJwtException("the claims yield a SPIFFE ID that is too long");
    }
    return new SpiffeId(prefix.trustDomain(), path.toString());
  }
}
