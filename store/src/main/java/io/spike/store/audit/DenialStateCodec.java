package io.spike.store.audit;

import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;

/**
 * Encodes the state that is stored for one caller's denial records: only the sequence of the newest log entry.
 * Stateless.
 */
public final class DenialStateCodec {

  private static final int FORMAT = 1;

  private DenialStateCodec() {}

  /** The stored form, as specified in docs/reference/verify.md. */
  public static byte[] encode(long lastSequence) {
    return ByteBuffer.allocate(2 + 8).putShort((short) FORMAT).putLong(lastSequence).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static long decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "audit head");
    return in.getLong();
  }
}
