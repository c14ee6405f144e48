package io.spike.api;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The result of a decryption. The array is not copied.
 *
 * @param plaintext null on errors; SPIKE also returns null for an empty plaintext
 * @param err null on success
 */
@Json
public record DecryptAnswer(@JsonField(kind = "PLAINTEXT") byte @Nullable [] plaintext, @Nullable ErrorCode err) {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DecryptAnswer that && Arrays.equals(plaintext, that.plaintext) && err == that.err;
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(plaintext);
  }

  /** Shows only the size. */
  @Override
  public String toString() {
    return "DecryptAnswer[" + (plaintext == null ? 0 : plaintext.length) + " bytes, " + err + "]";
  }
}
