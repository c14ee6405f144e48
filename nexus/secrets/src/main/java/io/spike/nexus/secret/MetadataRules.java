package io.spike.nexus.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MetadataFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates a secret's custom metadata before it is written, through any API. The limits and the messages are Vault's.
 */
public final class MetadataRules {

  private static final int MAX_KEYS = 64;
  private static final int MAX_NON_SECRET_KEYS = 512;
  private static final int MAX_KEY_BYTES = 128;
  private static final int MAX_VALUE_BYTES = 512;
  private static final String ERROR_PREFIX = "custom_metadata validation failed: ";
  private static final Pattern CREDENTIAL_NAME = Pattern
      .compile("(?i).*(passw(or)?d|passphrase|secret|token|(api|private|secret|access)[-_.]?key)");

  private MetadataRules() {}

  /** A warning if any of these custom metadata keys is named like a credential. */
  public static Optional<String> credentialWarning(Collection<String> keys) {
    return keys.stream().filter(key -> key.length() <= MAX_KEY_BYTES && CREDENTIAL_NAME.matcher(key).matches()).sorted()
        .findFirst().map(key -> "the custom metadata '" + key + "' is named like a credential, but auditors can read "
            + "metadata, and it stays in the history; if it is one, rotate it and store it as a value");
  }

  /** Checks only what changes, so that a value written under other rules does not block unrelated updates. */
  static void validate(MetadataFields old, MetadataFields next) throws Failure {
    List<String> keys = next.nonSecretKeys();
    if (!old.nonSecretKeys().containsAll(keys) && (keys.size() > MAX_NON_SECRET_KEYS
        || keys.stream()
            .anyMatch(key -> key.isEmpty() || key.getBytes(UTF_8).length > MAX_KEY_BYTES || !isPrintable(key)))) {
      throw Failure
          .badRequest(
              "a secret or tenant can have at most " + MAX_NON_SECRET_KEYS + " non-secret keys, each of 1 to "
                  + MAX_KEY_BYTES
                  + " bytes of printable text");
    }
    List<String> violations = next.customMetadata().equals(old.customMetadata())
        ? List.of()
        : violations(next.customMetadata());
    if (!violations.isEmpty()) {
      throw Failure.invalid(violations);
    }
  }

  private static List<String> violations(Map<String, String> custom) {
    if (custom.size() > MAX_KEYS) {
      return List.of(ERROR_PREFIX + "payload must contain at most " + MAX_KEYS + " keys, provided " + custom.size());
    }
    List<String> violations = new ArrayList<>();
    custom.forEach((key, value) -> {
      checkLength(violations, "length of key \"" + key + "\"", "key", key, MAX_KEY_BYTES);
      checkLength(violations, "length of value for key \"" + key + "\"", "value", value, MAX_VALUE_BYTES);
      if (!isPrintable(key)) {
        violations.add(ERROR_PREFIX + "a key contains unprintable characters");
      }
      if (!isPrintable(value)) {
        violations.add(ERROR_PREFIX + "value for key \"" + key + "\" contains unprintable characters");
      }
    });
    return violations;
  }

  private static void checkLength(List<String> violations, String subject, String kind, String text, int max) {
    int length = text.getBytes(UTF_8).length;
    if (length == 0 || length > max) {
      violations.add(ERROR_PREFIX + subject + " is " + length + " but must be 0 < len(" + kind + ") <= " + max);
    }
  }

  private static boolean isPrintable(String text) {
    return text.codePoints().noneMatch(c -> Character.isISOControl(c) || !Character.isDefined(c)
        || (Character.isSpaceChar(c) && c != ' '));
  }
}
