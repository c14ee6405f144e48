package io.spike.rotator;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The secrets of {@code organization.yaml}, rendered with the present value of each credential. */
final class Organization {

  private static final Pattern PLACEHOLDER = Pattern.compile("<<([\\w-]+)>>");
  private static final String ALPHANUMERIC = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

  /** By the name of the credential. */
  final Map<String, String> values = new TreeMap<>();
  private final Map<?, ?> file;
  private final Random random = new Random(1);

  Organization() throws IOException {
    try (InputStream in = Organization.class.getResourceAsStream("organization.yaml")) {
      file = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromInputStream(in);
    }
    child(file, "credentials").keySet().forEach(name -> generate(name.toString()));
  }

  private static Map<?, ?> child(Map<?, ?> parent, String name) {
    return (Map<?, ?>) Objects.requireNonNull(parent.get(name));
  }

  /** Gives a credential a new value, as its provider would. */
  String generate(String credential) {
    Map<?, ?> shape = child(child(file, "credentials"), credential);
    String alphabet = switch (String.valueOf(shape.get("alphabet"))) {
      case "hex" -> "0123456789abcdef";
      case "base64" -> ALPHANUMERIC + "+/";
      default -> ALPHANUMERIC;
    };
    String value = shape.get("prefix")
        + random.ints(Long.parseLong(String.valueOf(shape.get("length"))), 0, alphabet.length())
            .mapToObj(at -> alphabet.substring(at, at + 1)).collect(Collectors.joining());
    values.put(credential, value);
    return value;
  }

  Optional<String> databaseUser(String credential) {
    return Optional.ofNullable(child(child(file, "credentials"), credential).get("databaseUser")).map(Object::toString);
  }

  List<String> paths() {
    return child(file, "secrets").keySet().stream().map(Object::toString).toList();
  }

  Map<String, String> secret(String path) {
    Map<String, String> secret = new TreeMap<>();
    child(child(file, "secrets"), path).forEach((key, template) -> secret.put(key.toString(),
        PLACEHOLDER.matcher(template.toString())
            .replaceAll(match -> Matcher.quoteReplacement(values.get(match.group(1))))));
    return secret;
  }

  List<String> readBy(String leaver) {
    return ((List<?>) Objects.requireNonNull(child(file, "leavers").get(leaver))).stream().map(Object::toString)
        .toList();
  }

  List<String> credentialsIn(String text) {
    return values.entrySet().stream().filter(each -> text.contains(each.getValue())).map(Map.Entry::getKey).toList();
  }
}
