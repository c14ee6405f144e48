package io.spike.raft.write;

/**
 * Decides how many proposals (write requests) the next Raft entry waits for, like an adaptive {@code linger.ms} in
 * Kafka. Most callers submit their next proposal right after a response, and an entry costs the same with one proposal
 * as with dozens, so a short wait pays off. Each time the callers do not return, the number of entries that skip the
 * wait doubles. Not thread-safe.
 */
final class BatchLinger {

  private static final int MAX_BACKOFF = 63;

  /** The number of entries that skip the wait after an unsuccessful one, and how many of them are left. */
  private int backoff;
  private int skipsLeft;

  /**
   * Computes what to wait for after an entry, just before its callers get their responses.
   *
   * @param completed the number of those callers
   * @param queued proposals already queued
   * @return the queue size to wait for: 15/16 of their sum, or {@code queued} to not wait
   */
  int targetQueueSize(int completed, int queued) {
    if (skipsLeft > 0) {
      skipsLeft--;
      return queued;
    }
    int all = completed + queued;
    return all - all / 16;
  }

  /** Records whether the expected proposals arrived. */
  void recordWait(boolean arrived) {
    backoff = arrived ? backoff / 2 : Math.min(2 * backoff + 1, MAX_BACKOFF);
    skipsLeft = backoff;
  }
}
