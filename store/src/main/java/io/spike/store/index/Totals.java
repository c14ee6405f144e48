package io.spike.store.index;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A precomputed count in the audit index, such as the reads of one secret version by one caller, so that queries need
 * not scan the records. The static methods build the keys of these rows.
 *
 * @param count number of responses
 * @param firstTime time of the first, nanoseconds since 1970
 * @param newestPosition position of the newest record
 * @param keptUntil when the last offline copy that the records declare ends; 0 for none, and then absent from the row
 */
record Totals(long count, long firstTime, IndexedRecord.Position newestPosition, long keptUntil) {

  /** Uses of secrets: {@code u8 table ‖ u64 path ‖ u64 actor ‖ u8 read ‖ ~u64 version}, then {@code u64 presenter} for a presenter's. */
  static final byte USES_TABLE = 'u';
  /** Requests that a policy allowed: {@code u8 table ‖ u64 rule}. */
  static final byte GRANTS_TABLE = 'g';
  /** Identities seen: {@code u8 table ‖ u32 tenant ‖ u64 actor ‖ u64 kind of credential}. */
  static final byte IDENTITIES_TABLE = 'i';

  /** Nodes that records name, former members too: {@code u8 table ‖ name}. */
  static final byte NODES_TABLE = 'n';
  /** Entries by tenant and record kind. Like those of nodes, the rows outlive their records. */
  static final byte KINDS_TABLE = 'k';

  private static final int BYTES = 8 * 4 + 4;
  private static final int USE_KEY_BYTES = 1 + 8 + 8 + 1 + 8;

  static byte[] useKey(long path, long actor, boolean read, long version) {
    return ByteBuffer.allocate(USE_KEY_BYTES).put(USES_TABLE).putLong(path).putLong(actor).put((byte) (read ? 1 : 0))
        .putLong(~version).array();
  }

  /** The key for the subset of {@code use} in which {@code presenter} presented the actor's token. */
  static byte[] presenterUseKey(byte[] use, long presenter) {
    return ByteBuffer.allocate(USE_KEY_BYTES + 8).put(use).putLong(presenter).array();
  }

  static long pathOfUseKey(byte[] key) {
    return ByteBuffer.wrap(key).getLong(1);
  }

  static boolean isPresenterUseKey(byte[] key) {
    return key[0] == USES_TABLE && key.length > USE_KEY_BYTES;
  }

  /** The key prefix of all uses of a path. */
  static byte[] usesPrefix(long path) {
    return ByteBuffer.allocate(1 + 8).put(USES_TABLE).putLong(path).array();
  }

  static byte[] nodeKey(String name) {
    byte[] ascii = name.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(1 + ascii.length).put(NODES_TABLE).put(ascii).array();
  }

  static byte[] kindKey(int tenant, String kind, IndexNameBlinder names) {
    return ByteBuffer.allocate(1 + 8).put(KINDS_TABLE).putLong(names.blind(KINDS_TABLE, tenant + " " + kind)).array();
  }

  static byte[] grantKey(long rule) {
    return ByteBuffer.allocate(1 + 8).put(GRANTS_TABLE).putLong(rule).array();
  }

  /** The key prefix of all identities seen in a tenant. */
  static byte[] identityKey(int tenant) {
    return ByteBuffer.allocate(1 + 4).put(IDENTITIES_TABLE).putInt(tenant).array();
  }

  static byte[] identityKey(int tenant, long actor) {
    return ByteBuffer.allocate(1 + 4 + 8).put(IDENTITIES_TABLE).putInt(tenant).putLong(actor).array();
  }

  static byte[] identityKey(int tenant, long actor, long credential) {
    return ByteBuffer.allocate(1 + 4 + 8 + 8).put(identityKey(tenant, actor)).putLong(credential).array();
  }

  static Totals decode(byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(row);
    return new Totals(in.getLong(), in.getLong(), new IndexedRecord.Position(in.getLong(), in.getLong(), in.getInt()),
        in.hasRemaining() ? in.getLong() : 0);
  }

  byte[] encode() {
    ByteBuffer row = ByteBuffer.allocate(keptUntil == 0 ? BYTES : BYTES + 8).putLong(count).putLong(firstTime)
        .putLong(newestPosition.time())
        .putLong(newestPosition.sequence())
        .putInt(newestPosition.ordinal());
    return (keptUntil == 0 ? row : row.putLong(keptUntil)).array();
  }

  Totals plus(Totals other) {
    return new Totals(count + other.count, Math.min(firstTime, other.firstTime),
        other.newestPosition.time() >= newestPosition.time() ? other.newestPosition : newestPosition,
        Math.max(keptUntil, other.keptUntil));
  }

  /**
   * Without an older record that was removed.
   *
   * @param removedUntil time up to which records were removed: no remaining one is older
   */
  Totals without(Totals removed, long removedUntil) {
    return new Totals(Math.max(1, count - removed.count),
        Math.min(newestPosition.time(), Math.max(firstTime, removedUntil)),
        newestPosition, keptUntil);
  }
}
