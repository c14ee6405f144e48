package io.spike.store.segment;

import io.spike.store.entry.BlindedName;
import io.spike.store.node.NodeErasure;
import io.spike.store.proto.BlockInfo;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * The keys of compaction's rows. All begin with 0xff, which no sequence does, and a table. Tiles are in {@link
 * Family#MERKLE}, all others in {@link Family#PAYLOADS}. A segment is identified by its first sequence.
 */
public final class SegmentKeys {

  public static final byte DATA = 'b';
  public static final byte PROGRESS = 'c';
  public static final byte TEMPORARY = 'e';
  public static final byte TILE = 'h';
  public static final byte OLDEST_EPOCH = 'k';
  public static final byte INFO = 'm';
  public static final byte LAST_PACKED = 'n';
  public static final byte UNSUMMARIZED = 'r';
  public static final byte SECTIONS = 's';
  public static final byte BLOCK_TABLE = 't';
  public static final byte SUMMARY = 'u';
  public static final byte EXPIRED_BEFORE_RESTORE = 'x';
  private static final byte MARKER = (byte) 0xff;

  private SegmentKeys() {}

  /** The table of a key; 0 if it is not one of these. */
  public static byte table(byte[] key) {
    return key.length >= 2 && key[0] == MARKER ? key[1] : 0;
  }

  public static byte[] prefix(byte table) {
    return key(table, 0).array();
  }

  public static byte[] sections(long sequence) {
    return key(SECTIONS, 8).putLong(sequence).array();
  }

  /** By its last sequence, so that a seek finds the tile of any entry. */
  public static byte[] tile(long last) {
    return key(TILE, 8).putLong(last).array();
  }

  /** Lists the temporary entries that remain in a packed range. It outlives the segment. */
  public static byte[] temporary(long segment) {
    return key(TEMPORARY, 8).putLong(segment).array();
  }

  public static byte[] info(long segment) {
    return key(INFO, 8).putLong(segment).array();
  }

  public static byte[] blockTable(long segment) {
    return key(BLOCK_TABLE, 8).putLong(segment).array();
  }

  /** The segment's entries; also the prefix of its blocks and filters. */
  public static byte[] entries(long segment) {
    return key(DATA, 8).putLong(segment).array();
  }

  public static byte[] block(long segment, BlockInfo block) {
    return blockRow(segment, block, 0);
  }

  public static byte[] filter(long segment, BlockInfo block) {
    return blockRow(segment, block, 1);
  }

  private static byte[] blockRow(long segment, BlockInfo block, int row) {
    return key(DATA, 8 + 4 + 2).putLong(segment).putInt(block.getTenant()).put((byte) block.getKindValue())
        .put((byte) row).array();
  }

  /** Marks a segment that was packed without this tenant's keys. */
  public static byte[] unsummarized(long segment, int tenant) {
    return key(UNSUMMARIZED, 8 + 4).putLong(segment).putInt(tenant).array();
  }

  /** Holds the oldest key epoch that the tenant's compacted data may use. */
  public static byte[] oldestEpoch(int tenant) {
    return key(OLDEST_EPOCH, 4).putInt(tenant).array();
  }

  /** Holds the {@link AccessRecordProgress} of a node's newest packed records, so that a gap after them is found. */
  public static byte[] lastPacked(int tenant, String node) {
    return key(LAST_PACKED, 4 + BlindedName.BYTES).putInt(tenant).put(NodeErasure.stream(node).bytes()).array();
  }

  /** Holds the u64 sequence up to which a tenant's records expired in a part of the log that a restore left out. */
  public static byte[] expiredBeforeRestore(int tenant) {
    return key(EXPIRED_BEFORE_RESTORE, 4).putInt(tenant).array();
  }

  /** The prefix of one kind of summary row, in all tenants. */
  public static byte[] summary(byte kind) {
    return key(SUMMARY, 1).put(kind).array();
  }

  /** A summary row for two names, or a prefix of such rows for fewer. */
  public static byte[] summary(byte kind, int tenant, BlindedName... names) {
    ByteBuffer key = key(SUMMARY, 1 + 4 + names.length * BlindedName.BYTES).put(kind).putInt(tenant);
    Stream.of(names).forEach(name -> name.write(key));
    return key.array();
  }

  public static int tenantOfSummary(byte[] key) {
    return ByteBuffer.wrap(key).getInt(3);
  }

  /** The fields that follow the table. */
  public static ByteBuffer fields(byte[] key) {
    return ByteBuffer.wrap(key).position(2);
  }

  private static ByteBuffer key(byte table, int bytes) {
    return ByteBuffer.allocate(2 + bytes).put(MARKER).put(table);
  }
}
