package io.spike.keeper;

import java.io.IOException;

/**
 * A request to a Keeper (a server that holds a root key shard) failed. The message is one sentence that names its
 * address.
 */
public final class KeeperException extends IOException {

  private static final long serialVersionUID = 1;

  /** The kind of failure, which determines what to do. */
  public enum Kind {
    /** Connection failure, handshake failure or timeout: retry later. */
    UNREACHABLE,
    /** It holds a different shard and keeps it. */
    HOLDS_ANOTHER,
    /** An unexpected response: an operator must investigate. */
    REFUSED
  }

  private final Kind kind;

  KeeperException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  KeeperException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** The kind of failure, which determines what to do. */
  public Kind kind() {
    return kind;
  }
}
