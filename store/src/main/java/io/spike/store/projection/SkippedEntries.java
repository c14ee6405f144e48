package io.spike.store.projection;

import io.spike.store.entry.Header;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries that do not open, in whole or in part, so that the views do without them: a node without keys takes what it cannot
 * check, and one faulty proposer must not stop every other node. Thread-safe.
 */
public final class SkippedEntries {

  private static final Logger LOG = LoggerFactory.getLogger(SkippedEntries.class);
  /** More are neither told nor counted. */
  private static final int MAX = 1000;

  private final Set<Long> sequences = ConcurrentHashMap.newKeySet();

  /** Tells of an entry, once. */
  public void add(Header header, String reason) {
    if (sequences.size() < MAX && sequences.add(header.sequence())) {
      LOG.error("entry {} of tenant {} does not open and is left out of the views: {}", header.sequence(),
          Integer.toUnsignedString(header.tenant()), reason);
    }
  }

  /** How many there are, 1000 at most. */
  public int count() {
    return sequences.size();
  }
}
