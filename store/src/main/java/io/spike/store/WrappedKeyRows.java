package io.spike.store;

import io.spike.store.crypto.Payload;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.log.LogStore;
import java.util.List;

/** Decodes the list of wrapped (encrypted) keys that is stored with a log entry. Stateless. */
final class WrappedKeyRows {

  private WrappedKeyRows() {}

  /** Decodes an entry's keys; throws {@link IllegalStateException} if they do not match its commitment. */
  static List<WrappedKey> read(LogStore log, long sequence, byte[] stored) {
    try {
      return WrappedKey.decode(Payload.readUnencrypted(PayloadType.KEYS,
          log.requireEntry(sequence).header().payload(PayloadType.KEYS).map(PayloadInfo::commitment).orElseThrow(),
          stored));
    } catch (DecryptionException e) {
      throw new IllegalStateException("keys of entry " + sequence + " cannot be read: " + e.getMessage(), e);
    }
  }
}
