package io.spike.store.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RowCipher;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Encodes the rows of the audit index that hold audit records, keyed by log position. Each row holds up to 16 adjacent
 * records of one log entry, encrypted together, since the overhead of a row exceeds the size of a record.
 *
 * <p>{@code u8 table ‖ ~u64 sequence ‖ ~u32 block} holds {@code u32 tenant ‖ u16 slots ‖ encrypted}, with one bit per
 * slot that has a record, and encrypted is {@code u8 length ‖ node ‖ (u32 policy owner ‖ u8 length ‖ target ‖ u8 length ‖
 * kind ‖ u32 length ‖ record)*}.
 */
final class RecordBlock {

  static final byte TABLE = 'r';
  private static final int SLOTS = 16;
  private static final int HEADER_BYTES = 4 + 2;

  private RecordBlock() {}

  /** The key prefix of one entry's rows. */
  static byte[] prefix(long sequence) {
    return ByteBuffer.allocate(1 + 8).put(TABLE).putLong(~sequence).array();
  }

  /** The key of the row for the record at this position. */
  static byte[] key(IndexedRecord.Position position) {
    return ByteBuffer.allocate(1 + 8 + 4).put(TABLE).putLong(~position.sequence()).putInt(~(position.ordinal() / SLOTS))
        .array();
  }

  /** The positions of a row's records, last first, without their times. */
  static List<IndexedRecord.Position> positions(byte[] key, byte[] row) {
    int occupied = ByteBuffer.wrap(row, 4, 2).getShort();
    List<IndexedRecord.Position> positions = new ArrayList<>();
    for (int i = SLOTS - 1; i >= 0; i--) {
      if ((occupied >> i & 1) != 0) {
        positions.add(new IndexedRecord.Position(0, sequence(key), firstOrdinal(key) + i));
      }
    }
    return positions;
  }

  private static long sequence(byte[] key) {
    return ~ByteBuffer.wrap(key, 1, 8).getLong();
  }

  private static int firstOrdinal(byte[] key) {
    return ~ByteBuffer.wrap(key, 1 + 8, 4).getInt() * SLOTS;
  }

  /** Encrypts the records of one row, ordered by ordinal. */
  static byte[] encrypt(byte[] key, List<IndexedRecord> records, RowCipher cipher) {
    byte[] node = records.getFirst().node().getBytes(UTF_8);
    List<byte[]> contents = new ArrayList<>(records.size());
    int size = 1 + node.length;
    int occupied = 0;
    for (IndexedRecord record : records) {
      byte[] access = record.access().encode();
      byte[] target = record.targetTenant().getBytes(UTF_8);
      byte[] kind = record.recordKind().getBytes(UTF_8);
      byte[] content = ByteBuffer.allocate(4 + 1 + target.length + 1 + kind.length + 4 + access.length)
          .putInt(record.policyOwner())
          .put((byte) target.length).put(target).put((byte) kind.length).put(kind).putInt(access.length).put(access)
          .array();
      contents.add(content);
      size += content.length;
      occupied |= 1 << record.position().ordinal() % SLOTS;
    }
    ByteBuffer all = ByteBuffer.allocate(size).put((byte) node.length).put(node);
    contents.forEach(all::put);
    byte[] encrypted = cipher.encrypt(key, all.array());
    return ByteBuffer.allocate(HEADER_BYTES + encrypted.length).putInt(records.getFirst().tenant())
        .putShort((short) occupied)
        .put(encrypted).array();
  }

  /** Decrypts the records of a row that have the selected ordinals. */
  static List<IndexedRecord> decrypt(byte[] key, byte[] row, RowCipher cipher, IntPredicate selected)
      throws DecryptionException {
    ByteBuffer in = ByteBuffer.wrap(cipher.decrypt(key, row, HEADER_BYTES));
    String node = new String(readBytes(in, in.get()), UTF_8);
    int tenant = ByteBuffer.wrap(row).getInt();
    int occupied = ByteBuffer.wrap(row, 4, 2).getShort();
    List<IndexedRecord> records = new ArrayList<>();
    for (int i = 0; i < SLOTS; i++) {
      if ((occupied >> i & 1) != 0) {
        int policyOwner = in.getInt();
        byte[] target = readBytes(in, in.get());
        byte[] kind = readBytes(in, in.get());
        byte[] content = readBytes(in, in.getInt());
        int ordinal = firstOrdinal(key) + i;
        if (selected.test(ordinal)) {
          AccessRecord access = AccessRecord.decode(content);
          records.add(
              new IndexedRecord(new IndexedRecord.Position(access.lastTime(), sequence(key), ordinal), tenant, node,
                  access,
                  new String(target, UTF_8), policyOwner, new String(kind, UTF_8)));
        }
      }
    }
    return records;
  }

  private static byte[] readBytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
