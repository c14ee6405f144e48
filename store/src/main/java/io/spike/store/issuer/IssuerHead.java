package io.spike.store.issuer;

import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a trusted JWT issuer: whether it exists, and which log entry changed it last.
 *
 * @param lastSequence sequence of the newest entry; 0 before the first
 * @param exists whether that entry wrote the issuer, and so holds its definition
 */
public record IssuerHead(long lastSequence, boolean exists) {

  public static final IssuerHead NONE = new IssuerHead(0, false);

  private static final int FORMAT = 1;

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    return ByteBuffer.allocate(2 + 8 + 1).putShort((short) FORMAT).putLong(lastSequence).put((byte) (exists ? 1 : 0))
        .array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static IssuerHead decode(byte @Nullable [] stored) {
    if (stored == null) {
      return NONE;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "issuer head");
    return new IssuerHead(in.getLong(), in.get() != 0);
  }
}
