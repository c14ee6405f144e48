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
 * A template that maps a JWT to a SPIFFE ID by replacing whole segments with claims: {@code
 * /ci/{repository_owner}/{repository|basename}}. A claim always yields exactly one segment. Immutable.
 */
final class IdentityTemplate {

  private static final String SCHEME = "spiffe://";
  private static final int MAX_LENGTH = 512;
  private static final Pattern TEMPLATE_SEGMENT = Pattern
      .compile("/(?:\\{([^{}|]+)(?:\\|([a-z]+))?}|([^/{}]+))(?=/|$)");
  private static final Pattern VALID_SEGMENT = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9._-]{1,255}");

  private final SpiffeId prefix;
  private final List<Segment> remainingSegments;

  /** Literal text if {@code filter} is null; otherwise a claim's selector. */
  private record Segment(String text, @Nullable UnaryOperator<String> filter, boolean lossy) {}

  private IdentityTemplate(SpiffeId prefix, List<Segment> remainingSegments) {
    this.prefix = prefix;
    this.remainingSegments = remainingSegments;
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
    List<Segment> remainingSegments = new ArrayList<>();
    Matcher segmentMatcher = TEMPLATE_SEGMENT.matcher(template);
    for (int at = start; at < template.length(); at = segmentMatcher.end()) {
      if (!segmentMatcher.region(at, template.length()).lookingAt()
          || (segmentMatcher.group(3) != null && !VALID_SEGMENT.matcher(segmentMatcher.group(3)).matches())) {
        throw new IllegalArgumentException(
            "each segment must be one {claim}, or consist of letters, digits, '.', '_' and '-'");
      }
      if (segmentMatcher.group(3) == null) {
        remainingSegments.add(new Segment(segmentMatcher.group(1), filter(segmentMatcher.group(2)),
            "basename".equals(segmentMatcher.group(2))));
      } else if (remainingSegments.isEmpty()) {
        literal.append(segmentMatcher.group());
      } else {
        remainingSegments.add(new Segment(segmentMatcher.group(3), null, false));
      }
    }
    if (literal.isEmpty()) {
      throw new IllegalArgumentException("its first segment cannot be a claim");
    }
    return new IdentityTemplate(
        new SpiffeId(start == 0 ? trustDomain : template.substring(SCHEME.length(), start), literal.toString()),
        List.copyOf(remainingSegments));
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
    return !remainingSegments.isEmpty();
  }

  boolean uses(String claim) {
    return segmentsOf(claim).findAny().isPresent();
  }

  /** Whether different values of the claim always yield different IDs. */
  boolean distinguishes(String claim) {
    return segmentsOf(claim).anyMatch(segment -> !segment.lossy);
  }

  private Stream<Segment> segmentsOf(String claim) {
    return remainingSegments.stream()
        .filter(segment -> segment.filter != null && JwtClaims.claimName(segment.text).equals(claim));
  }

  /** An ID that the template could yield. */
  SpiffeId example() {
    StringBuilder path = new StringBuilder(prefix.path());
    remainingSegments.forEach(segment -> path.append('/').append(segment.filter == null ? segment.text : "x"));
    return new SpiffeId(prefix.trustDomain(), path.toString());
  }

  SpiffeId expand(JwtClaims claims) throws InvalidJwtException {
    StringBuilder path = new StringBuilder(prefix.path());
    for (Segment segment : remainingSegments) {
      String value = segment.filter == null
          ? segment.text
          : segment.filter.apply(claims.text(segment.text)
              .orElseThrow(() -> new InvalidJwtException("claim '" + segment.text + "' is missing or is not text")));
      if (!VALID_SEGMENT.matcher(value).matches()) {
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
