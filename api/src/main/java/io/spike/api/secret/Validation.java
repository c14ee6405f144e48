package io.spike.api.secret;

import io.spike.api.Limits;
import io.spike.api.SecretValues;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Input validation shared by the server and the CLI. Each method returns null if the value is valid, and otherwise a
 * message that names the field and the limit without quoting the value.
 */
public final class Validation {
  private static final Pattern TRANSIT_KEY_NAME = Pattern.compile("\\w(?:[\\w.-]{0,126}\\w)?");
  /** Characters that no client percent-encodes, so that a request's path can be matched as sent. */
  private static final Pattern MOUNT_PATH = Pattern.compile("(?:(?!\\.\\.?/)[\\w.-]+/)+");
  private static final int MAX_MOUNT_PATH_LENGTH = 128;

  private Validation() {}

  /**
   * A secret's path: 1 to 500 bytes of text, with slashes anywhere. Go SPIKE accepts only ASCII letters, digits and a
   * few symbols.
   */
  public static @Nullable String secretPath(String path) {
    return checkText("path", path, Limits.MAX_PATH_BYTES);
  }

  /** The further rules for the path of a secret that does not exist yet. */
  public static @Nullable String newSecretPath(String path) {
    return ("/" + path + "/").contains("//")
        ? "the path of a new secret must not start or end with a slash, or contain '//'; remove the extra slash"
        : newGoSecretPath(path);
  }

  /** Like {@link #newSecretPath}, but allows leading, trailing and doubled slashes, as Go SPIKE does. */
  public static @Nullable String newGoSecretPath(String path) {
    for (int i = 0; i < path.length(); i++) {
      if (isBlank(path.charAt(i))
          && (i == 0 || i == path.length() - 1 || path.charAt(i - 1) == '/' || path.charAt(i + 1) == '/'))
        return "the path of a new secret must not have white space at either end or next to a slash; remove it";
    }
    return null;
  }

  /** Includes the zero-width characters that come with text copied from a web page, a chat or the start of a file. */
  private static boolean isBlank(char c) {
    return Character.isSpaceChar(c) || "\u200b\u200e\u200f\u2060\ufeff".indexOf(c) >= 0;
  }

  /** A key name within a secret: 1 to 250 bytes of text, so that file, variable and property names are valid. */
  public static @Nullable String keyName(String name) {
    return checkText("key name", name, Limits.MAX_NAME_BYTES);
  }

  /** All names of {@code values}; null values are fine, Go SPIKE stores them as an empty version. */
  public static @Nullable String keyNames(@Nullable SecretValues values) {
    if (values == null)
      return null;
    for (String name : values.names()) {
      String error = keyName(name);
      if (error != null)
        return error;
    }
    return null;
  }

  /** The name of a policy: 1 to 250 bytes of text. */
  public static @Nullable String policyName(String name) {
    return checkText("name", name, Limits.MAX_NAME_BYTES);
  }

  public static boolean isTenantName(String name) {
    return name.matches("[a-z0-9][a-z0-9-]{0,62}");
  }

  /** A tenant's name. The message is a clause that follows the field. */
  public static @Nullable String tenantName(String name) {
    return isTenantName(name)
        ? null
        : "is not a valid tenant name: use at most 63 lowercase letters, digits and '-', starting with a letter or digit";
  }

  /** A zone name, empty for none. The message is a clause that follows the value. */
  public static @Nullable String zone(String name) {
    return name.matches("[A-Za-z0-9._-]{0,63}")
        ? null
        : "is not a valid zone name: use at most 63 letters, digits, dots, hyphens and underscores";
  }

  /** A policy's path pattern: 1 to 500 bytes of text. Does not check that it compiles. */
  public static @Nullable String pathPattern(String pattern) {
    return checkText("pathPattern", pattern, Limits.MAX_PATH_PATTERN_BYTES);
  }

  /** A policy's exclusions: at most 128, each like a {@linkplain #pathPattern path pattern}. */
  public static @Nullable String excludePatterns(List<String> patterns) {
    if (patterns.size() > Limits.MAX_EXCLUDE_PATTERNS)
      return "excludePatterns must have at most " + Limits.MAX_EXCLUDE_PATTERNS + " patterns, not " + patterns.size()
          + "; combine some with |";
    for (int i = 0; i < patterns.size(); i++) {
      String error = checkText("excludePatterns[" + i + "]", patterns.get(i), Limits.MAX_PATH_PATTERN_BYTES);
      if (error != null)
        return error;
    }
    return null;
  }

  /** A policy's SPIFFE ID pattern: 1 to 1000 bytes of text. Does not check that it compiles. */
  public static @Nullable String spiffeIdPattern(String pattern) {
    return checkText("spiffeidPattern", pattern, Limits.MAX_ID_PATTERN_BYTES);
  }

  /** A request id: 1 to 128 printable ASCII characters. */
  public static @Nullable String requestId(String id) {
    if (id.isEmpty() || id.length() > Limits.MAX_REQUEST_ID) {
      return "request ID must be 1 to " + Limits.MAX_REQUEST_ID + " characters long, not " + id.length();
    }
    for (int i = 0; i < id.length(); i++) {
      if (id.charAt(i) < 0x20 || id.charAt(i) > 0x7e)
        return "request ID must be printable ASCII";
    }
    return null;
  }

  /** Any text without control characters or lone surrogates, which UTF-8 cannot encode. */
  private static @Nullable String checkText(String field, String value, int maxBytes) {
    if (value.isEmpty())
      return field + " must not be empty";
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c >= ' ' && c < 0x7f)
        continue;
      if (Character.isISOControl(c))
        return field + " must not contain control characters such as newlines and tabs";
      if (Character.isHighSurrogate(c) && i + 1 < value.length() && Character.isLowSurrogate(value.charAt(i + 1))) {
        i++;
      } else if (Character.isSurrogate(c)) {
        return field + " is not well-formed Unicode text";
      }
    }
    return checkLength(field, value, maxBytes);
  }

  private static @Nullable String checkLength(String field, String value, int maxBytes) {
    int bytes = value.length() * 3 <= maxBytes ? 0 : value.getBytes(StandardCharsets.UTF_8).length;
    return bytes > maxBytes ? field + " must be at most " + maxBytes + " bytes long, not " + bytes : null;
  }

  /** Why a mount path, with its trailing slash, is malformed; null if it is not. */
  public static @Nullable String mountPath(String path) {
    if (path.length() > MAX_MOUNT_PATH_LENGTH + 1) {
      return "a mount path can have at most " + MAX_MOUNT_PATH_LENGTH + " characters";
    }
    return MOUNT_PATH.matcher(path).matches()
        ? null
        : "a mount path such as kv or team/kv must have only letters, digits, '_', '-' and '.', "
            + "and no empty, '.' or '..' segment";
  }

  /** Why the name of a transit key is invalid; null if it is valid. */
  public static @Nullable String transitKeyName(String name) {
    return TRANSIT_KEY_NAME.matcher(name).matches()
        ? null
        : "a key name must have 1 to 128 letters, digits, '_', '-' and '.', and cannot begin or end with '-' or '.'";
  }

  /** Why the time between a transit key's automatic rotations is invalid, in Vault's words; null if it is valid. */
  public static @Nullable String transitRotationPeriod(long nanos) {
    return nanos == 0 || nanos >= Duration.ofHours(1).toNanos()
        ? null
        : "auto rotate period must be 0 to disable or at least an hour";
  }
}
