package io.spike.store.entry;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A 16-byte keyed hash (truncated HMAC) that the log stores in place of a path, SPIFFE ID or request ID. It supports
 * lookups, but reveals nothing about the name without the tenant's name key.
 *
 * @param high the first 8 bytes, big-endian
 * @param low the last 8 bytes
 */
public record BlindedName(long high, long low) {

  /** Bytes on the wire and on disk. */
  public static final int BYTES = 16;
  public static final BlindedName NONE = new BlindedName(0, 0);

  /** The first 16 of {@code bytes}, which has at least as many. */
  public static BlindedName of(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new BlindedName(in.getLong(), in.getLong());
  }

  public static BlindedName read(ByteBuffer in) {
    return new BlindedName(in.getLong(), in.getLong());
  }

  public void write(ByteBuffer out) {
    out.putLong(high).putLong(low);
  }

  public byte[] bytes() {
    return ByteBuffer.allocate(BYTES).putLong(high).putLong(low).array();
  }

  /** Lower-case hex. */
  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes());
  }
}
