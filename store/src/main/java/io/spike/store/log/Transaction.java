package io.spike.store.log;

import java.util.function.BiConsumer;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Buffers the row changes for one atomic database write; reads see the buffered changes. Not thread-safe. */
final class Transaction {

  private static final Comparator<Change> BY_KEY = (a, b) -> Arrays.compareUnsigned(a.key(), b.key());

  private final BiFunction<Family, byte[], byte @Nullable []> base;
  private final DeduplicationWindow.Scan rows;
  private final Map<Family, Map<ByteBuffer, Change>> staged = new EnumMap<>(Family.class);

  /** For point reads only. */
  Transaction(BiFunction<Family, byte[], byte @Nullable []> base) {
    this(base, (_, _, _, _) -> {
      throw new IllegalStateException("these rows do not support iteration");
    });
  }

  /** For whole batches; {@code rows} scans the rows as they were before the transaction. */
  Transaction(BiFunction<Family, byte[], byte @Nullable []> base, DeduplicationWindow.Scan rows) {
    this.base = base;
    this.rows = rows;
  }

  byte @Nullable [] get(Family family, byte[] key) {
    Change change = staged.getOrDefault(family, Map.of()).get(ByteBuffer.wrap(key));
    return change == null ? base.apply(family, key) : change.value();
  }

  /** Scans all heads (the stored current state of objects), grouped by tenant, except that staged heads come last. */
  void forEachHead(BiConsumer<byte[], byte[]> each) {
    Map<ByteBuffer, Change> changed = staged.getOrDefault(Family.HEADS, Map.of());
    rows.scan(Family.HEADS, new byte[0], new byte[0], (key, value) -> {
      if (!changed.containsKey(ByteBuffer.wrap(key))) {
        each.accept(key, value);
      }
      return true;
    });
    changed.values().forEach(change -> {
      byte[] value = change.value();
      if (value != null) {
        each.accept(change.key(), value);
      }
    });
  }

  void stage(Change change) {
    staged.computeIfAbsent(change.family(), _ -> new LinkedHashMap<>()).put(ByteBuffer.wrap(change.key()), change);
  }

  /** Merges in everything that a nested transaction staged. */
  void merge(Transaction nested) {
    nested.staged.values().forEach(changes -> changes.values().forEach(this::stage));
  }

  /** Sorted by family and key, which memtables insert faster. */
  List<Change> changes() {
    List<Change> all = new ArrayList<>();
    for (Map<ByteBuffer, Change> family : staged.values()) {
      int from = all.size();
      all.addAll(family.values());
      all.subList(from, all.size()).sort(BY_KEY);
    }
    return all;
  }
}
