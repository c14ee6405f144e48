package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the optimized loops with plain implementations, on seeded random text. */
class TextPrimitivesTest {

  private static final int ROUNDS = 5_000;
  private static final List<String> ASCII = List.of("\\", "\\n", "\\\"", "%", "%2F", "+", " -p", " ", "\n", "\r\n",
      "\t",
      "-", "-----", "://", ":", "]", "$", "a", "Zq9", "?>~");

  private final Random random = new Random(1);

  private String text() {
    return random.ints(random.nextInt(40), 0, ASCII.size() + 1)
        .mapToObj(i -> i < ASCII.size() ? ASCII.get(i) : "ܥ€\0").collect(Collectors.joining());
  }

  /** Gives a slice, and its content with one character for each byte. */
  private void forEachSlice(BiConsumer<Slice, String> check) {
    for (int round = 0; round < ROUNDS; round++) {
      byte[] bytes = text().getBytes(UTF_8);
      int from = random.nextInt(bytes.length / 3 + 1);
      int to = random.nextInt(from, bytes.length + 1);
      check.accept(new Slice(bytes, from, to), new String(bytes, from, to - from, ISO_8859_1));
    }
  }

  @Test
  void indexOfMatchesString() {
    forEachSlice((slice, plain) -> ASCII.forEach(sought -> {
      int start = random.nextInt(slice.to + 6);
      int expected = plain.indexOf(sought, start - slice.from);
      assertThat(slice.indexOf(sought, start)).isEqualTo(expected < 0 ? slice.to : slice.from + expected);
    }));
  }

  @Test
  void hashIgnoresSurroundingBytes() {
    KeyedHash hash = new KeyedHash(1, 2);
    forEachSlice((slice, _) -> assertThat(hash.of(slice.bytes, slice.from, slice.to))
        .isEqualTo(hash.of(Arrays.copyOfRange(slice.bytes, slice.from, slice.to), 0, slice.length())));
  }

  @Test
  void joinLinesMatchesPattern() {
    forEachSlice((slice, plain) -> assertThat(Encodings.joinLines(slice))
        .isEqualTo(plain.replaceAll("\\\\[A-Za-z]?|[ \t\r\n\0]", "").getBytes(ISO_8859_1)));
  }

  @Test
  void base64OfAnyTextIsDecoded() {
    List<Base64.Encoder> encoders = List.of(Base64.getMimeEncoder(), Base64.getUrlEncoder().withoutPadding());
    for (int round = 0; round < ROUNDS; round++) {
      byte[] plain = ("token" + text()).getBytes(UTF_8);
      assertThat(Encodings.decodeBase64(new Slice(encoders.get(round % 2).encode(plain)))).isEqualTo(plain);
    }
  }
}
