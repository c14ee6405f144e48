package io.spike.store.log;

import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Buffers the row changes for one atomic database write; reads see the buffered changes. Not thread-safe. */
final class Transaction implements Rows {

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

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    Change change = staged.getOrDefault(family, Map.of()).get(ByteBuffer.wrap(key));
    return change == null ? base.apply(family, key) : change.value();
  }

  /** The row as it was before the transaction. */
  byte @Nullable [] getOriginal(Family family, byte[] key) {
    return base.apply(family, key);
  }

  @Override
  public void scan(Family family, byte[] prefix, byte[] from, Database.RowVisitor row) {
    Map<ByteBuffer, Change> changed = staged.getOrDefault(family, Map.of());
    Deque<Change> puts = changed.values().stream()
        .filter(change -> !change.isDelete() && Arrays.compareUnsigned(change.key(), from) >= 0
            && Arrays.equals(change.key(), 0, Math.min(prefix.length, change.key().length), prefix, 0, prefix.length))
        .sorted(BY_KEY).collect(Collectors.toCollection(ArrayDeque::new));
    boolean[] continues = {true};
    rows.scan(family, prefix, from, (key, value) -> {
      continues[0] = visitBefore(key, puts, row)
          && (changed.containsKey(ByteBuffer.wrap(key)) || row.visit(key, value));
      return continues[0];
    });
    if (continues[0]) {
      visitBefore(null, puts, row);
    }
  }

  /** Consumes the puts that sort before {@code key}, or all for null; false if the visitor stopped. */
  private static boolean visitBefore(byte @Nullable [] key, Deque<Change> puts, Database.RowVisitor row) {
    while (!puts.isEmpty() && (key == null || Arrays.compareUnsigned(puts.getFirst().key(), key) < 0)) {
      Change put = puts.removeFirst();
      if (!row.visit(put.key(), Objects.requireNonNull(put.value()))) {
        return false;
      }
    }
    return true;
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

  /** A view of the last change to each row of a family. */
  Collection<Change> changes(Family family) {
    return staged.getOrDefault(family, Map.of()).values();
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
