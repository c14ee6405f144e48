package io.spike.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineDiffTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      abc   | abc   | []
      abc   | axc   | [-2, +2]
      abc   | xabc  | [+1]
      aa    | a     | [-2]
      abcde | xbcye | [-1, +1, -4, +4]
      abc   | bca   | [-1, +3]
      """)
  void marksOnlyChangedLines(String before, String after, String expected) {
    assertThat(LineDiff.compare(lines(before), lines(after), () -> false)).hasToString(expected);
  }

  @Test
  void largeTextsNeedBoundedMemory() {
    assertThat(LineDiff.compare(Collections.nCopies(100_000, "a"), Collections.nCopies(100_000, "b"), () -> false))
        .hasSize(200_000);
  }

  private static List<String> lines(String letters) {
    return letters.chars().mapToObj(Character::toString).toList();
  }
}
