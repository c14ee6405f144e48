package io.spike.raft.marker;

import io.spike.raft.model.RaftSettings;
import java.io.IOException;

/**
 * Whether files of this node came from another one. That one may not have erased yet what this node had, so this node's own
 * erasure must be done again. Thread-safe.
 *
 * <p>A {@link Marker} holds it over restarts. It is there before the first byte that came is.
 */
public final class Inheritance {

  private final Marker marker;
  /** Guarded by this. */
  private long times;
  private volatile long newest;

  /** As the marker says. */
  public Inheritance(RaftSettings settings) throws IOException {
    marker = Marker.inherited(settings);
    if (marker.reason().isPresent()) {
      times = 1;
      newest = 1;
    }
  }

  /** The newest one, as a number that none before it had; 0 for none. Never blocks. */
  public long newest() {
    return newest;
  }

  /** Files are about to come, for the reason given; durable. */
  public synchronized void begin(String reason) throws IOException {
    marker.set(reason);
    newest = ++times;
  }

  /** All that came until {@link #newest} was {@code seen} is erased; nothing changes when more came since. */
  public synchronized void erased(long seen) throws IOException {
    if (seen == newest && seen != 0) {
      marker.clear();
      newest = 0;
    }
  }
}
