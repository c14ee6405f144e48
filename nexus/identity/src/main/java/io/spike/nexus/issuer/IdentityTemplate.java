package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.access.EscapedIds;
import io.spike.identity.SpiffeId;
import io.spike.store.policy.IdShape;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A template that maps a JWT to a SPIFFE ID by replacing whole segments with claims: {@code
 * /ci/{repository_owner}/{repository|basename}}. A claim always yields exactly one segment. Immutable.
 */
final class IdentityTemplate {

  private static final String SCHEME = "spiffe://";
  private static final int MAX_LENGTH = 512;
  private static final int MAX_PATH_LENGTH = 2 * MAX_LENGTH;
  private static final Pattern TEMPLATE_SEGMENT = Pattern
      .compile("/(?:\\{([^{}|]+)(?:\\|([a-z|]+))?}|([^/{}]+))(?=/|$)");
  private static final Pattern VALID_SEGMENT = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9._-]{1,255}");

  private final SpiffeId prefix;
  private final List<Segment> remainingSegments;

  /** Literal text if {@code filter} is null; otherwise a claim's selector. */
  private record Segment(String text, @Nullable UnaryOperator<String> filter, List<String> filters) {}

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
        List<String> filters = segmentMatcher.group(2) == null
            ? List.of()
            : List.of(segmentMatcher.group(2).split("\\|", -1));
        remainingSegments.add(new Segment(segmentMatcher.group(1), chain(filters), filters));
      } else if (remainingSegments.isEmpty()) {
        literal.append(segmentMatcher.group());
      } else {
        remainingSegments.add(new Segment(segmentMatcher.group(3), null, List.of()));
      }
    }
    if (literal.isEmpty()) {
      throw new IllegalArgumentException("its first segment cannot be a claim");
    }
    return new IdentityTemplate(
        new SpiffeId(start == 0 ? trustDomain : template.substring(SCHEME.length(), start), literal.toString()),
        List.copyOf(remainingSegments));
  }

  private static UnaryOperator<String> chain(List<String> names) {
    return names.stream().map(IdentityTemplate::filter)
        .reduce(UnaryOperator.identity(), (first, second) -> value -> second.apply(first.apply(value)));
  }

  private static UnaryOperator<String> filter(String name) {
    return switch (name) {
      case "lower" -> IdentityTemplate::lower;
      case "basename" -> value -> value.substring(value.lastIndexOf('/') + 1);
      case "escape" -> EscapedIds::escape;
      default -> throw new IllegalArgumentException("filter '" + name + "' is unknown; use basename, escape or lower");
    };
  }

  /** ASCII only: Unicode case mapping would turn the Kelvin sign into k, and so one address into another. */
  private static String lower(String value) {
    StringBuilder lower = new StringBuilder();
    value.chars().forEach(c -> lower.append((char) (c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c)));
    return lower.toString();
  }

  /** The IDs that it can yield from JWTs that satisfy all of these sets of bound claims. */
  IdShape shape(List<Map<String, List<String>>> boundClaims) {
    return new IdShape(prefix.toString(),
        remainingSegments.stream().map(segment -> new IdShape.Segment(valuesOf(segment, boundClaims))).toList());
  }

  /** Null for any. */
  private static @Nullable Set<String> valuesOf(Segment segment, List<Map<String, List<String>>> boundClaims) {
    UnaryOperator<String> filter = segment.filter;
    if (filter == null) {
      return Set.of(segment.text);
    }
    return boundClaims.stream().flatMap(claims -> claims.entrySet().stream())
        .filter(bound -> JwtClaims.claimName(bound.getKey()).equals(JwtClaims.claimName(segment.text))
            && bound.getValue().stream().noneMatch(value -> value.contains("*")))
        .map(bound -> bound.getValue().stream().map(filter).collect(Collectors.toSet()))
        .reduce((one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet())).orElse(null);
  }

  /** Whether {@code id}, which has this template's shape, was built from this value of the claim, ignoring case. */
  boolean isBuiltFrom(SpiffeId id, String claim, String value) {
    String[] rest = remainingSegmentsOf(id);
    return distinguishes(claim) && IntStream.range(0, remainingSegments.size()).allMatch(i -> {
      Segment segment = remainingSegments.get(i);
      return segment.filter == null || !JwtClaims.claimName(segment.text).equals(claim)
          || segment.filter.apply(value).equalsIgnoreCase(rest[i]);
    });
  }

  /** The value of the claim, except for its case, from which {@code id} was built; empty if the ID does not show it. */
  Optional<String> valueIn(SpiffeId id, String claim) {
    return segmentsOf(claim).filter(segment -> !segment.filters.contains("basename")).findFirst().map(segment -> {
      String text = remainingSegmentsOf(id)[remainingSegments.indexOf(segment)];
      return segment.filters.contains("escape") ? unescape(text) : text;
    }).filter(value -> isBuiltFrom(id, claim, value));
  }

  private static String unescape(String segment) {
    try {
      return URLDecoder.decode(segment.replace('_', '%'), UTF_8);
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  private String[] remainingSegmentsOf(SpiffeId id) {
    String rest = id.path().substring(prefix.path().length());
    return rest.isEmpty() ? new String[0] : rest.substring(1).split("/", -1);
  }

  /** Whether a login can get an ID of this length. */
  static boolean isShortEnough(String id) {
    return id.length() - id.indexOf('/', SCHEME.length()) <= MAX_PATH_LENGTH;
  }

  static boolean isValidSegment(String text) {
    return VALID_SEGMENT.matcher(text).matches();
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

  /** Whether values of the claim that differ in more than case always yield different IDs. */
  boolean distinguishes(String claim) {
    return segmentsOf(claim).anyMatch(segment -> !segment.filters.contains("basename"));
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
    if (path.length() > MAX_PATH_LENGTH) {
      throw new InvalidJwtException("the claims yield a SPIFFE ID that is too long");
    }
    return new SpiffeId(prefix.trustDomain(), path.toString());
  }
}
