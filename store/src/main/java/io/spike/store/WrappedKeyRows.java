package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

  /** Reads all rows, and needs no key. */
  static Optional<WrappedKey> newestTokenKey(LogStore log) {
    List<WrappedKey> found = new ArrayList<>();
    log.scanWrappedKeys((sequence, stored) -> {
      read(log, sequence, stored).stream().filter(WrappedKey::isTokenKey).forEach(found::add);
      return true;
    });
    return found.stream().max(Comparator.comparingInt(WrappedKey::keyEpoch));
  }
}
