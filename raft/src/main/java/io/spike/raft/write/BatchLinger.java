package io.spike.raft.write;

/**
 * For how many proposals the next Raft entry waits. Most callers who were just answered have their next proposal ready at once, and an
 * entry costs the same with one as with dozens: those who come back are worth a short wait. Whenever they do not, twice as many entries
 * go without one. Not thread-safe.
 */
final class BatchLinger {

  private static final int MAX_WITHOUT = 63;

  /** Entries that do not wait after the next wait in vain, and how many of them are left. */
  private int without;
  private int left;

  /**
   * Says what to wait for after an entry, just before its callers are answered.
   *
   * @param answered how many these are
   * @param queued proposals that are there already
   * @return how many should be there, all but a sixteenth of both; {@code queued}: nobody to wait for
   */
  int expected(int answered, int queued) {
    if (left > 0) {
      left--;
      return queued;
    }
    int all = answered + queued;
    return all - all / 16;
  }

  /** Notes whether those who were waited for have come. */
  void waited(boolean came) {
    without = came ? without / 2 : Math.min(2 * without + 1, MAX_WITHOUT);
    left = without;
  }
}
