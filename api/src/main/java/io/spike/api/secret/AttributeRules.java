package io.spike.api.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.kubernetes.KubernetesNames;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates a secret's type, labels, annotations and validity period ({@link SecretAttributes}), for the server and the
 * CLI. Each check returns null for valid input, and otherwise an error message that starts with the name of the field.
 */
public final class AttributeRules {

  private static final int MAX_ENTRIES = 64;
  private static final int MAX_ANNOTATION_BYTES = 32 * 1024;
  private static final int MAX_SPIFFE_ID_LENGTH = 2048;
  private static final int MAX_QUOTED = 80;
  private static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59.999999999Z");
  private static final Pattern SPIFFE_ID = Pattern
      .compile("spiffe://[a-z0-9._-]++(?:/(?!\\.\\.?(?:/|$))[A-Za-z0-9._-]++)++");
  private static final String NAME_RULE = "at most 63 letters, digits, '-', '_' and '.', starting and ending with a letter or digit";

  private AttributeRules() {}

  /** The attributes of the secret at {@code path}. */
  public static @Nullable String check(String path, SecretAttributes attributes) {
    return firstError(checkWorkloadBinding(attributes), checkLabels(attributes.labels()),
        checkAnnotations(attributes.annotations()),
        checkValidityPeriod(attributes), attributes.type() == SecretType.KUBERNETES ? checkKubernetesPath(path) : null);
  }

  /** The key names of a secret of this type. */
  public static @Nullable String keys(SecretType type, Collection<String> keys) {
    return keys.stream().filter(key -> type == SecretType.KUBERNETES && !KubernetesNames.isDataKey(key)).findFirst()
        .map(key -> "value has the key " + quote(key)
            + ", but the keys of a kubernetes secret may contain only letters, "
            + "digits, '-', '_' and '.'")
        .orElse(null);
  }

  /** A timestamp; null is valid. */
  public static @Nullable String time(String field, @Nullable Instant time) {
    return time != null && (time.isBefore(Instant.EPOCH) || time.isAfter(MAX_TIME))
        ? field + " must be in the years 1970 to 9999"
        : null;
  }

  private static @Nullable String checkWorkloadBinding(SecretAttributes attributes) {
    String id = attributes.spiffeId();
    if (attributes.type() != SecretType.WORKLOAD) {
      return id.isEmpty() ? null : "spiffeId is allowed only for the type workload";
    }
    if (id.isEmpty()) {
      return "spiffeId is required for the type workload";
    }
    return id.length() <= MAX_SPIFFE_ID_LENGTH && SPIFFE_ID.matcher(id).matches()
        ? null
        : "spiffeId must be one workload's SPIFFE ID, such as spiffe://example.org/ns/web/sa/shop, and not a pattern";
  }

  private static @Nullable String checkLabels(Map<String, String> labels) {
    return firstError(checkEntryKeys("labels", labels),
        labels.entrySet().stream().filter(label -> !KubernetesNames.isLabelValue(label.getValue())).findFirst()
            .map(label -> "labels has an invalid value for " + quote(label.getKey()) + ": use " + NAME_RULE)
            .orElse(null));
  }

  private static @Nullable String checkAnnotations(Map<String, String> annotations) {
    long bytes = 0;
    for (Map.Entry<String, String> annotation : annotations.entrySet()) {
      if (!UTF_8.newEncoder().canEncode(annotation.getValue())) {
        return "annotations has a value for " + quote(annotation.getKey()) + " that is not well-formed Unicode text";
      }
      bytes += annotation.getKey().length() + annotation.getValue().getBytes(UTF_8).length;
    }
    return bytes > MAX_ANNOTATION_BYTES
        ? "annotations must total at most " + MAX_ANNOTATION_BYTES + " bytes, not " + bytes
        : checkEntryKeys("annotations", annotations);
  }

  private static @Nullable String checkEntryKeys(String field, Map<String, String> entries) {
    if (entries.size() > MAX_ENTRIES) {
      return field + " must have at most " + MAX_ENTRIES + " entries, not " + entries.size();
    }
    return entries.keySet().stream().filter(key -> !KubernetesNames.isLabelKey(key)).findFirst()
        .map(key -> field + " has the invalid key " + quote(key) + ": use " + NAME_RULE
            + ", with an optional prefix such as example.org/")
        .orElse(null);
  }

  private static @Nullable String checkValidityPeriod(SecretAttributes attributes) {
    Instant start = attributes.notBefore();
    return firstError(time("notBefore", start), time("expirationDate", attributes.expirationDate()),
        start != null && attributes.isExpired(start) ? "expirationDate must be later than notBefore" : null);
  }

  private static @Nullable String checkKubernetesPath(String path) {
    Optional<SecretLocation> location = SecretLocation.parse(path);
    if (location.isEmpty()) {
      return "type kubernetes requires the path tenants/TENANT/clusters/CLUSTER/namespaces/NAMESPACE/secrets/NAME or "
          + "tenants/TENANT/clusters/CLUSTER/global_secrets/NAME";
    }
    if (!location.get().isGlobal() && !KubernetesNames.isDnsLabel(location.get().namespace())) {
      return "type kubernetes requires a valid namespace name: at most 63 lowercase letters, digits and '-'";
    }
    return KubernetesNames.isSubdomain(location.get().name())
        ? null
        : "type kubernetes requires a valid Secret name: at most 253 lowercase letters, digits, '-' and '.'";
  }

  /** Shortens and quotes a name for an error message, which is printable ASCII. */
  public static String quote(String name) {
    return "'" + name.substring(0, Math.min(name.length(), MAX_QUOTED)).replaceAll("[^ -~]", "?") + "'";
  }

  private static @Nullable String firstError(@Nullable String... messages) {
    for (String message : messages) {
      if (message != null) {
        return message;
      }
    }
    return null;
  }

  /** The warning for a version that is written outside the secret's validity period; empty inside it. */
  public static String validityWarning(SecretAttributes attributes, Instant now) {
    return attributes.isValid(now)
        ? ""
        : "the secret is outside its validity period, so this version cannot be read now; change the period with "
            + "'spike secret metadata put' and " + (attributes.isExpired(now) ? "--expiration-date" : "--not-before");
  }
}
