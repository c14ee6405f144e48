package io.spike.api.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.SecretValues;
import io.spike.api.secret.AttributeRules;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The type and data of the Kubernetes Secret that a secret of type {@code kubernetes} becomes. The sync controller
 * copies it, and the server uses it to warn writers. Closing it wipes the data.
 */
public final class KubernetesContent implements AutoCloseable {

  private static final String SECRET_TYPE = "spike.ist/secret-type";
  private static final String BASE64_KEYS = "spike.ist/base64-keys";
  /** Kubernetes turns these into credentials for its own API. */
  private static final Set<String> FORBIDDEN_TYPES = Set.of("kubernetes.io/service-account-token",
      "bootstrap.kubernetes.io/token");
  /** Helm trusts Secrets of these types as the records of its releases. */
  private static final String HELM_RELEASE_TYPES = "helm.sh/release.";
  private static final String TLS = "kubernetes.io/tls";
  private static final String REGISTRY = "kubernetes.io/dockerconfigjson";
  private static final String REGISTRY_KEY = ".dockerconfigjson";

  /** Kubernetes would reject the Secret, or must not get it. The message quotes no value. */
  public static final class InvalidException extends Exception {

    private InvalidException(String message) {
      super(message, null, false, false);
    }
  }

  private final String type;
  private final SortedMap<String, byte[]> data = new TreeMap<>();

  private KubernetesContent(String type) {
    this.type = type;
  }

  /** @param json the values in their stored form; null for a version without values */
  public static KubernetesContent of(SecretAttributes attributes, byte @Nullable [] json) throws InvalidException {
    KubernetesContent content = new KubernetesContent(type(attributes));
    try {
      content.read(attributes, json);
      content.requireKeysOfType();
      return content;
    } catch (InvalidException e) {
      content.close();
      throw e;
    }
  }

  /** The Secret's type, such as {@code Opaque}. */
  public static String type(SecretAttributes attributes) throws InvalidException {
    String type = attributes.annotations().getOrDefault(SECRET_TYPE, "").strip();
    if (FORBIDDEN_TYPES.contains(type) || type.startsWith(HELM_RELEASE_TYPES)) {
      throw new InvalidException(
          "the Secret type " + AttributeRules.quote(type) + " is not allowed; change the annotation " + SECRET_TYPE);
    }
    return type.isEmpty() ? "Opaque" : type;
  }

  /** Why these values would not be copied, or not work in Kubernetes; empty if they are fine or of another type. */
  public static String warning(SecretAttributes attributes, byte[] json) {
    if (attributes.type() != SecretType.KUBERNETES) {
      return "";
    }
    try (KubernetesContent content = of(attributes, json)) {
      return content.findUnusableValue()
          .map(problem -> "this version will be copied to Kubernetes, but cannot be used there: " + problem).orElse("");
    } catch (InvalidException e) {
      return "this version will not be copied to Kubernetes: " + e.getMessage();
    }
  }

  /** The data as the Kubernetes API encodes it. */
  public SortedMap<String, String> toBase64() {
    SortedMap<String, String> encoded = new TreeMap<>();
    data.forEach((key, value) -> encoded.put(key, Base64.getEncoder().encodeToString(value)));
    return encoded;
  }

  private void read(SecretAttributes attributes, byte @Nullable [] json) throws InvalidException {
    Set<String> binary = Stream.of(attributes.annotations().getOrDefault(BASE64_KEYS, "").split(",")).map(String::strip)
        .filter(key -> !key.isEmpty()).collect(Collectors.toCollection(TreeSet::new));
    try (SecretValues values = json == null ? null : ValuesJson.decode(json)) {
      if (values != null) {
        for (String key : values.names()) {
          byte[] value = Objects.requireNonNull(values.utf8(key));
          data.put(key, binary.remove(key) ? decodeBase64(key, value) : value.clone());
        }
      }
    } catch (BadMessageException ignored) {
      throw new InvalidException("the value is not a JSON object");
    }
    if (!binary.isEmpty()) {
      throw new InvalidException("the annotation " + BASE64_KEYS + " lists keys that the secret does not have: "
          + AttributeRules.quote(String.join(", ", binary)));
    }
  }

  private static byte[] decodeBase64(String key, byte[] text) throws InvalidException {
    byte[] compact = new byte[text.length];
    int length = 0;
    for (byte next : text) {
      // base64(1) wraps its output.
      if (next != ' ' && (next < '\t' || next > '\r')) {
        compact[length++] = next;
      }
    }
    byte[] encoded = Arrays.copyOf(compact, length);
    try {
      return Base64.getDecoder().decode(encoded);
    } catch (IllegalArgumentException ignored) {
      throw new InvalidException(
          "the key " + AttributeRules.quote(key) + " is listed in " + BASE64_KEYS + ", but its value is not base64");
    } finally {
      Arrays.fill(compact, (byte) 0);
      Arrays.fill(encoded, (byte) 0);
    }
  }

  /** The API server's rules for its built-in types, and no stricter: whatever it accepts is copied. */
  private void requireKeysOfType() throws InvalidException {
    switch (type) {
      case TLS -> {
        require("tls.crt");
        require("tls.key");
      }
      case REGISTRY -> requireJson(REGISTRY_KEY);
      case "kubernetes.io/dockercfg" -> requireJson(".dockercfg");
      case "kubernetes.io/ssh-auth" -> {
        if (require("ssh-privatekey").length == 0) {
          throw new InvalidException("the key ssh-privatekey is empty");
        }
      }
      case "kubernetes.io/basic-auth" -> {
        if (!data.containsKey("username") && !data.containsKey("password")) {
          throw new InvalidException("the Secret type " + type + " requires the key username or password");
        }
      }
      default -> {
      }
    }
  }

  private byte[] require(String key) throws InvalidException {
    byte[] value = data.get(key);
    if (value == null) {
      throw new InvalidException("the Secret type " + type + " requires the key " + key);
    }
    return value;
  }

  private void requireJson(String key) throws InvalidException {
    if (!isJson(require(key), json -> json.isObject() || json.isNull())) {
      throw new InvalidException("the key " + key + " must hold a JSON object, without a byte order mark");
    }
  }

  /** Kubernetes accepts these mistakes, and placeholders for a certificate are common, so they do not stop the copy. */
  private Optional<String> findUnusableValue() throws InvalidException {
    if (type.equals(TLS) && !hasCertificate(require("tls.crt"))) {
      return Optional.of("the key tls.crt does not hold a PEM certificate");
    }
    if (type.equals(TLS) && indexOf(require("tls.key"), "PRIVATE KEY-----") < 0) {
      return Optional.of("the key tls.key does not hold a PEM private key");
    }
    if (type.equals(REGISTRY) && !isJson(require(REGISTRY_KEY),
        json -> json.isObject() && json.members().getOrDefault("auths", RawJson.NULL).isObject())) {
      return Optional.of("the key " + REGISTRY_KEY + " has no object \"auths\" with the registries' credentials");
    }
    return Optional.empty();
  }

  private static boolean isJson(byte[] text, Predicate<RawJson> isExpected) {
    // Kubernetes does not skip a byte order mark.
    if (text.length > 0 && text[0] < 0) {
      return false;
    }
    try (RawJson json = RawJson.parse(text)) {
      return isExpected.test(json);
    } catch (BadMessageException ignored) {
      return false;
    }
  }

  private static boolean hasCertificate(byte[] pem) {
    int start = indexOf(pem, "-----BEGIN CERTIFICATE-----");
    try {
      return start >= 0 && CertificateFactory.getInstance("X.509")
          .generateCertificate(new ByteArrayInputStream(pem, start, pem.length - start)) != null;
    } catch (CertificateException ignored) {
      return false;
    }
  }

  /** Avoids a String, which could not be wiped. */
  private static int indexOf(byte[] value, String ascii) {
    byte[] text = ascii.getBytes(US_ASCII);
    return IntStream.rangeClosed(0, value.length - text.length)
        .filter(start -> Arrays.equals(value, start, start + text.length, text, 0, text.length)).findFirst().orElse(-1);
  }

  @Override
  public void close() {
    data.values().forEach(value -> Arrays.fill(value, (byte) 0));
  }
}
