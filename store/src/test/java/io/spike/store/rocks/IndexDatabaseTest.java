package io.spike.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.files.DamagedException;
import io.spike.store.rocks.IndexDatabase.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Derived data can always be rebuilt: damage is reported, is never mistaken for an absent row, and is cleared with the
 * rows.
 */
class IndexDatabaseTest {

  private static final byte[] KEY = {1};

  @TempDir
  private Path directory = Path.of("");

  @BeforeEach
  void writeOne() throws IOException {
    try (IndexDatabase rows = IndexDatabase.open(directory)) {
      rows.write(List.of(new Row(KEY, new byte[100])));
    }
  }

  private Path table() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
    }
  }

  @Test
  void prefixScanHandlesTrailingFfBytes() throws Exception {
    List<byte[]> keys = List.of(new byte[]{2}, new byte[]{2, -1}, new byte[]{2, -1, 5}, new byte[]{3},
        new byte[]{-1, -1});
    try (IndexDatabase rows = IndexDatabase.open(directory)) {
      rows.write(keys.stream().map(key -> new Row(key, KEY)).toList());
      assertThat(Stream.of(new byte[]{2}, new byte[]{2, -1}, new byte[]{-1}, new byte[0]).map(prefix -> {
        List<byte[]> found = new ArrayList<>();
        rows.scan(prefix, prefix, (key, _) -> found.add(key));
        return found.size();
      })).containsExactly(3, 2, 1, 6);
    }
  }

  @Test
  void unreadableRowIsNotTreatedAsAbsent() throws Exception {
    Path table = table();
    byte[] flipped = Files.readAllBytes(table);
    flipped[20] ^= 1;
    Files.write(table, flipped);
    try (IndexDatabase rows = IndexDatabase.open(directory)) {
      assertThatThrownBy(() -> rows.getAll(List.of(KEY))).hasCauseInstanceOf(DamagedException.class)
          .hasMessageContaining("index " + directory + " cannot be read: ");
      assertThat(rows.isDamaged()).isTrue();

      rows.clear();
      assertThat(rows.isDamaged()).isFalse();
      assertThat(rows.getAll(List.of(KEY))).isEqualTo(Collections.singletonList(null));
      rows.write(List.of(new Row(KEY, new byte[]{7})));
      assertThat(rows.get(KEY)).containsExactly(7);
    }
  }

  /** Otherwise RocksDB would read freed memory and crash the process. */
  @Test
  void closeWaitsForReadersAndRejectsNewOnes() throws Exception {
    IndexDatabase rows = IndexDatabase.open(directory);
    Semaphore reading = new Semaphore(0);
    Semaphore resume = new Semaphore(0);
    FutureTask<Integer> read = new FutureTask<>(() -> {
      List<byte[]> found = new ArrayList<>();
      rows.scan(new byte[0], new byte[0], (key, _) -> {
        reading.release();
        resume.acquireUninterruptibly();
        return found.add(key);
      });
      return found.size();
    });
    Thread.ofPlatform().start(read);
    reading.acquire();
    Thread closing = Thread.ofPlatform().start(rows::close);
    while (closing.isAlive() && closing.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    assertThat(closing.isAlive()).isTrue();
    resume.release();
    assertThat(read.get()).isEqualTo(1);
    closing.join();
    assertThatThrownBy(() -> rows.get(KEY)).hasMessageContaining("index " + directory + " is closed");
    assertThatThrownBy(rows::clear).hasMessageContaining("is closed");
    assertThat(rows.isDamaged()).isFalse();
  }

  @Test
  void damagedDatabaseIsRecreatedOnOpen() throws Exception {
    Files.delete(table());
    try (IndexDatabase rows = IndexDatabase.open(directory)) {
      assertThat(rows.get(KEY)).isNull();
    }
    Path file = Files.createFile(directory.resolve("file"));
    assertThatThrownBy(() -> IndexDatabase.open(file)).isInstanceOf(IOException.class);
    assertThat(file).exists();
  }
}
