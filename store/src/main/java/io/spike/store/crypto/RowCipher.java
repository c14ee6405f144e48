package io.spike.store.crypto;

/**
 * Encrypts what a node derives from the log: index rows and page cursors. Not thread-safe. The key stays on the heap as
 * long as this object is reachable, so keep it short-lived.
 */
public final class RowCipher {

  private final Crypto.Gcm cipher;

  /** Copies the key. */
  RowCipher(byte[] key) {
    this.cipher = new Crypto.Gcm(key);
  }

  /** Encrypts a row, bound to its key in the index. */
  public byte[] encrypt(byte[] rowKey, byte[] content) {
    return cipher.encrypt(rowKey, content);
  }

  public byte[] decrypt(byte[] rowKey, byte[] encrypted, int offset) throws DecryptionException {
    return cipher.decrypt(rowKey, encrypted, offset);
  }
}
