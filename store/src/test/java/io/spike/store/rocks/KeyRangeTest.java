package io.spike.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.rocks.SmallFiles.TableFile;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyRangeTest {

  private static final List<TableFile> FILES = IntStream.of(5, 1, 4, 2, 3, 6, 7)
      .mapToObj(key -> new TableFile(new byte[]{(byte) key}, 10)).toList();

  private static List<String> split(KeyRange range) {
    return range.split(FILES, 20).stream().map(each -> Arrays.toString(each.from()) + Arrays.toString(each.to()))
        .toList();
  }

  @Test
  void slicesLeaveNoGap() {
    assertThat(split(KeyRange.ALL)).containsExactly("null[3]", "[3][5]", "[5][7]", "[7]null");
    assertThat(split(new KeyRange(new byte[]{2}, new byte[]{5}))).containsExactly("[2][4]", "[4][5]");
    assertThat(split(new KeyRange(new byte[]{8}, new byte[]{9}))).containsExactly("[8][9]");
  }
}
