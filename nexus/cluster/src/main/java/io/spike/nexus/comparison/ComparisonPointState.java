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
final class ComparisonPointState {

  private final LogState state;
  private final Optional<ScrubRange> range;
  private @Nullable ComparisonVote stateVote;
  private Optional<ComparisonVote> rowsVote;
  private String fault = "";
  private int disputedRounds;
  private boolean closed;

  /** If no rows were retained for reading, this node abstains on rows. */
  ComparisonPointState(ComparisonPoint reached) {
    state = reached.state();
    range = reached.scrubRange();
    rowsVote = reached.snapshot().isPresent() ? Optional.empty() : Optional.of(new ComparisonVote.Abstains());
  }

  long index() {
    return state.raftPosition().index();
  }

  Optional<ScrubRange> range() {
    return range;
  }

  ComparisonFinding finding() {
    ComparisonVote vote = stateVote;
    if (vote == null) {
      // Not on the apply thread: a hash over all tenants takes a while.
      vote = ComparisonVote.Hashed.of(state.digest());
      stateVote = vote;
    }
    return new ComparisonFinding(index(), vote, rowsVote);
  }

  /** The result of checking this node's rows; empty while the check is running. */
  Optional<ComparisonVote> rowsVote() {
    return rowsVote;
  }

  void setRowsVote(ComparisonVote vote, String faultDescription) {
    rowsVote = Optional.of(vote);
    fault = faultDescription;
  }

  /** Votes on in-memory state; {@code peerFindings} holds the other nodes' findings by name. */
  Map<String, ComparisonVote> stateVotes(String self, Map<String, ComparisonFinding> peerFindings) {
    Map<String, ComparisonVote> votes = new HashMap<>();
    peerFindings.forEach((node, finding) -> votes.put(node, finding.stateVote()));
    votes.put(self, finding().stateVote());
    return votes;
  }

  /** Votes on rows, of those that have read them. */
  Map<String, ComparisonVote> rowVotes(String self, Map<String, ComparisonFinding> peerFindings) {
    Map<String, ComparisonVote> votes = new HashMap<>();
    peerFindings.forEach((node, finding) -> finding.rowsVote().ifPresent(vote -> votes.put(node, vote)));
    rowsVote.ifPresent(vote -> votes.put(self, vote));
    return votes;
  }

  /** Identifies this point's range of rows in a form that is stable across passes. */
  String rangeKey() {
    return range.map(r -> "rows of " + Family.ofNumber(r.family()).label() + " from key '"
        + HexFormat.of().formatHex(r.from()) + "'").orElse("");
  }

  String position() {
    return state.position().clusterEpoch() + "." + state.position().sequence();
  }

  /** Any fault that this node found in its own rows, in brackets; empty for none. */
  String faultSuffix() {
    return fault.isEmpty() ? "" : " (" + fault + ")";
  }

  /** Counts a round that ended in dispute, and returns the total. */
  int countDisputedRound() {
    return ++disputedRounds;
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
  }
}
