package io.spike.store.index;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A row that sums up records which have something in common, so that nobody has to walk through them.
 *
 * @param count of answers
 * @param first when the first came, nanoseconds since 1970
 * @param newest where the newest record stands
 */
record Totals(long count, long first, Indexed.Place newest) {

  /** Uses of secrets: {@code u8 table ‖ u64 path ‖ u64 actor ‖ u8 read ‖ ~u64 version}, then {@code u64 presenter} for a presenter's. */
  static final byte USED = 'u';
  /** What a policy allowed: {@code u8 table ‖ u64 rule}. */
  static final byte GRANTED = 'g';
  /** Who was seen: {@code u8 table ‖ u32 tenant ‖ u64 actor}. */
  static final byte SEEN = 'i';

  /** Nodes that records name, former members too: {@code u8 table ‖ name}. */
  static final byte NODE = 'n';

  private static final int BYTES = 8 * 4 + 4;
  private static final int USE_KEY = 1 + 8 + 8 + 1 + 8;

  static byte[] use(long path, long actor, boolean read, long version) {
    return ByteBuffer.allocate(USE_KEY).put(USED).putLong(path).putLong(actor).put((byte) (read ? 1 : 0))
        .putLong(~version).array();
  }

  /** The row of those among the uses at the key {@code use} for which {@code presenter} presented the actor's token. */
  static byte[] presented(byte[] use, long presenter) {
    return ByteBuffer.allocate(USE_KEY + 8).put(use).putLong(presenter).array();
  }

  static boolean isPresented(byte[] key) {
    return key[0] == USED && key.length > USE_KEY;
  }

  /** What the rows of all uses of a path begin with. */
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

  /** What the rows of all identities seen in a tenant begin with. */
  static byte[] seen(int tenant) {
    return ByteBuffer.allocate(1 + 4).put(SEEN).putInt(tenant).array();
  }

  static byte[] seen(int tenant, long actor) {
    return ByteBuffer.allocate(1 + 4 + 8).put(SEEN).putInt(tenant).putLong(actor).array();
  }

  static Totals decode(byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(row);
    return new Totals(in.getLong(), in.getLong(), new Indexed.Place(in.getLong(), in.getLong(), in.getInt()));
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES).putLong(count).putLong(first).putLong(newest.time()).putLong(newest.sequence())
        .putInt(newest.ordinal()).array();
  }

  Totals and(Totals other) {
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
