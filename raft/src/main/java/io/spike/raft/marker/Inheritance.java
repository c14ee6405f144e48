package io.spike.raft.marker;

import io.spike.raft.model.RaftSettings;
import java.io.IOException;

/**
 * Tracks whether this node received snapshot or log files from another node. They may still contain destroyed secret
 * values that this node had already erased from disk, so it must erase them again. Thread-safe.
 *
 * <p>A {@link Marker} persists this across restarts. It is written before the first received byte.
 */
public final class Inheritance {

  private final Marker marker;
  /** Guarded by this. */
  private long times;
  private volatile long newest;

  /** Reads the marker. */
  public Inheritance(RaftSettings settings) throws IOException {
    marker = Marker.inherited(settings);
    if (marker.reason().isPresent()) {
      times = 1;
      newest = 1;
    }
  }

  /** A unique number for the latest transfer; 0 for none. Never blocks. */
  public long newest() {
    return newest;
  }

  /** Durably records that files are about to arrive, for the given reason. */
  public synchronized void begin(String reason) throws IOException {
    marker.set(reason);
    newest = ++times;
  }

  /**
   * Records that the files received up to the time {@link #newest} returned {@code seen} have been purged. Does nothing
   * if more arrived since.
   */
  public synchronized void erased(long seen) throws IOException {
    if (seen == newest && seen != 0) {
      marker.clear();
      newest = 0;
    }
  }
}
