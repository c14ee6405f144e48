package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The result of an encryption. Arrays are not copied.
 *
 * @param version the format version; 0 on errors
 * @param nonce 12 bytes; null on errors
 * @param ciphertext ending with the tag; null on errors
 * @param err null on success
 */
@Json
public record EncryptAnswer(@JsonField(kind = "OCTET") int version, byte @Nullable [] nonce,
    byte @Nullable [] ciphertext, @Nullable ErrorCode err) {

  /** An error response. */
  public static EncryptAnswer failed(ErrorCode code) {
    return new EncryptAnswer(0, null, null, code);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EncryptAnswer that && version == that.version && Arrays.equals(nonce, that.nonce)
        && Arrays.equals(ciphertext, that.ciphertext) && err == that.err;
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(nonce) + Arrays.hashCode(ciphertext);
  }

  @Override
  public String toString() {
    return "EncryptAnswer[" + (ciphertext == null ? 0 : ciphertext.length) + " bytes, " + err + "]";
  }
}
