package io.spike.nexus.comparison;

import java.util.HexFormat;

/** What one replica reports about data that all replicas compare: its hash, or why there is none. Immutable. */
sealed interface Vote {

  /** The node's data has this hash, in lower-case hex. */
  record Holds(String hash) implements Vote {
    static Holds of(byte[] hash) {
      return new Holds(HexFormat.of().formatHex(hash));
    }
  }

  /** The node's data is unreadable, so it agrees with no other node. */
  record Broken() implements Vote {}

  /** The node will never vote: it missed the point or ran out of time. */
  record Abstains() implements Vote {}
}
