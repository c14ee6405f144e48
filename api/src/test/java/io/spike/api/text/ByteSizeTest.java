package io.spike.api.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByteSizeTest {

  @ParameterizedTest
  @CsvSource({"0,0", "0.1,1", "65536,65536", "64KiB,65536", "1.5 GiB,1610612736", "2Gi,2147483648", "2GB,2000000000"})
  void parsesBinaryAndDecimalUnits(String text, long bytes) {
    assertThat(ByteSize.parse(text)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1", "GiB", "2m", "1e9", "9999999999TiB"})
  void rejectsOtherText(String text) {
    assertThatThrownBy(() -> ByteSize.parse(text)).hasMessageContaining("is not a size");
  }
}
