package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/bootstrap/verify}: random text encrypted with the root key, using AES-256-GCM without AAD. Arrays are
 * not copied.
 *
 * @param nonce 12 bytes if valid; null if absent or null
 * @param ciphertext ending with the tag; null if absent or null
 */
@Json
public record VerifyRequest(byte @Nullable [] nonce, byte @Nullable [] ciphertext) {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof VerifyRequest that && Arrays.equals(nonce, that.nonce)
        && Arrays.equals(ciphertext, that.ciphertext);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(nonce) + Arrays.hashCode(ciphertext);
  }

  @Override
  public String toString() {
    return "VerifyRequest[" + (ciphertext == null ? 0 : ciphertext.length) + " bytes]";
  }
}
