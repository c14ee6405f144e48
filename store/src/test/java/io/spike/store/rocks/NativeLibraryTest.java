package io.spike.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTest {

  /** The file is unlinked while it is mapped, so a killed process leaves nothing behind. */
  @Test
  void unpackedLibraryIsDeletedAfterLoad() throws Exception {
    NativeLibrary.load();

    assertThat(Files.readAllLines(Path.of("/proc/self/maps"))).filteredOn(line -> line.contains("librocksdbjni"))
        .isNotEmpty().allMatch(line -> line.endsWith("(deleted)"));
  }

  @Test
  void unpackFailureNamesDirectoryAndFix(@TempDir Path directory) {
    Path missing = directory.resolve("missing");

    assertThatThrownBy(() -> NativeLibrary.load(missing)).isInstanceOf(IOException.class)
        .hasMessageStartingWith(
            "cannot load the RocksDB native library from " + missing + " (set ROCKSDB_SHAREDLIB_DIR to use another");
  }
}
