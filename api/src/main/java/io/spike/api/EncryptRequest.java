package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/cipher/encrypt} in JSON mode. Arrays are not copied. The creator must close the request, which wipes
 * the plaintext.
 *
 * @param plaintext null if absent or null, which encrypts an empty plaintext
 * @param algorithm accepted and ignored, as in SPIKE; empty if absent
 */
@Json
public record EncryptRequest(byte @Nullable [] plaintext, @OmitEmpty String algorithm) implements AutoCloseable {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EncryptRequest that && Arrays.equals(plaintext, that.plaintext)
        && algorithm.equals(that.algorithm);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(plaintext) + algorithm.hashCode();
  }

  /** Shows only the size. */
  @Override
  public String toString() {
    return "EncryptRequest[" + (plaintext == null ? 0 : plaintext.length) + " bytes]";
  }

  @Override
  public void close() {
    if (plaintext != null) {
      Arrays.fill(plaintext, (byte) 0);
    }
  }
}
