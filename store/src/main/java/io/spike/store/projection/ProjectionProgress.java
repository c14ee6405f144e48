package io.spike.store.projection;

/**
 * How far an asynchronous consumer of the log, such as the audit index, has progressed.
 *
 * @param position sequence of the newest entry that it holds
 * @param lag number of entries that it lags behind the log
 * @param error why it failed, in one sentence; otherwise empty
 */
public record ProjectionProgress(String name, State state, long position, long lag, String error) {

  /** What a projection is doing. */
  public enum State {
    /** Processing the entries that existed when it started or restarted; results are incomplete. */
    BUILDING, FOLLOWING,
    /** Waiting for the store to be unsealed, because it needs keys. */
    SEALED,
    /** Failed and retrying. */
    FAILED
  }
}
