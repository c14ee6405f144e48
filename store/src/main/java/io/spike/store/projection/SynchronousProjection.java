package io.spike.store.projection;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Header;
import io.spike.store.log.LogState;
import io.spike.store.log.StoredEntry;
import java.util.List;

/**
 * Base class for decrypted in-memory state that is derived from the log and that every request needs. It is updated on
 * the apply thread, so it is never stale and must be fast; sealing discards it. Entries that cannot be decrypted are
 * skipped and reported.
 */
abstract class SynchronousProjection implements Projection {

  private final SkippedEntries skipped;
  /** Used only by the writing thread. */
  private long position;

  SynchronousProjection(SkippedEntries skipped) {
    this.skipped = skipped;
  }

  /** Loads everything from the stored current state of objects, as of {@code now} or later. */
  abstract void updateFrom(LogState now);

  /** Processes the next entry. */
  abstract void updateFrom(StoredEntry next) throws DecryptionException;

  @Override
  public final long position() {
    return position;
  }

  @Override
  public final void rebuild(LogState now) {
    updateFrom(now);
    position = now.sequence();
  }

  @Override
  public void apply(List<? extends StoredEntry> entries) {
    for (StoredEntry each : entries) {
      try {
        updateFrom(each);
      } catch (DecryptionException e) {
        skip(each.header(), e);
      }
      position = each.header().sequence();
    }
  }

  final void skip(Header header, DecryptionException cause) {
    skipped.add(header, String.valueOf(cause.getMessage()));
  }
}
