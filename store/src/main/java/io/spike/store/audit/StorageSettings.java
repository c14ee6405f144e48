package io.spike.store.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Subject;
import java.nio.ByteBuffer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's settings for log compaction.
 *
 * @param sizeLimit bytes of segments that a node keeps; 0 for no limit, or {@link #LIMIT_NOT_CHOSEN}
 * @param archives whether segments beyond the limit are archived instead of deleted
 */
public record StorageSettings(boolean enabled, long sizeLimit, boolean archives) {

  /** The name of their head, which has the log's subject so that no audit entry can overwrite it. */
  public static final BlindedName STREAM = BlindedName.of(Crypto.sha256("spike/v1/storage".getBytes(US_ASCII)));
  /** Keeps every record, like 0, but nobody has decided that. */
  public static final long LIMIT_NOT_CHOSEN = Long.MAX_VALUE;
  private static final int FORMAT = 1;

  /** Reads the settings from the heads of the system tenant. */
  public static StorageSettings of(BiFunction<Subject, BlindedName, byte @Nullable []> heads) {
    byte[] head = heads.apply(Subject.LOG, STREAM);
    if (head == null) {
      return new StorageSettings(false, 0, false);
    }
    ByteBuffer in = ByteBuffer.wrap(head);
    Fields.requireFormat(in, FORMAT, "storage head");
    return new StorageSettings(true, in.getLong(), in.get() != 0);
  }

  public byte[] encode() {
    return ByteBuffer.allocate(2 + 8 + 1).putShort((short) FORMAT).putLong(sizeLimit).put((byte) (archives ? 1 : 0))
        .array();
  }
}
