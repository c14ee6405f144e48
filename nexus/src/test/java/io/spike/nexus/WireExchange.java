package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One recorded request and response. {@code exchanges.txt} describes the format.
 *
 * @param how the words after the target, which describe the body
 * @param status 0 if the server fails the handshake instead of responding
 * @param type the response's content type, "" for JSON
 */
record WireExchange(String name, String caller, String method, String target, List<String> how, String body, int status,
    String type, String answer) {

  /** Placeholders for bytes that differ on every run. */
  private static final Map<String, String> VARYING = Map.of(
      "time", "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(?:\\.[0-9]{0,8}[1-9])?Z",
      "base64", "(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?",
      "blob", "(?s:.+)", "numbers", "(?:[0-9]{1,3},){31}[0-9]{1,3}");
  private static final Pattern OPEN = Pattern.compile("<(" + String.join("|", VARYING.keySet()) + ")(?:=([a-z]+))?>");
  private static final Pattern REPEATED = Pattern.compile("<([^<>*]+)\\*([0-9]+)>");
  private static final Pattern HEX = Pattern.compile("<hex ([0-9a-f]+)>");
  private static final String NO_ANSWER = "none";

  /** All exchanges of a resource file, in order. */
  static List<WireExchange> of(String file) {
    try (InputStream in = Objects.requireNonNull(WireExchange.class.getResourceAsStream(file), file)) {
      String text = new String(in.readAllBytes(), UTF_8).lines().filter(line -> !line.startsWith("#"))
          .collect(Collectors.joining("\n"));
      return Arrays.stream(text.split("(?m)^=== ")).filter(part -> !part.isBlank()).map(WireExchange::parsed).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static WireExchange parsed(String text) {
    String[] lines = text.strip().split("\n");
    assertThat(lines).as(text).hasSize(5);
    String[] asked = lines[1].split(" ");
    String[] told = lines[3].split(" ");
    return new WireExchange(lines[0].strip(), asked[0], asked[1], asked[2],
        List.of(asked).subList(3, asked.length), lines[2].equals("-") ? "" : lines[2],
        told[1].equals(NO_ANSWER) ? 0 : Integer.parseInt(told[1]), told.length > 2 ? told[2] : "",
        lines[4].replace("\\n", "\n"));
  }

  /** The request body, with placeholders filled from the values in {@code seen} that earlier responses captured. */
  byte[] sent(Map<String, String> seen) {
    String filled = filled(body, seen);
    return how.contains("octets") ? HexFormat.of().parseHex(filled) : filled.getBytes(UTF_8);
  }

  /** Asserts that {@code actual} matches the whole recorded response, and adds its named captures to {@code seen}. */
  void authorize(String actual, Map<String, String> seen) {
    Pattern expected = expected(filled(answer, seen));
    assertThat(actual).matches(expected);
    Matcher found = expected.matcher(actual);
    if (found.matches()) {
      found.namedGroups().forEach((group, index) -> seen.put(group, found.group(index)));
    }
  }

  private static Pattern expected(String answer) {
    return Pattern.compile(OPEN.matcher(Pattern.quote(answer)).replaceAll(open -> {
      String varying = VARYING.get(open.group(1));
      return Matcher.quoteReplacement("\\E(" + (open.group(2) == null ? "?:" : "?<" + open.group(2) + ">") + varying
          + ")\\Q");
    }));
  }

  private static String filled(String text, Map<String, String> seen) {
    String filled = REPEATED.matcher(text).replaceAll(many -> many.group(1).repeat(Integer.parseInt(many.group(2))));
    filled = HEX.matcher(filled).replaceAll(hex -> numbers(HexFormat.of().parseHex(hex.group(1))));
    for (Map.Entry<String, String> known : seen.entrySet()) {
      filled = filled.replace("<" + known.getKey() + ">", known.getValue());
    }
    return filled;
  }

  private static String numbers(byte[] bytes) {
    return IntStream.range(0, bytes.length).mapToObj(i -> Integer.toString(Byte.toUnsignedInt(bytes[i])))
        .collect(Collectors.joining(","));
  }
}
