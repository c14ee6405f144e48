package io.spike.store.log;

import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.Header;
import io.spike.store.proposal.Outcome;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The store remembers each request ID for 20 minutes, to recognize retries. This class encodes those records and finds
 * the expired ones, oldest first. Caches only scan positions: results depend only on the store. Not thread-safe.
 */
final class DeduplicationWindow {

  /** How long a request id is remembered, nanoseconds of log time. */
  static final long LENGTH_NANOS = 20L * 60 * 1_000_000_000;
  /** Maximum records removed per entry. */
  static final int MAX_EXPIRED_PER_ENTRY = 64;
  static final int FETCH_SIZE = 1024;

  /**
   * One record.
   *
   * @param sequence of the first entry of the request
   * @param requestKey its key by request
   */
  record RequestRecord(long logTime, long sequence, byte[] requestKey) {

    byte[] ageKey() {
      return RowKeys.requestByAge(logTime, sequence);
    }
  }

  /** Reads rows of the store as it was before the batch. */
  @FunctionalInterface
  interface Scan {
    void scan(Family family, byte[] prefix, byte[] from, Database.RowVisitor row);
  }

  private final Scan store;
  private final List<RequestRecord> fetched = new ArrayList<>();
  /** The key at which the next scan by age starts. */
  private byte[] from = {RowKeys.BY_AGE};
  /** No record that is still to be fetched is older than this log time; spares scans that would find nothing due. */
  private long oldestTimeBound = Long.MIN_VALUE;
  /** The log time of the batch's first entry, refused or not. */
  private long batchStartTime = Long.MAX_VALUE;
  private int nextIndex;
  private long expiredUpTo;

  DeduplicationWindow(Scan store) {
    this.store = store;
  }

  /**
   * Called before a batch; drops what the previous batch took. Prefetched records stay valid, since newer ones sort
   * after them.
   */
  void beginBatch() {
    batchStartTime = Long.MAX_VALUE;
    if (nextIndex == 0) {
      return;
    }
    RequestRecord last = fetched.get(nextIndex - 1);
    expiredUpTo = last.sequence;
    from = nextKey(last.ageKey());
    fetched.subList(0, nextIndex).clear();
    oldestTimeBound = Long.MIN_VALUE;
    nextIndex = 0;
  }

  /**
   * Sequence of the newest record that batches before this one removed, and with it every older one; 0 when there was
   * none.
   */
  long expiredUpTo() {
    return expiredUpTo;
  }

  /** The position of the next {@link #pollExpired}, for {@link #rewind}. */
  int mark() {
    return nextIndex;
  }

  /** Returns the records taken since {@code mark}, because the proposal was rejected. */
  void rewind(int mark) {
    nextIndex = mark;
    // Its log time is unused now, and the next entry may have an earlier one.
    oldestTimeBound = Long.MIN_VALUE;
  }

  /** The records that an entry of this log time removes. */
  List<RequestRecord> pollExpired(long logTime) {
    batchStartTime = Math.min(batchStartTime, logTime);
    List<RequestRecord> expired = new ArrayList<>();
    while (expired.size() < MAX_EXPIRED_PER_ENTRY && logTime - LENGTH_NANOS > nextRecordTime(logTime)) {
      expired.add(fetched.get(nextIndex++));
    }
    return expired;
  }

  private long nextRecordTime(long logTime) {
    if (nextIndex < fetched.size()) {
      return fetched.get(nextIndex).logTime;
    }
    if (oldestTimeBound > logTime - LENGTH_NANOS) {
      return oldestTimeBound;
    }
    byte[] start = nextIndex == 0 ? from : nextKey(fetched.get(nextIndex - 1).ageKey());
    int before = fetched.size();
    store.scan(Family.REQUESTS, new byte[]{RowKeys.BY_AGE}, start, (key, value) -> {
      ByteBuffer in = ByteBuffer.wrap(key, 1, 16);
      fetched.add(new RequestRecord(in.getLong(), in.getLong(), value));
      return fetched.size() < before + FETCH_SIZE;
    });
    // Nothing older exists, and nothing that this batch adds is older than its first entry.
    oldestTimeBound = fetched.size() == before ? batchStartTime : Long.MIN_VALUE;
    return nextIndex < fetched.size() ? fetched.get(nextIndex).logTime : oldestTimeBound;
  }

  private static byte[] nextKey(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** The value of a record by request: u64 sequence, u16 count, u64 log time. */
  static byte[] encodeRecord(long sequence, int count, long logTime) {
    return ByteBuffer.allocate(18).putLong(sequence).putShort((short) count).putLong(logTime).array();
  }

  /** The outcome of the request that a {@link #encodeRecord} stands for, as a retry receives it. */
  static Outcome.Accepted decodeOutcome(byte[] record, Rows rows) {
    ByteBuffer in = ByteBuffer.wrap(record);
    long sequence = in.getLong();
    // A denial may be packed before its request ID expires. It has no version.
    List<Optional<Header>> headers = LongStream.range(sequence, sequence + Short.toUnsignedInt(in.getShort()))
        .mapToObj(at -> Optional.ofNullable(rows.get(Family.ENTRIES, RowKeys.entry(at))).map(EntryCodec::header))
        .toList();
    Header first = headers.getFirst()
        .orElseGet(() -> EntryCodec.header(rows.entries(sequence, Long.MAX_VALUE, 1).getFirst()));
    return new Outcome.Accepted(first.clusterEpoch(), sequence, in.getLong(),
        headers.stream().map(header -> header.map(Header::version).orElse(0L)).toList(), true);
  }
}
