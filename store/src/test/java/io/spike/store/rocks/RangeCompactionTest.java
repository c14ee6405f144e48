package io.spike.store.rocks;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RangeCompactionTest {

  private static final byte[] FROM = {0};
  private static final byte[] KEY = {1};
  private static final byte[] TO = {2};
  private static final int VALUE_BYTES = 100_000;

  @TempDir
  private Path directory = Path.of("");

  private Database openWithOverwrittenRow() throws IOException {
    Database database = Database.open(directory);
    for (int i = 0; i < 2; i++) {
      database.write(List.of(Change.put(Family.PAYLOADS, KEY, new byte[VALUE_BYTES])));
      database.flush();
    }
    return database;
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems poll, and miss short-lived files")
  void writesEachFileOnce() throws Exception {
    try (Database database = openWithOverwrittenRow();
        WatchService watcher = directory.getFileSystem().newWatchService()) {
      directory.register(watcher, ENTRY_CREATE);
      database.compact(Family.PAYLOADS, FROM, TO, new Cancellation());
      Files.createFile(directory.resolve("end"));
      List<String> created = new ArrayList<>();
      while (!created.contains("end")) {
        WatchKey key = watcher.take();
        key.pollEvents().forEach(event -> created.add(String.valueOf(event.context())));
        key.reset();
      }
      assertThat(created).filteredOn(name -> name.endsWith(".sst")).hasSize(1);
      assertThat(database.bytes()).isLessThan(2L * VALUE_BYTES);
    }
  }

  @Test
  void canceledCompactionLeavesDatabaseUsable() throws Exception {
    try (Database database = openWithOverwrittenRow()) {
      Cancellation cancellation = new Cancellation();
      cancellation.cancel();
      assertThatIOException().isThrownBy(() -> database.compact(Family.PAYLOADS, FROM, TO, cancellation));
      assertThat(database.bytes()).isGreaterThan(2L * VALUE_BYTES);

      database.write(List.of(Change.put(Family.PAYLOADS, KEY, KEY)));
      database.compact(Family.PAYLOADS, FROM, TO, new Cancellation());
      assertThat(database.get(Family.PAYLOADS, KEY)).isEqualTo(KEY);
      assertThat(database.bytes()).isLessThan(VALUE_BYTES);
    }
  }
}
