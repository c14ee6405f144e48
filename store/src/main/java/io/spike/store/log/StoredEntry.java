package io.spike.store.log;

import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import java.util.Optional;

/** A log entry with access to its encrypted payloads: the input to all projections, the state derived from the log. */
public interface StoredEntry {

  /** The entry, which never changes. */
  Entry entry();

  /** One stored payload; empty if the entry never had it or it was removed. */
  Optional<byte[]> storedPayload(PayloadType type);

  default Header header() {
    return entry().header();
  }
}
