package io.spike.api.secret;

/**
 * The binary format of data encrypted through the encryption-as-a-service API, in streams and in files: a version byte,
 * a 12-byte nonce, then the AES-256-GCM ciphertext (no AAD) ending with its 16-byte tag. Compatible with the original
 * Go SPIKE.
 */
public final class CipherFormat {

  /** The version written; Go SPIKE's own since v0.9. */
  public static final int VERSION = 1;
  /** The version byte of Go SPIKE v0.8.0, the character {@code 1}; read as {@link #VERSION}. */
  public static final int VERSION_OF_0_8 = 0x31;
  /** The nonce length in bytes. */
  public static final int NONCE_BYTES = 12;
  /** The tag length in bytes. */
  public static final int TAG_BYTES = 16;
  /** The number of bytes that precede the ciphertext in a blob. */
  public static final int HEAD_BYTES = 1 + NONCE_BYTES;

  private CipherFormat() {}

  /** Whether blobs of this version can be decrypted. */
  public static boolean isReadable(int version) {
    return version == VERSION || version == VERSION_OF_0_8;
  }
}
