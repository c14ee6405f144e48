package io.spike.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EscapedIdsTest {

  @Test
  void addressIsShownReadablyAndAcceptedBack() {
    String id = "spiffe://a_40b/people/" + EscapedIds.escape("dave_o'neil+x@example.org");
    assertThat(EscapedIds.toReadable(id)).isEqualTo("spiffe://a_40b/people/dave_o'neil+x@example.org");
    assertThat(EscapedIds.fromReadable(EscapedIds.toReadable(id))).isEqualTo(id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"_61nn_40example.org", "a_b_40example.org", "x_2fann_40example.org", "a_1b_40b", "web_24",
      "_d0_b0_40b"})
  void lookalikeStaysEscaped(String segment) {
    assertThat(EscapedIds.toReadable("spiffe://a/" + segment)).isEqualTo("spiffe://a/" + segment);
  }
}
