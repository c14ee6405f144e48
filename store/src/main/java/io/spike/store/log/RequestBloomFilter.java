package io.spike.store.log;

import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Bloom filters over the recent request IDs that are kept to detect retries, so that most new requests need no database
 * lookup. Only a cache: on a possible match, the caller reads the store. Not thread-safe.
 *
 * <p>Each filter covers a fixed number of records and is dropped with the last of them, or earlier, oldest first, to
 * stay within 16 MiB.
 */
final class RequestBloomFilter {

  private static final int RECORDS_PER_FILTER = 1 << 19;
  private static final int MAX_FILTERS = 16;

  private final int recordsPerFilter;
  private final int maxFilters;
  private final Deque<Filter> filters = new ArrayDeque<>();
  /** Records up to this sequence may be in the store and in no filter. */
  private long unfilteredUpTo;

  /** At 16 bits per record, a full filter has a false-positive rate below 1%. */
  private static final class Filter {
    private final long[] words;
    private int records;
    private long lastSequence;

    Filter(int records) {
      words = new long[records / 4];
    }

    boolean mightContain(long hash) {
      long bits = bits(hash);
      return (words[word(hash)] & bits) == bits;
    }

    void add(long hash) {
      words[word(hash)] |= bits(hash);
      records++;
    }

    private int word(long hash) {
      return (int) hash & words.length - 1;
    }

    /** Four bits of a word. */
    private static long bits(long hash) {
      return 1L << (hash >>> 40) | 1L << (hash >>> 46) | 1L << (hash >>> 52) | 1L << (hash >>> 58);
    }
  }

  /** Starts with no filters; {@code sequence} is the newest entry in the store. */
  RequestBloomFilter(long sequence) {
    this(sequence, RECORDS_PER_FILTER, MAX_FILTERS);
  }

  /**
   * As {@link #RequestBloomFilter(long)}, with at most {@code maxFilters} filters of {@code records} each, a power of
   * two from 4 on.
   */
  RequestBloomFilter(long sequence, int records, int maxFilters) {
    unfilteredUpTo = sequence;
    this.recordsPerFilter = records;
    this.maxFilters = maxFilters;
  }

  /**
   * Whether there is definitely no record under this key.
   *
   * @param key key of a record by request
   * @param expiredUpTo sequence up to which the window has removed every record
   */
  boolean isDefinitelyNew(byte[] key, long expiredUpTo) {
    if (expiredUpTo < unfilteredUpTo) {
      return false;
    }
    long hash = hash(key);
    for (Filter filter : filters) {
      if (filter.mightContain(hash)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Called with each change that was written, in the order of keys; {@code expiredUpTo} as in {@link #isDefinitelyNew}.
   */
  void onWritten(Change change, long expiredUpTo) {
    byte[] key = change.value();
    if (change.family() != Family.REQUESTS || change.key()[0] != RowKeys.BY_AGE || key == null) {
      return;
    }
    while (!filters.isEmpty() && filters.getFirst().lastSequence <= expiredUpTo) {
      filters.removeFirst();
    }
    if (filters.isEmpty() || filters.getLast().records == recordsPerFilter) {
      if (filters.size() == maxFilters) {
        unfilteredUpTo = filters.removeFirst().lastSequence;
      }
      filters.addLast(new Filter(recordsPerFilter));
    }
    Filter filter = filters.getLast();
    filter.add(hash(key));
    filter.lastSequence = RowKeys.sequenceOfAgeKey(change.key());
  }

  /** A key ends with a blinded request ID, which is a MAC and therefore effectively random. */
  private static long hash(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }
}
