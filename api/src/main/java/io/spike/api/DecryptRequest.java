package io.spike.api;

import io.spike.api.secret.CipherFormat;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/cipher/decrypt} in JSON mode. Arrays are not copied.
 *
 * @param version the format version, 0 to 255; see {@link CipherFormat}
 * @param nonce 12 bytes if valid; null if absent or null
 * @param ciphertext ending with the tag; null if absent or null
 * @param algorithm accepted and ignored, as in SPIKE; empty if absent
 */
@Json
public record DecryptRequest(@JsonField(kind = "OCTET") int version, byte @Nullable [] nonce,
    byte @Nullable [] ciphertext, @OmitEmpty String algorithm) {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DecryptRequest that && version == that.version && Arrays.equals(nonce, that.nonce)
        && Arrays.equals(ciphertext, that.ciphertext) && algorithm.equals(that.algorithm);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(nonce) + Arrays.hashCode(ciphertext);
  }

  @Override
  public String toString() {
    return "DecryptRequest[" + (ciphertext == null ? 0 : ciphertext.length) + " bytes]";
  }
}
