package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the public codecs with {@code wire-format.tsv}, which was recorded from the hand-written codecs. Each line has a type,
 * a digest of its results for malformed variants of the sample, its result for an empty object, and a sample with every field set.
 * A new field that is omitted when empty changes none of these.
 */
class WireFormatTest {

  private static final Pattern FIELD = Pattern.compile("\"([\\w-]+)\":");
  private static final List<String> VALUES = List.of("null", "0", "-1", "256", "4294967297", "1.5", "true", "\"\"",
      "\"x\"", "\"QQ\"", "[]", "[null]", "[1]", "[{}]", "{}", "{\"1\":null}", "{\"x\":1}");

  record Golden(String type, String digest, String empty, String sample) {

    @Override
    public String toString() {
      return type;
    }
  }

  static List<Golden> goldens() throws IOException {
    try (InputStream in = Objects.requireNonNull(WireFormatTest.class.getResourceAsStream("/wire-format.tsv"))) {
      return new String(in.readAllBytes(), UTF_8).lines().map(line -> line.split("\t", -1))
          .map(cells -> new Golden(cells[0], cells[1], cells[2], cells[3])).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("goldens")
  void everyCodecMatchesGoldenFile(Golden golden) throws Exception {
    Codec<?> codec = Codecs.of(Class.forName("io.spike.api." + golden.type()));

    assertThat(roundTrip(codec, golden.sample())).isEqualTo(golden.sample());
    assertThat(roundTrip(codec, "{}")).isEqualTo(golden.empty());
    assertThat(digest(codec, golden.sample()))
        .as("results for missing, null, unknown, repeated and wrongly typed fields").isEqualTo(golden.digest());
  }

  static String digest(Codec<?> codec, String sample) throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    variants(sample).forEach(variant -> digest.update((roundTrip(codec, variant) + "\n").getBytes(UTF_8)));
    return HexFormat.of().formatHex(digest.digest(), 0, 8);
  }

  static List<String> variants(String sample) {
    List<String> variants = new ArrayList<>(VALUES);
    variants.add(sample.replace("spiffeidPattern", "spiffiedPattern"));
    variants.add(sample.replace("spiffiedPattern", "spiffeidPattern"));
    for (Matcher field = FIELD.matcher(sample); field.find();) {
      String before = sample.substring(0, field.start());
      String after = sample.substring(field.end());
      variants.add(before + "\"unknown\":" + after);
      variants.add(before + field.group().toUpperCase(Locale.ROOT) + after);
      for (String value : VALUES) {
        variants.add(before + field.group() + value + ",\"unknown\":" + after);
        variants.add(before + field.group() + value + "," + field.group() + after);
        variants.add(sample.substring(0, sample.length() - 1) + "," + field.group() + value + "}");
      }
      // Strict codecs stop at an unknown field, so also replace a scalar in place.
      VALUES.forEach(value -> variants.add(before + field.group() + after.replaceFirst("^(\"[^\"]*\"|\\w+)", value)));
    }
    return variants;
  }

  /** The re-encoded message, or a marker if it is rejected. Error texts are not part of the format. */
  static <T> String roundTrip(Codec<T> codec, String json) {
    try {
      return new String(codec.encode(codec.decode(json.getBytes(UTF_8))), UTF_8);
    } catch (BadMessageException _) {
      return "rejected";
    }
  }
}
