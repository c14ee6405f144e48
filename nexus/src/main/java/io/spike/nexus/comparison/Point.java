package io.spike.nexus.comparison;

import io.spike.store.entry.ScrubRange;
import io.spike.store.log.ComparisonPoint;
import io.spike.store.log.LogState;
import io.spike.store.rocks.Family;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * This node's hashes ("votes") at one comparison point: a log entry at which all replicas hash their in-memory state
 * and, optionally, a range of stored rows. Not thread-safe: its owner guards it.
 */
final class Point {

  private final LogState state;
  private final Optional<ScrubRange> range;
  private @Nullable Vote memory;
  private Optional<Vote> rows;
  private String fault = "";
  private int disputedRounds;
  private boolean closed;

  /** If no rows were retained for reading, this node abstains on rows. */
  Point(ComparisonPoint reached) {
    state = reached.state();
    range = reached.scrub();
    rows = reached.rows().isPresent() ? Optional.empty() : Optional.of(new Vote.Abstains());
  }

  long index() {
    return state.raft().index();
  }

  Optional<ScrubRange> range() {
    return range;
  }

  Finding finding() {
    Vote now = memory;
    if (now == null) {
      // Not on the apply thread: a hash over all tenants takes a while.
      now = Vote.Holds.of(state.digest());
      memory = now;
    }
    return new Finding(index(), now, rows);
  }

  /** The result of checking this node's rows; empty while the check is running. */
  Optional<Vote> rows() {
    return rows;
  }

  void found(Vote vote, String what) {
    rows = Optional.of(vote);
    fault = what;
  }

  /** Votes on in-memory state; {@code peerFindings} holds the other nodes' findings by name. */
  Map<String, Vote> memoryVotes(String self, Map<String, Finding> peerFindings) {
    Map<String, Vote> votes = new HashMap<>();
    peerFindings.forEach((node, finding) -> votes.put(node, finding.state()));
    votes.put(self, finding().state());
    return votes;
  }

  /** Votes on rows, of those that have read them. */
  Map<String, Vote> rowVotes(String self, Map<String, Finding> peerFindings) {
    Map<String, Vote> votes = new HashMap<>();
    peerFindings.forEach((node, finding) -> finding.rows().ifPresent(vote -> votes.put(node, vote)));
    rows.ifPresent(vote -> votes.put(self, vote));
    return votes;
  }

  /** Identifies this point's range of rows in a form that is stable across passes. */
  String rowsKey() {
    return range.map(r -> "rows of " + Family.numbered(r.family()).label() + " from key '"
        + HexFormat.of().formatHex(r.from()) + "'").orElse("");
  }

  String position() {
    return state.position().clusterEpoch() + "." + state.position().sequence();
  }

  /** Any fault that this node found in its own rows, in brackets; empty for none. */
  String fault() {
    return fault.isEmpty() ? "" : " (" + fault + ")";
  }

  /** Counts a round that ended in dispute, and returns the total. */
  int disputed() {
    return ++disputedRounds;
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
  }
}
