package io.spike.store.metadata;

import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Blocks or unblocks one exact SPIFFE ID or, from feature level 8, {@code person:NAME} under the roles of all tenants.
 *
 * @param time nanoseconds since 1970, by the clock of the node that wrote it
 */
public record IdBlockChange(String id, boolean isBlocked, long time) {

  private static final int FORMAT = 1;

  /** Whether a token of the ID is invalid while this is its latest change. An unblock revives no token. */
  public boolean revokes(long issuedAt) {
    return isBlocked || issuedAt <= time;
  }

  byte[] encode() {
    byte[] text = id.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(2 + 1 + 8 + text.length).putShort((short) FORMAT).put((byte) (isBlocked ? 1 : 0))
        .putLong(time).put(text).array();
  }

  static IdBlockChange decode(byte[] content) {
    ByteBuffer in = ByteBuffer.wrap(content);
    Fields.requireFormat(in, FORMAT, "ID block");
    boolean isBlocked = in.get() != 0;
    long time = in.getLong();
    return new IdBlockChange(StandardCharsets.UTF_8.decode(in).toString(), isBlocked, time);
  }
}
