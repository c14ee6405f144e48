package io.spike.nexus.shipping;

import io.spike.nexus.log.Clocks;
import io.spike.store.entry.Header;
import io.spike.store.log.BatchContent;
import io.spike.store.log.LogStore;
import java.time.Instant;
import java.util.Optional;

/** Finds the oldest change after a position, without reading an entry twice while that position stays. Thread-safe. */
final class UnsafeChanges {

  private final LogStore log;
  private long from;
  private long next = 1;

  UnsafeChanges(LogStore log) {
    this.log = log;
  }

  synchronized Optional<Instant> oldestAfter(long safe) {
    next = safe < from ? safe + 1 : Math.max(next, safe + 1);
    from = safe;
    while (next <= log.state().sequence()) {
      Header header = log.entryAtOrAfter(next).header();
      if (BatchContent.isChange(header.kind())) {
        return Optional.of(Clocks.instant(header.logTime()));
      }
      next = header.sequence() + 1;
    }
    return Optional.empty();
  }
}
