package io.spike.nexus.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.ScrubRange;
import io.spike.store.log.ComparisonPoint;
import io.spike.store.log.LogState;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.scrub.RowDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A dispute about rows is reported until the nodes agree on all rows, even if range boundaries have moved. */
class ReplicaMismatchReportingTest {

  private static final byte[] SAME = new byte[32];
  private static final byte[] OTHER = Crypto.sha256(SAME);

  private final ReplicaComparisons comparisons = new ReplicaComparisons("a", () -> Set.of("a", "b", "c"), 1,
      () -> index());
  private long index;

  private long index() {
    return index;
  }

  /** Compares one range of rows, on which {@code a} and {@code b} agree or not, and {@code c} abstains. */
  private void compare(int from, int next, boolean agree) {
    index++;
    LogState none = LogState.EMPTY;
    LogState state = new LogState(new RaftPosition(1, index), index, 0, none.root(), null, Map.of(), 0, 0);
    ComparisonPoint point = new ComparisonPoint(state, Optional.of(range(from)), Optional.empty());
    comparisons.onPointReached(point);
    comparisons.onRowsHashed(point,
        new RowDigest(SAME, next == 0 ? Optional.empty() : Optional.of(range(next)), Optional.empty()));
    ComparisonVote memory = ComparisonVote.Hashed.of(state.digest());
    receive("b", new ComparisonFinding(index, memory, Optional.of(ComparisonVote.Hashed.of(agree ? SAME : OTHER))));
    receive("c", new ComparisonFinding(index, memory, Optional.of(new ComparisonVote.Abstains())));
    assertThat(comparisons.evaluate()).isEmpty();
  }

  private static ScrubRange range(int from) {
    return from == 0 ? ScrubRange.first(9) : new ScrubRange(1, new byte[]{(byte) from}, 9);
  }

  private void receive(String node, ComparisonFinding finding) {
    comparisons.handleRequest(new ComparisonReport(node, 1, index, List.of(finding)).encode());
  }

  @Test
  void replicaMismatchIsClearedAfterFullScanAgrees() {
    compare(0, 5, true);
    compare(5, 0, false);
    assertThat(comparisons.dispute()).get().asString().contains("nodes disagree on rows of heads from key '05'");
    compare(0, 4, true);
    compare(4, 8, true);
    assertThat(comparisons.dispute()).as("not all rows were read").isPresent();
    compare(8, 0, true);
    assertThat(comparisons.dispute()).isEmpty();
  }

  @Test
  void replicaMismatchStaysReportedWhileScanFindsDifferences() {
    compare(0, 5, true);
    compare(5, 0, false);
    compare(0, 4, false);
    compare(4, 0, true);
    assertThat(comparisons.dispute()).get().asString().contains("'05'", "''");
    compare(0, 4, true);
    assertThat(comparisons.dispute()).get().asString().contains("'05'").doesNotContain("''");
    compare(4, 0, true);
    assertThat(comparisons.dispute()).isEmpty();
  }
}
