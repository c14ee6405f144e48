package io.spike.api;

/** One line of a watch response. */
public sealed interface WatchLine permits Change, WatchEnd {

  /** The watch's position; a watch started from here resumes after this line. */
  Position position();
}
