package io.spike.store.rocks;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/**
 * Finds the table file that prevents a store from opening. RocksDB blames the manifest for any error during opening.
 * Stateless.
 */
final class DamagedTables {

  private static final Pattern TABLE_NAME = Pattern.compile("\\S+\\.sst");
  private static final Pattern MANIFEST_HINT = Pattern.compile(" The file \\S+ may be corrupted$");

  private DamagedTables() {}

  /**
   * A clause that names the table that caused {@code failure}; empty if the cause is something else. Reads all tables.
   */
  static Optional<String> find(Path directory, RocksDBException failure) {
    Status status = failure.getStatus();
    if (status == null || status.getCode() != Status.Code.Corruption) {
      return Optional.empty();
    }
    String message = Database.describe(failure);
    Matcher manifestHint = MANIFEST_HINT.matcher(message);
    if (TABLE_NAME.matcher(message).find()) {
      return Optional.of(manifestHint.replaceFirst(""));
    }
    for (Path table : tables(directory)) {
      try (Options options = new Options(); SstFileReader reader = new SstFileReader(options)) {
        reader.open(table.toString());
        reader.verifyChecksum();
      } catch (RocksDBException e) {
        return Optional.of("table " + table + " is damaged: " + Database.describe(e));
      }
    }
    return Optional.empty();
  }

  private static List<Path> tables(Path directory) {
    List<Path> tables = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.sst")) {
      found.forEach(tables::add);
    } catch (IOException _) {
      // Fall back to RocksDB's own message.
      tables.clear();
    }
    tables.sort(null);
    return tables;
  }
}
