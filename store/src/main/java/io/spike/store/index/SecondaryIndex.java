package io.spike.store.index;

import io.spike.store.segment.Section;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A secondary index of the audit records that share an attribute, such as a caller or path, newest first. Each row
 * lists the positions of one log entry's records in one time bucket of an eighth of a second: {@code u8 table ‖ u64 id
 * ‖ ~u64 bucket ‖ ~u64 sequence} holds {@code u32 tenant ‖ (u32 nanoseconds ‖ u32 ordinal)*}. A row has one tenant, so the
 * key ends with {@code u16 section} for all but an entry's first section.
 *
 * @param table the attribute
 * @param id its blinded value
 */
record SecondaryIndex(byte table, long id) {

  /** By time: all records under 0, and those of or about a tenant under its blinded name. */
  static final byte TIME = 't';
  static final byte ACTOR = 'a';
  /** The subject of a login, at any issuer. */
  static final byte SUBJECT = 'l';
  static final byte PATH = 'p';
  /** A folder of paths, with its slash. */
  static final byte FOLDER = 'f';
  static final byte REQUEST = 'q';
  /** Gap records, which mark missing ones. */
  static final byte GAP = 'x';
  /** Records that only count denials; see {@link DenialOverflows}. */
  static final byte OVERFLOW = 'o';

  private static final String TENANTS = "tenants/";
  private static final int MAX_FOLDERS = 2;
  /** A time bucket lasts 2^27 nanoseconds. */
  private static final int TIME_BUCKET_BITS = 27;

  static final SecondaryIndex ALL = new SecondaryIndex(TIME, 0);
  static final SecondaryIndex GAPS = new SecondaryIndex(GAP, 0);

  /**
   * The system tenant has no index of its own, since most of its records concern no tenant; its queries filter the
   * index of all records.
   */
  static SecondaryIndex ofTenant(String name, IndexNameBlinder names) {
    return name.isEmpty() ? ALL : new SecondaryIndex(TIME, names.blind(TIME, name));
  }

  /** The folders that index a path's records: only the first two inside its tenant, since each takes space in a row. */
  static List<String> folders(String path) {
    List<String> folders = new ArrayList<>(MAX_FOLDERS);
    int relativeStart = path.startsWith(TENANTS) ? path.indexOf('/', TENANTS.length()) + 1 : 0;
    if (relativeStart == 0 && path.startsWith(TENANTS)) {
      // Such a prefix spans tenants, and no record is filed under "tenants/".
      return folders;
    }
    for (int slash = path.indexOf('/', relativeStart); slash >= 0
        && folders.size() < MAX_FOLDERS; slash = path.indexOf('/',
            slash + 1)) {
      folders.add(path.substring(0, slash + 1));
    }
    return folders;
  }

  /** The key prefix of this index's rows. */
  byte[] prefix() {
    return ByteBuffer.allocate(1 + 8).put(table).putLong(id).array();
  }

  /** The key of the first row with records of that time. */
  byte[] startKey(long time) {
    return ByteBuffer.allocate(1 + 8 + 8).put(table).putLong(id).putLong(~timeBucket(time)).array();
  }

  /** The key of the row for the record at this position. */
  byte[] key(IndexedRecord.Position position) {
    int section = position.ordinal() / Section.ORDINALS;
    ByteBuffer key = ByteBuffer.allocate(1 + 8 + 8 + 8 + (section == 0 ? 0 : 2)).put(table).putLong(id)
        .putLong(~timeBucket(position.time())).putLong(~position.sequence());
    return (section == 0 ? key : key.putShort((short) section)).array();
  }

  static long timeBucket(long time) {
    return time >> TIME_BUCKET_BITS;
  }

  /** The row value for these records. */
  static byte[] row(List<IndexedRecord> records) {
    ByteBuffer out = ByteBuffer.allocate(4 + records.size() * (4 + 4)).putInt(records.getFirst().tenant());
    for (IndexedRecord record : records) {
      out.putInt((int) record.position().time() & (1 << TIME_BUCKET_BITS) - 1).putInt(record.position().ordinal());
    }
    return out.array();
  }

  static int tenant(byte[] row) {
    return ByteBuffer.wrap(row).getInt();
  }

  /** The positions of a row's records, unordered. */
  static List<IndexedRecord.Position> positions(byte[] key, byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(key, 1 + 8, 8 + 8);
    long time = ~in.getLong() << TIME_BUCKET_BITS;
    long sequence = ~in.getLong();
    List<IndexedRecord.Position> positions = new ArrayList<>();
    for (ByteBuffer each = ByteBuffer.wrap(row, 4, row.length - 4); each.hasRemaining();) {
      positions.add(new IndexedRecord.Position(time | each.getInt(), sequence, each.getInt()));
    }
    return positions;
  }
}
