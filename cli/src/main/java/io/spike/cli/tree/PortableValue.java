package io.spike.cli.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Limits;
import io.spike.api.wire.RawJson;
import java.util.Arrays;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/** Decides whether a value survives tools that load and rewrite a JSON or YAML file, such as sops, jq and yq. */
final class PortableValue {

  private static final JsonFactory JSON = JsonFactory.builder()
      .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  /** Numbers that keep their digits when they are parsed and printed as doubles. */
  private static final Pattern STABLE_NUMBER = Pattern
      .compile("0|-?[1-9][0-9]{0,14}|-?(?:0|[1-9][0-9]{0,5})\\.[0-9]{0,3}[1-9]");

  /** Text that sops corrupts in YAML: multi-line text that starts with white space, and YAML 1.1's additional line breaks. */
  private static final Pattern UNSTABLE_TEXT = Pattern.compile("\\A(?:\\n|[ \\t][^\\n]*+\\n)|[\\x85\\u2028\\u2029]");

  private PortableValue() {}

  static boolean isPortable(RawJson data) {
    byte[] bytes = data.bytes();
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), bytes)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        boolean portable = switch (token) {
          case PROPERTY_NAME -> isPortableKey(parser.currentName());
          case VALUE_STRING -> isPortableText(parser.getString());
          case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> STABLE_NUMBER.matcher(parser.getString()).matches();
          default -> true;
        };
        if (!portable)
          return false;
      }
      return true;
    } catch (JacksonException _) {
      // A duplicate key, or a name or number that exceeds a parser's usual limits.
      return false;
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  /** YAML limits the length of a key, and sops rewrites a quoted {@code <<} as a merge key. */
  private static boolean isPortableKey(String key) {
    return key.getBytes(UTF_8).length <= Limits.MAX_NAME_BYTES && !key.equals("<<") && isPortableText(key);
  }

  /** A stored sops ciphertext would make the file look encrypted. */
  private static boolean isPortableText(String text) {
    return UTF_8.newEncoder().canEncode(text) && !UNSTABLE_TEXT.matcher(text).find()
        && !text.startsWith("ENC[AES256_GCM,");
  }
}
