package io.spike.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.WriteJsonRequest;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedJsonTest {

  private static final Codec<WriteJsonRequest> CODEC = SecretEndpoints.WRITE_JSON.requestCodec();

  private static WriteJsonRequest request(String data) {
    return new WriteJsonRequest("\u00e4\ud83d\ude00", data.getBytes(UTF_8), false, OptionalLong.of(3));
  }

  @Test
  void embeddedObjectKeepsExactText() throws BadMessageException {
    for (String data : List.of("{}", "{\"b\":-0.10E+2,\"a\":[{},\"}\\\" \ud83d\ude00\"],\"c\":\"\\u0041\"}",
        "{\"long\":\"" + "x".repeat(100_000) + "\"}")) {
      WriteJsonRequest decoded = CODEC.decode(CODEC.encode(request(data)));

      assertThat(decoded.data()).asString(UTF_8).isEqualTo(data);
      assertThat(decoded.cas()).hasValue(3);
    }
  }

  @Test
  void encodeRejectsDataThatIsNotOneJsonObject() {
    for (String data : List.of("", "[]", "null", "{", "{},\"patch\":true")) {
      assertThatThrownBy(() -> CODEC.encode(request(data))).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"a":1,"b":["<"]} | {"b":["\\u003c"],"a":1} | true
      {"a":1}           | {"a":"1"}               | false
      {"a":1}           | {"a":1.0}               | false
      {"a":null}        | {"b":null}              | false
      {"a":1}           | {"a":1,"b":1}           | false
      [1,2]             | [2,1]                   | false
      "a"               | "b"                     | false
      """)
  void equivalenceIgnoresOnlyKeyOrderAndEscapes(String left, String right, boolean equivalent) {
    RawJson a = RawJson.of(left.getBytes(UTF_8));
    RawJson b = RawJson.of(right.getBytes(UTF_8));

    assertThat(a.isEquivalent(b)).isEqualTo(equivalent);
    assertThat(b.isEquivalent(a)).isEqualTo(equivalent);
  }
}
