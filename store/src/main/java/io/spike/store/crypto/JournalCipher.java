package io.spike.store.crypto;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts one tenant's audit records while they wait on this node's disk to be logged: {@code key ID ‖ nonce ‖
 * ciphertext ‖ tag}. The records between two flushes share a key, since preparing one costs more than a record. That
 * key is derived from the name key, which never rotates, so the records stay readable across rotations. Thread-safe.
 */
public final class JournalCipher {

  private static final int ID_BYTES = 16;
  /** Far below the limits of AES-GCM, even if flushes stop. */
  private static final int MAX_RECORDS_PER_KEY = 1 << 20;

  private final SecretBytes nameKey;
  private @Nullable BatchKey writing;
  private @Nullable BatchKey reading;
  /** The number of records under {@link #writing}, which serves as the nonce. */
  private int written;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record BatchKey(byte[] id, Crypto.Gcm cipher) {}

  JournalCipher(SecretBytes nameKey) {
    this.nameKey = nameKey;
  }

  public synchronized byte[] encrypt(byte[] content) {
    if (writing == null || written == MAX_RECORDS_PER_KEY) {
      writing = derive(Crypto.random(ID_BYTES));
      written = 0;
    }
    byte[] nonce = ByteBuffer.allocate(Crypto.NONCE_BYTES).putInt(written++).array();
    byte[] encrypted = writing.cipher.encrypt(nonce, writing.id, content);
    return ByteBuffer.allocate(ID_BYTES + encrypted.length).put(writing.id).put(encrypted).array();
  }

  /** Keeps the key for the next record, until {@link #endBatch}. */
  public synchronized byte[] decrypt(byte[] encrypted) throws DecryptionException {
    byte[] id = Arrays.copyOf(encrypted, ID_BYTES);
    if (reading == null || !Arrays.equals(reading.id, id)) {
      reading = derive(id);
    }
    return reading.cipher.decrypt(id, encrypted, ID_BYTES);
  }

  /** Drops the derived keys, which are on the heap and not in locked memory. */
  public synchronized void endBatch() {
    writing = null;
    reading = null;
  }

  private BatchKey derive(byte[] id) {
    byte[] key = Crypto.hmac(nameKey, Labels.JOURNAL.bytes(), id);
    try {
      return new BatchKey(id, new Crypto.Gcm(key));
    } finally {
      Crypto.wipe(key);
    }
  }
}
