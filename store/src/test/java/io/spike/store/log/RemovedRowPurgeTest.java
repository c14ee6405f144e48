package io.spike.store.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.entry.PayloadType;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.ForwardCursor;
import io.spike.store.rocks.KeyRange;
import io.spike.store.rocks.RowKeys;
import io.spike.store.segment.SegmentKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the files themselves. */
class RemovedRowPurgeTest {
  private static final Pattern MARKER = Pattern.compile("<value (\\d+)>");
  private static final byte[] PROGRESS_ROW = SegmentKeys.prefix(SegmentKeys.PROGRESS);

  @TempDir
  private Path directory = Path.of("");
  private final GuardedDatabase rows = new GuardedDatabase(Path.of("store"));
  private final Map<ByteBuffer, Integer> current = new HashMap<>();
  private int written;

  @BeforeEach
  void open() throws IOException {
    rows.open(Database.open(directory));
  }

  @AfterEach
  void close() {
    rows.close();
  }

  @Test
  @Tag("slow")
  void rewritesOnlyFilesNearRemovedValues() throws Exception {
    int count = 5000;
    for (int i = 0; i < count; i++) {
      put(key(i), 64 << 10);
      put(PROGRESS_ROW, 32);
    }
    purge();
    Map<Path, Long> before = tables();

    delete(key(1));
    put(key(count / 2), 32);
    put(key(count), 32);
    put(PROGRESS_ROW, 32);
    purge();

    assertThat(valuesInFiles()).isEqualTo(Set.copyOf(current.values()));
    long total = sum(before);
    before.keySet().removeAll(tables().keySet());
    assertThat(sum(before)).as("bytes rewritten").isLessThan(total / 3);
  }

  @Test
  void erasesVersionsThatASnapshotKeptInOneFile() throws Exception {
    put(key(1), 32);
    try (StoreSnapshot _ = rows.snapshot()) {
      put(key(1), 32);
      rows.flush();
    }
    assertThat(valuesInFiles()).containsExactlyInAnyOrder(1, 2);

    purge();

    assertThat(valuesInFiles()).containsExactly(2);
  }

  @Test
  void erasesAValueWhoseRowIsDeletedAgainDuringTheErasure() throws Exception {
    put(key(1), 32);
    purge();
    delete(key(1));
    FutureTask<Set<Integer>> remaining = new FutureTask<>(() -> {
      purge();
      return valuesInFiles();
    });

    try (StoreSnapshot _ = rows.snapshot()) {
      startAndAwaitPause(remaining);
      delete(key(1));
    }

    assertThat(remaining.get()).isEmpty();
  }

  @Test
  void reportsReplacedFilesThatAScanStillUses() throws Exception {
    put(key(1), 32);
    rows.flush();
    Database database = rows.read(open -> open);
    try (ForwardCursor _ = database.cursor(Family.PAYLOADS)) {
      delete(key(1));
      database.compact(Family.PAYLOADS);

      assertThat(valuesInFiles()).containsExactly(1);
      assertThat(database.deleteReplacedFiles(Family.PAYLOADS)).isFalse();
    }
    purge();
    assertThat(valuesInFiles()).isEmpty();
  }

  @Test
  void waitsForScanThatUsesReplacedFiles() throws Exception {
    put(key(1), 32);
    rows.flush();
    FutureTask<Set<Integer>> remaining = new FutureTask<>(() -> {
      purge();
      return valuesInFiles();
    });

    try (ForwardCursor _ = rows.read(open -> open.cursor(Family.PAYLOADS))) {
      delete(key(1));
      startAndAwaitPause(remaining);
    }

    assertThat(remaining.get()).isEmpty();
  }

  @Test
  void failsOnFullDiskAndSucceedsLater(@TempDir Path elsewhere) throws Exception {
    // The purge measures the free space when it is created, and a missing directory has none.
    Path moved = Files.move(directory, elsewhere.resolve("moved"));
    RemovedRowPurge withoutRoom = new RemovedRowPurge(rows, _ -> false);
    Files.move(moved, directory);
    put(key(1), 32);
    rows.flush();
    delete(key(1));

    assertThatThrownBy(withoutRoom::run).isInstanceOf(IOException.class).hasMessageContaining("the disk has no room");

    purge();
    assertThat(valuesInFiles()).isEmpty();
  }

  @Test
  void failsIfStoreWasReplaced() throws Exception {
    RemovedRowPurge purge = new RemovedRowPurge(rows, RewriteRunner.IMMEDIATE);
    close();
    open();

    assertThatThrownBy(purge::run).isInstanceOf(StoreClosedException.class).hasMessageContaining("was replaced");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void filesHoldExactlyTheCurrentValuesAfterAnyHistory(long seed) throws Exception {
    Random random = new Random(seed);
    int next = 1;
    for (int round = 0; round < 12; round++) {
      Optional<StoreSnapshot> snapshot = Optional.empty();
      for (int step = random.nextInt(60); step >= 0; step--) {
        byte[] old = key(random.nextBoolean() ? next - 1 : random.nextInt(next));
        switch (random.nextInt(12)) {
          case 0 -> delete(old);
          case 1 -> put(old, 32);
          case 2 -> put(PROGRESS_ROW, 32);
          case 3 -> rows.flush();
          case 4 -> rows.compact(RewriteRunner.IMMEDIATE, Family.PAYLOADS, new KeyRange(old, old));
          case 5 -> snapshot = snapshot.or(() -> Optional.of(rows.snapshot()));
          default -> put(key(next++), 32 + random.nextInt(4096));
        }
      }
      snapshot.ifPresent(StoreSnapshot::close);
      if (random.nextInt(4) == 0) {
        close();
        open();
      }
      purge();
      assertThat(valuesInFiles()).as("round %d", round).isEqualTo(Set.copyOf(current.values()));
    }
  }

  private void purge() throws IOException, InterruptedException {
    new RemovedRowPurge(rows, RewriteRunner.IMMEDIATE).run();
  }

  private static void startAndAwaitPause(Runnable erasure) {
    Thread thread = Thread.ofPlatform().start(erasure);
    while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
  }

  private static byte[] key(long sequence) {
    return RowKeys.payload(sequence, PayloadType.VALUE);
  }

  private void put(byte[] key, int bytes) throws IOException {
    current.put(ByteBuffer.wrap(key), ++written);
    rows.write(List
        .of(Change.put(Family.PAYLOADS, key, Arrays.copyOf(("<value " + written + ">").getBytes(ISO_8859_1), bytes))));
  }

  private void delete(byte[] key) throws IOException {
    current.remove(ByteBuffer.wrap(key));
    rows.write(List.of(Change.delete(Family.PAYLOADS, key)));
  }

  private Map<Path, Long> tables() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".sst"))
          .collect(Collectors.toMap(file -> file, file -> file.toFile().length()));
    }
  }

  private static long sum(Map<Path, Long> files) {
    return files.values().stream().mapToLong(Long::longValue).sum();
  }

  private Set<Integer> valuesInFiles() throws IOException {
    Set<Integer> found = new HashSet<>();
    Set<Path> files = tables().keySet();
    try {
      for (Path file : files) {
        MARKER.matcher(Files.readString(file, ISO_8859_1)).results()
            .forEach(match -> found.add(Integer.valueOf(match.group(1))));
      }
    } catch (NoSuchFileException _) {
      // A background compaction has moved its rows.
      return valuesInFiles();
    }
    return found;
  }
}
