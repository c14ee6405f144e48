package io.spike.store.rocks;

import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads RocksDB's native library, 15 MB that every process unpacks from the jar. RocksDB deletes the file only on a
 * clean exit, so each killed node would leave a copy in the temporary directory.
 */
final class NativeLibrary {

  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);
  /** RocksDB's own variable for the directory to unpack to, if the temporary directory is unsuitable. */
  private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";
  private static boolean loaded;

  private NativeLibrary() {}

  /**
   * Loads the library once per process and leaves no file.
   *
   * @throws IOException if it cannot be unpacked to or loaded from the directory; the message is one sentence that
   *     names it
   */
  static synchronized void load() throws IOException {
    if (!loaded) {
      load(Path.of(System.getenv().getOrDefault(DIRECTORY_VARIABLE, System.getProperty("java.io.tmpdir"))));
      loaded = true;
    }
  }

  /** Unpacks the library below {@code directory}, even if it is already loaded. */
  static void load(Path directory) throws IOException {
    try {
      Path unpacked = Files.createTempDirectory(directory, "spike-rocksdb-");
      try {
        NativeLibraryLoader.getInstance().loadLibrary(unpacked.toString());
      } finally {
        deleteQuietly(unpacked);
      }
      RocksDB.loadLibrary();
    } catch (IOException | LinkageError e) {
      throw new IOException(
          "cannot load the RocksDB native library from " + directory + " (set " + DIRECTORY_VARIABLE
              + " to use another directory): "
              + e.getMessage(),
          e);
    }
  }

  /** Some network file systems cannot delete files that are in use. */
  private static void deleteQuietly(Path unpacked) {
    try {
      FileTrees.delete(unpacked);
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", unpacked, e.getMessage());
    }
  }
}
