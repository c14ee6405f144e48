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
 * @param bodyOptions the words after the target, which describe the body
 * @param status 0 if the server fails the handshake instead of responding
 * @param type the response's content type, "" for JSON
 */
record WireExchange(String name, String caller, String method, String target, List<String> bodyOptions, String body,
    int status,
    String type, String expectedBody) {

  /** Placeholders for bytes that differ on every run. */
  private static final Map<String, String> VARYING = Map.of(
      "time", "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(?:\\.[0-9]{0,8}[1-9])?Z",
      "base64", "(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?",
      "blob", "(?s:.+)", "numbers", "(?:[0-9]{1,3},){31}[0-9]{1,3}");
  private static final Pattern OPEN = Pattern.compile("<(" + String.join("|", VARYING.keySet()) + ")(?:=([a-z]+))?>");
  private static final Pattern REPEATED = Pattern.compile("<([^<>*]+)\\*([0-9]+)>");
  private static final Pattern HEX = Pattern.compile("<hex ([0-9a-f]+)>");
  private static final String NO_RESPONSE = "none";

  /** All exchanges of a resource file, in order. */
  static List<WireExchange> of(String file) {
    try (InputStream in = Objects.requireNonNull(WireExchange.class.getResourceAsStream(file), file)) {
      String text = new String(in.readAllBytes(), UTF_8).lines().filter(line -> !line.startsWith("#"))
          .collect(Collectors.joining("\n"));
      return Arrays.stream(text.split("(?m)^=== ")).filter(part -> !part.isBlank()).map(WireExchange::parse).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static WireExchange parse(String text) {
    String[] lines = text.strip().split("\n");
    assertThat(lines).as(text).hasSize(5);
    String[] requestLine = lines[1].split(" ");
    String[] statusLine = lines[3].split(" ");
    return new WireExchange(lines[0].strip(), requestLine[0], requestLine[1], requestLine[2],
        List.of(requestLine).subList(3, requestLine.length), lines[2].equals("-") ? "" : lines[2],
        statusLine[1].equals(NO_RESPONSE) ? 0 : Integer.parseInt(statusLine[1]),
        statusLine.length > 2 ? statusLine[2] : "",
        lines[4].replace("\\n", "\n"));
  }

  /** The request body, with placeholders filled from the values in {@code captures} that earlier responses captured. */
  byte[] requestBody(Map<String, String> captures) {
    String filled = filled(body, captures);
    return bodyOptions.contains("octets") ? HexFormat.of().parseHex(filled) : filled.getBytes(UTF_8);
  }

  /** Asserts that {@code actual} matches the whole recorded response, and adds its named captures to {@code captures}. */
  void assertResponse(String actual, Map<String, String> captures) {
    Pattern expected = expected(filled(expectedBody, captures));
    assertThat(actual).matches(expected);
    Matcher found = expected.matcher(actual);
    if (found.matches()) {
      found.namedGroups().forEach((group, index) -> captures.put(group, found.group(index)));
    }
  }

  private static Pattern expected(String expectedBody) {
    return Pattern.compile(OPEN.matcher(Pattern.quote(expectedBody)).replaceAll(open -> {
      String varying = VARYING.get(open.group(1));
      return Matcher.quoteReplacement("\\E(" + (open.group(2) == null ? "?:" : "?<" + open.group(2) + ">") + varying
          + ")\\Q");
    }));
  }

  private static String filled(String text, Map<String, String> captures) {
    String filled = REPEATED.matcher(text).replaceAll(many -> many.group(1).repeat(Integer.parseInt(many.group(2))));
    filled = HEX.matcher(filled).replaceAll(hex -> numbers(HexFormat.of().parseHex(hex.group(1))));
    for (Map.Entry<String, String> known : captures.entrySet()) {
      filled = filled.replace("<" + known.getKey() + ">", known.getValue());
    }
    return filled;
  }

  private static String numbers(byte[] bytes) {
    return IntStream.range(0, bytes.length).mapToObj(i -> Integer.toString(Byte.toUnsignedInt(bytes[i])))
        .collect(Collectors.joining(","));
  }
}
