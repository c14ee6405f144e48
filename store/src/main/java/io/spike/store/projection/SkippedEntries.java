package io.spike.store.projection;

import io.spike.store.entry.Header;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts the log entries that this node skips because it cannot decrypt them. The state machine accepts
 * ciphertext that it cannot check, and one faulty proposer must not stop every other node. Thread-safe.
 */
public final class SkippedEntries {

  private static final Logger LOG = LoggerFactory.getLogger(SkippedEntries.class);
  /** Further entries are neither logged nor counted. */
  private static final int MAX = 1000;

  private final Set<Long> sequences = ConcurrentHashMap.newKeySet();

  /** Logs an entry, once. */
  public void add(Header header, String reason) {
    if (sequences.size() < MAX && sequences.add(header.sequence())) {
      LOG.error("skipping entry {} of tenant {} in the projections because it cannot be decrypted: {}",
          header.sequence(),
          Integer.toUnsignedString(header.tenant()), reason);
    }
  }

  /** How many there are, 1000 at most. */
  public int count() {
    return sequences.size();
  }
}
