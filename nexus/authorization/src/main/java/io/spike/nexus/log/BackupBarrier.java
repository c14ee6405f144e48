package io.spike.nexus.log;

import java.time.Duration;
import java.time.Instant;

/** Delays the use of what a restore could not recreate, such as a key, until continuous backup has it. */
public interface BackupBarrier {

  BackupBarrier NONE = new BackupBarrier() {
    @Override
    public boolean covers(long sequence) {
      return true;
    }

    @Override
    public void beforeUse(long sequence, Instant deadline) {}

    @Override
    public void flush(Duration timeout) {}
  };

  /** Whether {@link #beforeUse} has nothing to do for this entry and all earlier ones. Never blocks. */
  boolean covers(long sequence);

  /** Waits a few seconds at most, and ends well before the deadline. If the entry is then not safe, that raises an alert. */
  void beforeUse(long sequence, Instant deadline) throws InterruptedException;

  /** Tries to have everything uploaded that this node has applied. */
  void flush(Duration timeout) throws InterruptedException;
}
