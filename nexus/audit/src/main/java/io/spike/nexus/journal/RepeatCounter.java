package io.spike.nexus.journal;

import io.spike.store.AccessRecordCrypto;
import io.spike.store.AccessRecordCrypto.EncryptedRecord;
import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges journaled repeats into one record for each reader and version. Not thread-safe. */
final class RepeatCounter {

  /** Bounds the memory at a few tens of megabytes. */
  static final int MAX_COUNTS = 50_000;

  private final AccessRecordCrypto crypto;
  private final Map<Key, AccessRecord> open = new LinkedHashMap<>();
  private final List<EncryptedRecord> closed = new ArrayList<>();

  private record Key(int tenant, AccessRecord read) {}

  RepeatCounter(AccessRecordCrypto crypto) {
    this.crypto = crypto;
  }

  boolean isFull() {
    return open.size() + closed.size() >= MAX_COUNTS;
  }

  void add(PendingRecord repeat) {
    AccessRecord read;
    try {
      read = AccessRecord.decode(crypto.decrypt(repeat.tenant(), repeat.encrypted()));
    } catch (SealedException | DecryptionException _) {
      // As an ordinary record, it waits for its tenant's keys or is reported as lost.
      closed.add(new EncryptedRecord(repeat.tenant(), repeat.encrypted()));
      return;
    }
    open.merge(new Key(repeat.tenant(), read.mergeKey()), read, (count, next) -> {
      if (count.canMerge(next)) {
        return count.merge(next);
      }
      closed.add(crypto.encrypt(repeat.tenant(), count));
      return next;
    });
  }

  /** @throws SealedException if a tenant has lost its keys since {@link #add} */
  List<EncryptedRecord> finish() {
    open.forEach((key, count) -> closed.add(crypto.encrypt(key.tenant, count)));
    open.clear();
    return closed;
  }
}
