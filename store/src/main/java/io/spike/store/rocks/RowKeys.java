package io.spike.store.rocks;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import java.nio.ByteBuffer;

/**
 * Builds the RocksDB row keys of the replicated column families, as specified in docs/reference/verify.md. Big-endian, so that
 * byte order is numeric order.
 */
public final class RowKeys {

  /** The {@code meta} row that holds the log state. */
  public static final byte[] STATE = {'s', 't', 'a', 't', 'e'};
  /** The {@code meta} row that exists while a backup is being restored into an empty log. */
  public static final byte[] RESTORE_PROGRESS = {'f', 'i', 'l', 'l', 'i', 'n', 'g'};
  /** First byte of deduplication rows keyed by request ID. */
  public static final byte BY_REQUEST = 0;
  /** First byte of deduplication rows keyed by age. */
  public static final byte BY_AGE = 1;

  private RowKeys() {}

  public static byte[] entry(long sequence) {
    return ByteBuffer.allocate(8).putLong(sequence).array();
  }

  /**
   * Keyed by the last leaf below the node, so that keys ascend as nodes are written and compaction need not merge them.
   */
  public static byte[] merkleNode(int level, long index) {
    return ByteBuffer.allocate(9).putLong((index + 1 << level) - 1).put((byte) level).array();
  }

  /** The level in a key made by {@link #merkleNode}. */
  public static int merkleLevel(byte[] node) {
    return node[8];
  }

  public static byte[] payload(long sequence, PayloadType type) {
    return ByteBuffer.allocate(9).putLong(sequence).put((byte) type.code()).array();
  }

  public static byte[] head(int tenant, Subject subject, BlindedName stream) {
    ByteBuffer key = ByteBuffer.allocate(4 + 1 + BlindedName.BYTES).putInt(tenant).put((byte) subject.code());
    stream.write(key);
    return key.array();
  }

  public static byte[] headPrefix(int tenant, Subject subject) {
    return ByteBuffer.allocate(5).putInt(tenant).put((byte) subject.code()).array();
  }

  public static byte[] request(int tenant, BlindedName actor, BlindedName request) {
    ByteBuffer key = ByteBuffer.allocate(1 + 4 + 2 * BlindedName.BYTES).put(BY_REQUEST).putInt(tenant);
    actor.write(key);
    request.write(key);
    return key.array();
  }

  public static byte[] requestByAge(long logTime, long sequence) {
    return ByteBuffer.allocate(17).put(BY_AGE).putLong(logTime).putLong(sequence).array();
  }

  /** The sequence in a key made by {@link #requestByAge}. */
  public static long sequenceOfAgeKey(byte[] age) {
    return ByteBuffer.wrap(age).getLong(1 + Long.BYTES);
  }
}
