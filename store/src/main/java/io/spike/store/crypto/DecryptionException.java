package io.spike.store.crypto;

/** Decryption failed: ciphertext, key and context do not match. The message never contains any of them. */
public final class DecryptionException extends Exception {

  /** Takes a one-sentence message for the operational log. */
  public DecryptionException(String message) {
    super(message);
  }
}
