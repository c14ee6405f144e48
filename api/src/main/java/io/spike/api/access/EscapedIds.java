package io.spike.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes text for a segment of a SPIFFE ID, and shows escaped email addresses as people write them. No SPIFFE ID
 * contains {@code @}, so a readable form stands for exactly one ID.
 */
public final class EscapedIds {

  private static final Pattern ESCAPE = Pattern.compile("_([0-9a-f]{2})");
  /** ASCII only, so that one address cannot pose as another. */
  private static final Pattern ADDRESS = Pattern.compile("[\\w.+'-]+@[\\w.-]+");
  private static final Pattern SEGMENT = Pattern.compile("(?<=[^/]/)[^/ ]+");

  private EscapedIds() {}

  /** Different values yield different segments, because the underscore itself is escaped. Empty for malformed text. */
  public static String escape(String value) {
    if (!UTF_8.newEncoder().canEncode(value))
      return "";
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

  /** Shows {@code ann_40example.org} in a SPIFFE ID as {@code ann@example.org}. Returns other text unchanged. */
  public static String toReadable(String id) {
    return mapSegments(id, segment -> {
      String text = ESCAPE.matcher(segment)
          .replaceAll(code -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(code.group(1)))));
      return ADDRESS.matcher(text).matches() && escape(text).equals(segment) ? text : segment;
    });
  }

  /** The inverse of {@link #toReadable}. */
  public static String fromReadable(String id) {
    return mapSegments(id, segment -> ADDRESS.matcher(segment).matches() ? escape(segment) : segment);
  }

  private static String mapSegments(String id, UnaryOperator<String> mapping) {
    return id.startsWith("spiffe://")
        ? SEGMENT.matcher(id).replaceAll(segment -> Matcher.quoteReplacement(mapping.apply(segment.group())))
        : id;
  }
}
