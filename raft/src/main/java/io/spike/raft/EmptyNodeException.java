package io.spike.raft;

import java.io.IOException;

/** A node's directory is readable, but holds no data of a cluster. */
public final class EmptyNodeException extends IOException {

  private static final long serialVersionUID = 1L;

  public EmptyNodeException(String message) {
    super(message);
  }
}
