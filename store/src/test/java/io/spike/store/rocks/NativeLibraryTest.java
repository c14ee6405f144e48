package io.spike.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTest {

  /** As Linux tells it: a process that is killed can leave no file that has lost its name already. */
  @Test
  void theUnpackedLibraryIsGoneWhileItIsInUse() throws Exception {
    NativeLibrary.load();

    assertThat(Files.readAllLines(Path.of("/proc/self/maps"))).filteredOn(line -> line.contains("librocksdbjni"))
        .isNotEmpty().allMatch(line -> line.endsWith("(deleted)"));
  }

  @Test
  void aPlaceThatCannotBeUnpackedToIsNamedWithTheWayOut(@TempDir Path directory) {
    Path missing = directory.resolve("missing");

    assertThatThrownBy(() -> NativeLibrary.load(missing)).isInstanceOf(IOException.class)
        .hasMessageStartingWith(
            "cannot load the RocksDB native library from " + missing + " (set ROCKSDB_SHAREDLIB_DIR to use another");
  }
}
