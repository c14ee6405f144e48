package io.spike.store.metadata;

import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;

/**
 * Encodes the stored state of a metadata record, such as a secret's metadata or a token's expiry: the sequence of the
 * log entry that holds its current content.
 */
public final class MetadataHead {

  private static final int FORMAT = 1;

  private MetadataHead() {}

  /** The stored form, as specified in docs/reference/verify.md. */
  public static byte[] encode(long lastSequence) {
    return ByteBuffer.allocate(2 + 8).putShort((short) FORMAT).putLong(lastSequence).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static long decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "metadata head");
    return in.getLong();
  }
}
