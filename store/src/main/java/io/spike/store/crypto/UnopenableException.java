package io.spike.store.crypto;

/** Decryption failed: ciphertext, key and context do not match. The message never contains any of them. */
public final class UnopenableException extends Exception {

  /** Takes a one-sentence message for the operational log. */
  public UnopenableException(String message) {
    super(message);
  }
}
