package io.spike.store.projection;

import io.spike.store.log.LogState;
import io.spike.store.log.StoredEntry;
import java.util.List;

/**
 * State derived from the event log. It can be discarded and rebuilt at any time.
 *
 * <p>There are two kinds. Those that every request needs extend {@link SynchronousProjection}, are listed in
 * {@link UnsealedState} and receive entries on the apply thread. Optional ones are registered with {@link Projections}
 * and run on their own threads, where they may be slow, fail and lag.
 *
 * <p>One thread at a time updates a projection; it must handle concurrent readers itself.
 */
public interface Projection {

  /** Its name in logs, status and metrics: lower-case words with hyphens. */
  String name();

  /** Sequence of the newest entry that it holds, 0 for none. Delivery continues with the following entry. */
  long position();

  /**
   * Discards its state and starts over in whichever way is fastest: from the stored current state as of {@code now}, or
   * empty at position 0 so that it receives the whole log. The log may grow meanwhile.
   */
  void rebuild(LogState now);

  /**
   * Processes the entries after {@link #position()}, in order. If it throws, the entries after its position are
   * delivered again. The exception is logged, so it must not name any secret.
   */
  void apply(List<? extends StoredEntry> entries);
}
