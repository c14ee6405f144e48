package io.spike.store.index;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A precomputed count in the audit index, such as the reads of one secret version by one caller, so that queries need
 * not scan the records. The static methods build the keys of these rows.
 *
 * @param count number of responses
 * @param first time of the first, nanoseconds since 1970
 * @param newest position of the newest record
 */
record Totals(long count, long first, IndexedRecord.Position newest) {

  /** Uses of secrets: {@code u8 table ‖ u64 path ‖ u64 actor ‖ u8 read ‖ ~u64 version}, then {@code u64 presenter} for a presenter's. */
  static final byte USED = 'u';
  /** Requests that a policy allowed: {@code u8 table ‖ u64 rule}. */
  static final byte GRANTED = 'g';
  /** Identities seen: {@code u8 table ‖ u32 tenant ‖ u64 actor}. */
  static final byte SEEN = 'i';

  /** Nodes that records name, former members too: {@code u8 table ‖ name}. */
  static final byte NODE = 'n';

  private static final int BYTES = 8 * 4 + 4;
  private static final int USE_KEY = 1 + 8 + 8 + 1 + 8;

  static byte[] use(long path, long actor, boolean read, long version) {
    return ByteBuffer.allocate(USE_KEY).put(USED).putLong(path).putLong(actor).put((byte) (read ? 1 : 0))
        .putLong(~version).array();
  }

  /** The key for the subset of {@code use} in which {@code presenter} presented the actor's token. */
  static byte[] presented(byte[] use, long presenter) {
    return ByteBuffer.allocate(USE_KEY + 8).put(use).putLong(presenter).array();
  }

  static boolean isPresented(byte[] key) {
    return key[0] == USED && key.length > USE_KEY;
  }

  /** The key prefix of all uses of a path. */
  static byte[] uses(long path) {
    return ByteBuffer.allocate(1 + 8).put(USED).putLong(path).array();
  }

  static byte[] node(String name) {
    byte[] ascii = name.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(1 + ascii.length).put(NODE).put(ascii).array();
  }

  static byte[] granted(long rule) {
    return ByteBuffer.allocate(1 + 8).put(GRANTED).putLong(rule).array();
  }

  /** The key prefix of all identities seen in a tenant. */
  static byte[] seen(int tenant) {
    return ByteBuffer.allocate(1 + 4).put(SEEN).putInt(tenant).array();
  }

  static byte[] seen(int tenant, long actor) {
    return ByteBuffer.allocate(1 + 4 + 8).put(SEEN).putInt(tenant).putLong(actor).array();
  }

  static Totals decode(byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(row);
    return new Totals(in.getLong(), in.getLong(), new IndexedRecord.Position(in.getLong(), in.getLong(), in.getInt()));
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES).putLong(count).putLong(first).putLong(newest.time()).putLong(newest.sequence())
        .putInt(newest.ordinal()).array();
  }

  Totals plus(Totals other) {
    return new Totals(count + other.count, Math.min(first, other.first),
        other.newest.time() >= newest.time() ? other.newest : newest);
  }

  /**
   * Without an older record that was removed.
   *
   * @param removedUntil time up to which records were removed: no remaining one is older
   */
  Totals without(Totals removed, long removedUntil) {
    return new Totals(Math.max(1, count - removed.count), Math.min(newest.time(), Math.max(first, removedUntil)),
        newest);
  }
}
