package io.spike.store.entry;

import java.util.Arrays;

/**
 * How a log entry's header describes one of its separately stored payloads, such as a secret's value: enough to verify
 * it, but nothing of its content.
 *
 * @param size bytes of the padded plaintext
 * @param commitment SHA-256(0x02 ‖ u8 payload type ‖ salt ‖ u32 length ‖ content), 32 bytes, not copied
 */
public record PayloadInfo(PayloadType type, int size, byte[] commitment) {

  /** Bytes of a commitment. */
  public static final int COMMITMENT_BYTES = 32;

  @Override
  public boolean equals(Object other) {
    return other instanceof PayloadInfo(var p, var s, var c) && p == type && s == size && Arrays.equals(c, commitment);
  }

  @Override
  public int hashCode() {
    return 31 * (31 * type.hashCode() + size) + Arrays.hashCode(commitment);
  }
}
