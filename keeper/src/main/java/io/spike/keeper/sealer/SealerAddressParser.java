package io.spike.keeper.sealer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.config.ConfigException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the value of a sealer setting. Errors never quote an attribute's value, which might be a PIN. */
final class SealerAddressParser {

  private static final Pattern KMS_ARN = Pattern.compile("arn:[a-z-]+:kms:([a-z0-9-]+):.+");
  private static final List<String> LOOPBACK_HOSTS = List.of("localhost", "127.0.0.1", "[::1]");

  private final String setting;

  /** @param setting its name, for errors */
  SealerAddressParser(String setting) {
    this.setting = setting;
  }

  SealerAddress parse(String text) throws ConfigException {
    if (text.startsWith("/")) {
      return new SealerAddress.Program(Path.of(text));
    }
    int colon = text.indexOf(':');
    String rest = text.substring(colon + 1);
    return switch (colon < 0 ? "" : text.substring(0, colon)) {
      case KeyFileSealer.KIND -> new SealerAddress.KeyFile(absolutePath(rest, "the key file"));
      case AwsKmsSealer.KIND -> parseAwsKms(rest);
      case Pkcs11Sealer.KIND -> parsePkcs11(rest);
      default ->
        throw error("expected aws-kms:KEY, pkcs11:ATTRIBUTES, key-file:PATH or the absolute path of a program");
    };
  }

  private SealerAddress parseAwsKms(String text) throws ConfigException {
    String[] sections = text.split("\\?", 2);
    String key = sections[0];
    if (!key.matches("[A-Za-z0-9][A-Za-z0-9:/_-]*")) {
      throw error("expected the key's ARN, ID or alias after aws-kms:");
    }
    Map<String, String> attributes = attributes(sections.length == 1 ? "" : sections[1], List.of("region", "endpoint"));
    Matcher arn = KMS_ARN.matcher(key);
    String keyRegion = arn.matches() ? arn.group(1) : "";
    String region = attributes.getOrDefault("region", keyRegion);
    if (!region.matches("[a-z0-9-]+")) {
      throw error("give the key's ARN, or add its region, as in aws-kms:alias/spike?region=eu-west-1");
    }
    if (!keyRegion.isEmpty() && !keyRegion.equals(region)) {
      throw error("the key is in " + keyRegion + ", not " + region + "; remove the region attribute");
    }
    return new SealerAddress.AwsKms(key, region, endpoint(attributes.get("endpoint")));
  }

  private @Nullable URI endpoint(@Nullable String text) throws ConfigException {
    if (text == null) {
      return null;
    }
    String rule = "the endpoint receives the shard, so it must be an https URL, or an http URL on loopback";
    try {
      URI endpoint = new URI(text);
      if (endpoint.getHost() == null || !("https".equals(endpoint.getScheme())
          || ("http".equals(endpoint.getScheme()) && LOOPBACK_HOSTS.contains(endpoint.getHost())))) {
        throw error(rule);
      }
      return endpoint;
    } catch (URISyntaxException _) {
      throw error(rule);
    }
  }

  /** The attributes of RFC 7512 that the JDK can honor. It cannot select a token by label. */
  private SealerAddress parsePkcs11(String text) throws ConfigException {
    Map<String, String> attributes = attributes(text,
        List.of("object", "slot-id", "slot-index", "module-path", "pin-source"));
    String label = attributes.getOrDefault("object", "");
    String slotId = attributes.get("slot-id");
    String slotIndex = attributes.get("slot-index");
    if (label.isEmpty()) {
      throw error("the attribute object must be the key's label");
    }
    if (slotId != null && slotIndex != null) {
      throw error("give either slot-id or slot-index");
    }
    String module = attributes.getOrDefault("module-path", "");
    // These have a meaning in the provider's configuration.
    if (module.chars().anyMatch(c -> c < ' ' || c == '"' || c == '\\' || c == '$')) {
      throw error("module-path must not contain quotes, backslashes, dollar signs or control characters");
    }
    return new SealerAddress.Pkcs11(absolutePath(module, "module-path"),
        slot(slotId != null ? slotId : slotIndex != null ? slotIndex : "0"), slotId == null, label,
        absolutePath(attributes.getOrDefault("pin-source", "").replaceFirst("^file:(//)?", ""), "pin-source"));
  }

  private int slot(String text) throws ConfigException {
    if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > Integer.MAX_VALUE) {
      throw error("the slot must be a decimal number up to " + Integer.MAX_VALUE);
    }
    return Integer.parseInt(text);
  }

  private Map<String, String> attributes(String text, List<String> known) throws ConfigException {
    Map<String, String> attributes = new HashMap<>();
    for (String attribute : text.isEmpty() ? new String[0] : text.split("[;?&]", -1)) {
      String[] pair = attribute.split("=", 2);
      if (pair.length < 2 || !known.contains(pair[0])) {
        throw error((pair.length < 2 ? "an attribute has no value" : "'" + pair[0] + "' is not supported")
            + "; the attributes are " + String.join(", ", known));
      }
      if (attributes.put(pair[0], percentDecode(pair[0], pair[1])) != null) {
        throw error(pair[0] + " is given more than once");
      }
    }
    return attributes;
  }

  private String percentDecode(String name, String value) throws ConfigException {
    try {
      return URLDecoder.decode(value.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      throw error(name + " has an invalid percent encoding");
    }
  }

  private Path absolutePath(String text, String what) throws ConfigException {
    if (!text.startsWith("/") || text.indexOf('\0') >= 0) {
      throw error(what + " must be an absolute path");
    }
    return Path.of(text);
  }

  private ConfigException error(String problem) {
    return new ConfigException(setting + ": " + problem);
  }
}
