package io.spike.store.log;

import io.spike.store.entry.Header;
import io.spike.store.proposal.Outcome;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * The store remembers each request ID for 20 minutes, to recognize retries. This class encodes those records and finds
 * the expired ones, oldest first. Caches only scan positions: results depend only on the store. Not thread-safe.
 */
final class Window {

  /** How long a request id is remembered, nanoseconds of log time. */
  static final long LENGTH = 20L * 60 * 1_000_000_000;
  /** Maximum records removed per entry. */
  static final int PER_ENTRY = 64;
  static final int FETCH = 1024;

  /**
   * One record.
   *
   * @param sequence of the first entry of the request
   * @param requestKey its key by request
   */
  record Expired(long logTime, long sequence, byte[] requestKey) {

    byte[] ageKey() {
      return Keys.age(logTime, sequence);
    }
  }

  /** Reads rows of the store as it was before the batch. */
  @FunctionalInterface
  interface Scan {
    void scan(Family family, byte[] prefix, byte[] from, Database.Row row);
  }

  private final Scan store;
  private final List<Expired> fetched = new ArrayList<>();
  private byte[] from = {Keys.BY_AGE};
  private long oldest = Long.MIN_VALUE;
  /** The log time of the batch's first entry, refused or not. */
  private long first = Long.MAX_VALUE;
  private int next;
  private long removed;

  Window(Scan store) {
    this.store = store;
  }

  /**
   * Called before a batch; drops what the previous batch took. Prefetched records stay valid, since newer ones sort
   * after them.
   */
  void begin() {
    first = Long.MAX_VALUE;
    if (next == 0) {
      return;
    }
    Expired last = fetched.get(next - 1);
    removed = last.sequence;
    from = after(last.ageKey());
    fetched.subList(0, next).clear();
    oldest = Long.MIN_VALUE;
    next = 0;
  }

  /** Sequence of the newest record that batches before this one removed, and with it every older one; 0 when there was none. */
  long removed() {
    return removed;
  }

  /** The position of the next {@link #take}, for {@link #rewind}. */
  int mark() {
    return next;
  }

  /** Returns the records taken since {@code mark}, because the proposal was rejected. */
  void rewind(int mark) {
    next = mark;
    // Its log time is unused now, and the next entry may have an earlier one.
    oldest = Long.MIN_VALUE;
  }

  /** The records that an entry of this log time removes. */
  List<Expired> take(long logTime) {
    first = Math.min(first, logTime);
    List<Expired> taken = new ArrayList<>();
    while (taken.size() < PER_ENTRY && logTime - LENGTH > nextTime(logTime)) {
      taken.add(fetched.get(next++));
    }
    return taken;
  }

  private long nextTime(long logTime) {
    if (next < fetched.size()) {
      return fetched.get(next).logTime;
    }
    if (oldest > logTime - LENGTH) {
      return oldest;
    }
    byte[] start = next == 0 ? from : after(fetched.get(next - 1).ageKey());
    int before = fetched.size();
    store.scan(Family.REQUESTS, new byte[]{Keys.BY_AGE}, start, (key, value) -> {
      ByteBuffer in = ByteBuffer.wrap(key, 1, 16);
      fetched.add(new Expired(in.getLong(), in.getLong(), value));
      return fetched.size() < before + FETCH;
    });
    // Nothing older exists, and nothing that this batch adds is older than its first entry.
    oldest = fetched.size() == before ? first : Long.MIN_VALUE;
    return next < fetched.size() ? fetched.get(next).logTime : oldest;
  }

  private static byte[] after(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** The value of a record by request: u64 sequence, u16 count, u64 log time. */
  static byte[] record(long sequence, int count, long logTime) {
    return ByteBuffer.allocate(18).putLong(sequence).putShort((short) count).putLong(logTime).array();
  }

  /** The outcome of the request that a {@link #record} stands for, as a retry receives it. */
  static Outcome.Accepted outcome(byte[] record, LongFunction<Header> entries) {
    ByteBuffer in = ByteBuffer.wrap(record);
    long sequence = in.getLong();
    List<Header> headers = LongStream.range(sequence, sequence + Short.toUnsignedInt(in.getShort())).mapToObj(entries)
        .toList();
    return new Outcome.Accepted(headers.getFirst().clusterEpoch(), sequence, in.getLong(),
        headers.stream().map(Header::version).toList(), true);
  }
}
