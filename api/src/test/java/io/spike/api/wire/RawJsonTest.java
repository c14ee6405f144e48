package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RawJsonTest {

  private static RawJson json(String text) throws BadMessageException {
    return RawJson.parse(text.getBytes(UTF_8));
  }

  @Test
  void parseStripsOnlyWhitespaceBetweenTokens() throws Exception {
    assertThat(json(" { \"a b\" : [ 1.0 , 1e3 ,\n\"\\\" ,\\u00e9\" ] } ").text())
        .isEqualTo("{\"a b\":[1.0,1e3,\"\\\" ,\\u00e9\"]}");
    assertThatThrownBy(() -> json("{\"a\":1}{")).isInstanceOf(BadMessageException.class);
    assertThatThrownBy(() -> json("{\"a\":01}")).isInstanceOf(BadMessageException.class);
  }

  @Test
  void sortedNamesMatchDecodedValues() throws Exception {
    byte[] stored = "{\"\\ud83d\\ude00\":1,\"\uff21\":{\"x\":2},\"b\\\"\":\"\",\"\":3,\"\\u0061\":4,\"a\":5}"
        .getBytes(UTF_8);
    assertThat(ValuesJson.sortedNames(stored)).hasSize(5)
        .containsExactlyElementsOf(Objects.requireNonNull(ValuesJson.decode(stored)).names());
    assertThat(ValuesJson.sortedNames("null".getBytes(UTF_8))).isEmpty();
  }

  @Test
  void membersAndElementsIgnorePunctuationInStrings() throws Exception {
    RawJson value = json("{\"a\":\"}],:\\\\\",\"b\":[{},[]],\"\\u0063\":{},\"a\":2}");
    assertThat(value.members().keySet()).containsExactly("a", "b", "c");
    assertThat(value.members().get("a")).hasToString("RawJson[1 bytes]");
    assertThat(json("[]").elements()).isEmpty();
    assertThat(json("[1,\"a,b\",[2,3]]").elements()).extracting(RawJson::text).containsExactly("1", "a,b", "[2,3]");
  }

  /** The examples of RFC 7386, appendix A. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      {"a":"b"}         | {"a":"c"}          | {"a":"c"}
      {"a":"b"}         | {"b":"c"}          | {"a":"b","b":"c"}
      {"a":"b"}         | {"a":null}         | {}
      {"a":"b","b":"c"} | {"a":null}         | {"b":"c"}
      {"a":["b"]}       | {"a":"c"}          | {"a":"c"}
      {"a":"c"}         | {"a":["b"]}        | {"a":["b"]}
      {"a":{"b":"c"}}   | {"a":{"b":"d","c":null}} | {"a":{"b":"d"}}
      {"a":[{"b":"c"}]} | {"a":[1]}          | {"a":[1]}
      ["a","b"]         | ["c","d"]          | ["c","d"]
      {"a":"b"}         | ["c"]              | ["c"]
      {"a":"foo"}       | null               | null
      {"a":"foo"}       | "bar"              | "bar"
      {"e":null}        | {"a":1}            | {"e":null,"a":1}
      [1,2]             | {"a":"b","c":null} | {"a":"b"}
      {}                | {"a":{"bb":{"ccc":null}}} | {"a":{"bb":{}}}
      """)
  void mergePatchFollowsRfc7386(String target, String patch, String result) throws Exception {
    assertThat(new String(json(target).patched(json(patch)), UTF_8)).isEqualTo(result);
  }
}
