package io.spike.store.projection;

/**
 * The progress of an asynchronous projection.
 *
 * @param name the projection's name
 * @param state what it is doing
 * @param position sequence of the newest entry that it holds
 * @param behind number of entries that it lags behind the view
 * @param fault why it failed, in one sentence; otherwise empty
 */
public record ProjectionProgress(String name, State state, long position, long behind, String fault) {

  /** What a projection is doing. */
  public enum State {
    /** Processing the entries that existed when it started or restarted; results are incomplete. */
    BUILDING,
    /** It follows the log. */
    FOLLOWING,
    /** Waiting for the store to be unsealed, because it needs keys. */
    SEALED,
    /** Failed and retrying. */
    FAILED
  }
}
