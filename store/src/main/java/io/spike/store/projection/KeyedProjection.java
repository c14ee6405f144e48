package io.spike.store.projection;

import io.spike.store.crypto.UnopenableException;
import io.spike.store.entry.Header;
import io.spike.store.log.LogState;
import io.spike.store.log.StoredEntry;
import java.util.List;

/**
 * A projection that every request needs: in memory, gone with the keys, and as new as the view that readers see. So it must be
 * quick: it holds up apply. Entries that do not open are left out of it, and told.
 */
abstract class KeyedProjection implements Projection {

  private final SkippedEntries leftOut;
  /** Of the thread that changes this. */
  private long position;

  KeyedProjection(SkippedEntries leftOut) {
    this.leftOut = leftOut;
  }

  /** Learns all that the heads of {@code now} lead to, or more. */
  abstract void learn(LogState now);

  /** Learns what one more entry says. */
  abstract void learn(StoredEntry next) throws UnopenableException;

  @Override
  public final long position() {
    return position;
  }

  @Override
  public final void rebuild(LogState now) {
    learn(now);
    position = now.sequence();
  }

  @Override
  public void take(List<? extends StoredEntry> entries) {
    for (StoredEntry each : entries) {
      try {
        learn(each);
      } catch (UnopenableException e) {
        leaveOut(each.header(), e);
      }
      position = each.header().sequence();
    }
  }

  final void leaveOut(Header header, UnopenableException why) {
    leftOut.add(header, String.valueOf(why.getMessage()));
  }
}
