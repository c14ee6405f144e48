package io.spike.nexus.comparison;

import java.util.HexFormat;

/** What one replica reports about data that all replicas compare: its hash, or why there is none. Immutable. */
sealed interface ComparisonVote {

  /** The node's data has this hash, in lower-case hex. */
  record Hashed(String hash) implements ComparisonVote {
    static Hashed of(byte[] hash) {
      return new Hashed(HexFormat.of().formatHex(hash));
    }
  }

  /** The node's data is unreadable, so it agrees with no other node. */
  record DataUnreadable() implements ComparisonVote {}

  /** The node will never vote: it missed the point or ran out of time. */
  record Abstains() implements ComparisonVote {}
}
