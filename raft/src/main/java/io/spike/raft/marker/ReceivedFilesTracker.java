package io.spike.raft.marker;

import io.spike.raft.model.RaftSettings;
import java.io.IOException;

/**
 * Tracks whether this node received snapshot or log files from another node. They may still contain destroyed secret
 * values that this node had already erased from disk, so it must erase them again. Thread-safe.
 *
 * <p>A {@link MarkerFile} persists this across restarts. It is written before the first received byte.
 */
public final class ReceivedFilesTracker {

  private final MarkerFile marker;
  /** Guarded by this. */
  private long transferCount;
  private volatile long lastTransferId;

  /** Reads the marker. */
  public ReceivedFilesTracker(RaftSettings settings) throws IOException {
    marker = MarkerFile.receivedFiles(settings);
    if (marker.reason().isPresent()) {
      transferCount = 1;
      lastTransferId = 1;
    }
  }

  /** A unique number for the latest transfer; 0 for none. Never blocks. */
  public long lastTransferId() {
    return lastTransferId;
  }

  /** Durably records that files are about to arrive, for the given reason. */
  public synchronized void recordTransfer(String reason) throws IOException {
    marker.set(reason);
    lastTransferId = ++transferCount;
  }

  /**
   * Records that the files received up to the time {@link #lastTransferId} returned {@code transferId} have been purged. Does nothing
   * if more arrived since.
   */
  public synchronized void markErased(long transferId) throws IOException {
    if (transferId == lastTransferId && transferId != 0) {
      marker.clear();
      lastTransferId = 0;
    }
  }
}
