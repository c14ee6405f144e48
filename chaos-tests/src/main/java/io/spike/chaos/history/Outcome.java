package io.spike.chaos.history;

/** What a client knows about its request. */
public enum Outcome {
  OK,
  /** The server evaluated the request and refused it with a 4xx status. */
  REJECTED,
  /** No connection could be opened, so the request had no effect. */
  NOT_SENT,
  /** The request may take effect at any later time, or never. */
  UNKNOWN
}
