package io.spike.store.rocks;

import static io.spike.store.rocks.SmallFiles.MAX_BYTES;
import static io.spike.store.rocks.SmallFiles.MIN_FILES;
import static io.spike.store.rocks.SmallFiles.SMALL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.rocks.SmallFiles.TableFile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SmallFilesTest {

  private final List<TableFile> files = new ArrayList<>();

  private void add(int count, long bytes) {
    for (int i = 0; i < count; i++) {
      files.add(new TableFile(new byte[]{(byte) files.size()}, bytes));
    }
  }

  @Test
  void largeFileSeparatesSmallOnes() {
    add(MIN_FILES - 1, 1);
    add(1, SMALL_BYTES);
    add(MIN_FILES - 1, 1);
    assertThat(SmallFiles.select(files)).isEmpty();

    add(1, 1);
    assertThat(SmallFiles.select(files)).isEqualTo(files.subList(MIN_FILES, 2 * MIN_FILES));
  }

  @Test
  void selectsInUnsignedKeyOrderUpToTheSizeLimit() {
    add(250, MAX_BYTES / 128);
    assertThat(SmallFiles.select(files.reversed())).isEqualTo(files.subList(0, 128));
  }
}
