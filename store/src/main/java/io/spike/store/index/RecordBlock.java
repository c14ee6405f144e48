package io.spike.store.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.RowCipher;
import io.spike.store.crypto.UnopenableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The rows that hold records, keyed by position. Each row holds up to 16 adjacent records of one entry, encrypted
 * together, since the overhead of a row exceeds the size of a record.
 *
 * <p>{@code u8 table ‖ ~u64 sequence ‖ ~u32 block} holds {@code u32 tenant ‖ u16 places ‖ encrypted}, with one bit per
 * slot that has a record, and encrypted is {@code u8 length ‖ node ‖ (u32 policy owner ‖ u8 length ‖ target ‖ u32
 * length ‖ record)*}.
 */
final class RecordBlock {

  static final byte TABLE = 'r';
  private static final int PLACES = 16;
  private static final int HEAD = 4 + 2;

  private RecordBlock() {}

  /** The key prefix of one entry's rows. */
  static byte[] prefix(long sequence) {
    return ByteBuffer.allocate(1 + 8).put(TABLE).putLong(~sequence).array();
  }

  /** The key of the row for the record at this position. */
  static byte[] key(Indexed.Place place) {
    return ByteBuffer.allocate(1 + 8 + 4).put(TABLE).putLong(~place.sequence()).putInt(~(place.ordinal() / PLACES))
        .array();
  }

  /** The positions of a row's records, last first, without their times. */
  static List<Indexed.Place> places(byte[] key, byte[] row) {
    int taken = ByteBuffer.wrap(row, 4, 2).getShort();
    List<Indexed.Place> places = new ArrayList<>();
    for (int i = PLACES - 1; i >= 0; i--) {
      if ((taken >> i & 1) != 0) {
        places.add(new Indexed.Place(0, sequence(key), first(key) + i));
      }
    }
    return places;
  }

  private static long sequence(byte[] key) {
    return ~ByteBuffer.wrap(key, 1, 8).getLong();
  }

  private static int first(byte[] key) {
    return ~ByteBuffer.wrap(key, 1 + 8, 4).getInt() * PLACES;
  }

  /** Encrypts the records of one row, ordered by ordinal. */
  static byte[] encrypt(byte[] key, List<Indexed> records, RowCipher cipher) {
    byte[] node = records.getFirst().node().getBytes(UTF_8);
    List<byte[]> contents = new ArrayList<>(records.size());
    int size = 1 + node.length;
    int taken = 0;
    for (Indexed record : records) {
      byte[] what = record.what().encode();
      byte[] target = record.target().getBytes(UTF_8);
      byte[] content = ByteBuffer.allocate(4 + 1 + target.length + 4 + what.length).putInt(record.policyOwner())
          .put((byte) target.length).put(target).putInt(what.length).put(what).array();
      contents.add(content);
      size += content.length;
      taken |= 1 << record.place().ordinal() % PLACES;
    }
    ByteBuffer all = ByteBuffer.allocate(size).put((byte) node.length).put(node);
    contents.forEach(all::put);
    byte[] encrypted = cipher.encrypt(key, all.array());
    return ByteBuffer.allocate(HEAD + encrypted.length).putInt(records.getFirst().tenant()).putShort((short) taken)
        .put(encrypted).array();
  }

  /** Decrypts the records of a row that have the wanted ordinals. */
  static List<Indexed> decrypt(byte[] key, byte[] row, RowCipher cipher, IntPredicate wanted)
      throws UnopenableException {
    ByteBuffer in = ByteBuffer.wrap(cipher.decrypt(key, row, HEAD));
    String node = new String(next(in, in.get()), UTF_8);
    int tenant = ByteBuffer.wrap(row).getInt();
    int taken = ByteBuffer.wrap(row, 4, 2).getShort();
    List<Indexed> records = new ArrayList<>();
    for (int i = 0; i < PLACES; i++) {
      if ((taken >> i & 1) != 0) {
        int policyOwner = in.getInt();
        byte[] target = next(in, in.get());
        byte[] content = next(in, in.getInt());
        int ordinal = first(key) + i;
        if (wanted.test(ordinal)) {
          AccessRecord what = AccessRecord.decode(content);
          records.add(new Indexed(new Indexed.Place(what.last(), sequence(key), ordinal), tenant, node, what,
              new String(target, UTF_8), policyOwner));
        }
      }
    }
    return records;
  }

  private static byte[] next(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
