package io.spike.store.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RowCacheTest {

  private static final int MAX_BYTES = 4000;

  private final RowCache cache = new RowCache(MAX_BYTES);
  private final Map<String, String> database = new HashMap<>();
  private int databaseReads;

  private @Nullable String get(String key) {
    return get(key, () -> {});
  }

  /** @param afterLookup runs between the database's response and its arrival in the cache */
  private @Nullable String get(String key, Runnable afterLookup) {
    byte[] value = cache.get(Family.HEADS, key.getBytes(UTF_8), () -> {
      databaseReads++;
      String stored = database.get(key);
      afterLookup.run();
      return stored == null ? null : stored.getBytes(UTF_8);
    });
    return value == null ? null : new String(value, UTF_8);
  }

  private void put(String key, String value) {
    write(key, () -> database.put(key, value));
  }

  private void write(String key, GuardedDatabase.Work work) {
    try {
      cache.write(List.of(Change.delete(Family.HEADS, key.getBytes(UTF_8))), work);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void presentAndAbsentRowsAreLookedUpOnce() {
    put("a", "1");
    for (int i = 0; i < 3; i++) {
      assertThat(get("a")).isEqualTo("1");
      assertThat(get("b")).isNull();
    }
    assertThat(databaseReads).isEqualTo(2);
  }

  @Test
  void readThatAWriteOvertakesIsNotCached() {
    put("a", "1");
    assertThat(get("a", () -> put("a", "2"))).isEqualTo("1");
    assertThat(get("a")).isEqualTo("2");
  }

  @Test
  void writeIsVisibleAsSoonAsTheDatabaseHasIt() {
    put("a", "1");
    get("a");
    write("a", () -> {
      assertThat(get("a")).isEqualTo("1");
      database.put("a", "2");
      assertThat(get("a")).isEqualTo("2");
    });
    assertThat(get("a")).isEqualTo("2");
  }

  @Test
  void clearAlsoDropsAReadInProgress() {
    put("a", "1");
    get("a", cache::clear);
    assertThat(cache.bytes()).isZero();
  }

  @Test
  void cachingResumesAfterAFailedWrite() {
    assertThatThrownBy(() -> write("a", () -> {
      throw new IOException("disk full");
    })).isInstanceOf(UncheckedIOException.class);
    get("a");
    get("a");
    assertThat(databaseReads).isOne();
  }

  @Test
  void scanDoesNotDisplaceARowInUse() {
    for (int i = 0; i < 200; i++) {
      get("hot");
      get("scanned-" + i);
    }
    assertThat(databaseReads).isEqualTo(201);
  }

  @Test
  void randomOperationsMatchTheDatabaseWithinTheSizeLimit() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String key = "k" + random.nextInt(30);
      String value = i + "x".repeat(random.nextInt(random.nextInt(50) == 0 ? 20_000 : 300));
      String expected = database.get(key);
      switch (random.nextInt(8)) {
        case 0 -> put(key, value);
        case 1 -> write(key, () -> database.remove(key));
        case 2 -> assertThat(get(key, () -> put(key, value))).isEqualTo(expected);
        default -> assertThat(get(key)).isEqualTo(expected);
      }
      assertThat(cache.bytes()).isBetween(0L, (long) MAX_BYTES);
    }
  }
}
