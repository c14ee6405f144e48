package io.spike.nexus.comparison;

import io.spike.store.log.ComparisonPoint;
import io.spike.store.scrub.RowDigest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the hashes that the replicas computed at recent comparison points (log entries at which every node hashes
 * its state), and decides which node has diverged. Kept only in memory: a restarted node joins at the next point.
 * Thread-safe; nothing here blocks.
 */
public final class ReplicaComparisons {

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaComparisons.class);
  private static final int MAX_POINTS = 16;
  private static final int MAX_PEER_POINTS = 2 * MAX_POINTS;
  /** The number of rounds after which differing votes cannot be explained by late ones. */
  private static final int DISPUTE_ROUNDS = 3;
  private static final String IN_MEMORY_STATE = "state";

  private final String self;
  private final Supplier<Set<String>> members;
  private final long incarnation;
  private final LongSupplier appliedIndexSupplier;
  private final TreeMap<Long, ComparisonPointState> points = new TreeMap<>();
  private final TreeMap<Long, Map<String, ComparisonFinding>> peerFindings = new TreeMap<>();
  private final Map<String, Long> incarnations = new HashMap<>();
  private final Map<String, Map<String, String>> divergencesByNode = new HashMap<>();
  private final Map<String, Dispute> disputes = new LinkedHashMap<>();
  private final ScrubPasses passes = new ScrubPasses();
  private @Nullable ComparisonPoint pointToScrub;
  private Optional<ScrubProgress> scrubProgress = Optional.empty();

  /** A disagreement between nodes, last seen at the comparison point {@code index}. */
  private record Dispute(long index, String message) {}

  /**
   * Creates the tracker for node {@code self}.
   *
   * @param members the names of the current voters; only their votes count
   * @param incarnation a number unique to this start of the process
   * @param appliedIndexSupplier the store's applied Raft index
   */
  public ReplicaComparisons(String self, Supplier<Set<String>> members, long incarnation,
      LongSupplier appliedIndexSupplier) {
    this.self = self;
    this.members = members;
    this.incarnation = incarnation;
    this.appliedIndexSupplier = appliedIndexSupplier;
  }

  /** Registers a comparison point that the store has reached. Called by the apply thread. */
  public synchronized void onPointReached(ComparisonPoint point) {
    ComparisonPointState next = new ComparisonPointState(point);
    points.put(next.index(), next);
    trim(points, MAX_POINTS);
    point.scrubRange().ifPresent(range -> {
      passes.addRange(next.index(), next.rangeKey(), range.isFirst());
      boolean hasRowsToRead = point.snapshot().isPresent();
      if (hasRowsToRead || scrubProgress.filter(now -> now.vote().isEmpty()).isEmpty()) {
        scrubProgress = Optional.of(new ScrubProgress(range, next.rowsVote(), Optional.empty()));
      }
    });
    if (point.snapshot().isPresent()) {
      pointToScrub = point;
      notifyAll();
    }
  }

  private static <T> void trim(TreeMap<Long, T> map, int max) {
    while (map.size() > max) {
      map.pollFirstEntry();
    }
  }

  // ---- rows

  /** Waits for rows to read; the caller closes them. */
  synchronized ComparisonPoint awaitPointToScrub() throws InterruptedException {
    ComparisonPoint next = pointToScrub;
    while (next == null) {
      wait();
      next = pointToScrub;
    }
    pointToScrub = null;
    return next;
  }

  synchronized void onRowsHashed(ComparisonPoint point, RowDigest digest) {
    if (digest.nextRange().isEmpty()) {
      passes.markPassEnded(point.state().raftPosition().index());
    }
    recordRowVote(point, ComparisonVote.Hashed.of(digest.hash()), digest.corruption().orElse(""));
    scrubProgress = scrubProgress.map(now -> new ScrubProgress(now.range(), now.vote(), digest.nextRange()));
  }

  synchronized void onRowsUnreadable(ComparisonPoint point, String why) {
    recordRowVote(point, new ComparisonVote.DataUnreadable(), why);
  }

  synchronized void onScrubAbandoned(ComparisonPoint point) {
    recordRowVote(point, new ComparisonVote.Abstains(), "");
  }

  private void recordRowVote(ComparisonPoint point, ComparisonVote vote, String fault) {
    if (!fault.isEmpty()) {
      LOG.error("this node's store is inconsistent: {}", fault);
    }
    ComparisonPointState pointState = points.get(point.state().raftPosition().index());
    if (pointState != null) {
      pointState.setRowsVote(vote, fault);
    }
    scrubProgress = point.scrubRange().map(range -> new ScrubProgress(range, Optional.of(vote), Optional.empty()));
  }

  /** This node's progress on the latest range it was asked to scrub since it started. */
  synchronized Optional<ScrubProgress> scrubProgress() {
    return scrubProgress;
  }

  // ---- exchange with peers

  /** The query to send to peers; empty if all findings are known. */
  synchronized Optional<ComparisonReport> buildPeerRequest() {
    List<ComparisonFinding> open = points.values().stream().filter(point -> !point.isClosed())
        .map(ComparisonPointState::finding).toList();
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(new ComparisonReport(self, incarnation, appliedIndexSupplier.getAsLong(), open));
  }

  /** Records a peer's findings, and returns this node's findings at the same points. */
  public byte[] handleRequest(byte[] request) {
    // Read before the findings: an applied point missing from them is then one that this node knows nothing about.
    long appliedIndex = appliedIndexSupplier.getAsLong();
    ComparisonReport report = ComparisonReport.decode(request);
    synchronized (this) {
      merge(report);
      List<ComparisonFinding> found = report.findings().stream().map(finding -> points.get(finding.raftIndex()))
          .flatMap(point -> Optional.ofNullable(point).stream()).map(ComparisonPointState::finding).toList();
      return new ComparisonReport(self, incarnation, appliedIndex, found).encode();
    }
  }

  /** Records a response to {@link #buildPeerRequest}. */
  synchronized void handleResponse(ComparisonReport request, byte[] response) {
    ComparisonReport report = ComparisonReport.decode(response);
    merge(report);
    for (ComparisonFinding queried : request.findings()) {
      long index = queried.raftIndex();
      boolean hasNoFinding = report.findings().stream().noneMatch(finding -> finding.raftIndex() == index);
      if (hasNoFinding && report.appliedIndex() >= index) {
        peerFindings(index).putIfAbsent(report.node(),
            new ComparisonFinding(index, new ComparisonVote.Abstains(), Optional.of(new ComparisonVote.Abstains())));
      }
    }
  }

  private void merge(ComparisonReport report) {
    Long before = incarnations.put(report.node(), report.incarnation());
    if (before != null && before != report.incarnation()) {
      // The node restarted and may have been replaced, so any fault must be detected again.
      divergencesByNode.remove(report.node());
    }
    for (ComparisonFinding finding : report.findings()) {
      peerFindings(finding.raftIndex()).put(report.node(), finding);
    }
    trim(peerFindings, MAX_PEER_POINTS);
  }

  private Map<String, ComparisonFinding> peerFindings(long index) {
    return peerFindings.computeIfAbsent(index, _ -> new HashMap<>());
  }

  // ---- verdicts

  /** Evaluates all open points. Returns why this node must fence itself, as a clause; empty if it need not. */
  synchronized Optional<String> evaluate() {
    Set<String> voters = members.get();
    if (!voters.contains(self)) {
      // This node is joining or leaving the group.
      return Optional.empty();
    }
    for (ComparisonPointState point : points.values()) {
      Optional<String> fenceReason = point.isClosed() ? Optional.empty() : evaluate(point, voters);
      if (fenceReason.isPresent()) {
        return fenceReason;
      }
    }
    return Optional.empty();
  }

  private Optional<String> evaluate(ComparisonPointState point, Set<String> voters) {
    Map<String, ComparisonFinding> others = new HashMap<>(peerFindings.getOrDefault(point.index(), Map.of()));
    others.keySet().retainAll(voters);
    int size = voters.size();
    Map<String, ComparisonVote> stateVotes = point.stateVotes(self, others);
    Optional<String> fenceReason = applyVerdict(point, IN_MEMORY_STATE, stateVotes, size);
    if (fenceReason.isPresent() || point.range().isEmpty()) {
      closeIf(point, stateVotes.size() == size);
      return fenceReason;
    }
    Map<String, ComparisonVote> rows = point.rowVotes(self, others);
    closeIf(point, stateVotes.size() == size && rows.size() == size);
    return applyVerdict(point, point.rangeKey(), rows, size);
  }

  private static void closeIf(ComparisonPointState point, boolean complete) {
    if (complete) {
      point.close();
    }
  }

  private Optional<String> applyVerdict(ComparisonPointState point, String comparedItem,
      Map<String, ComparisonVote> votes, int voters) {
    return switch (ComparisonVerdict.of(voters, self, votes)) {
      case ComparisonVerdict.Outvoted(int size) ->
        Optional.of("its " + comparedItem + " at position " + point.position()
            + (votes.get(self) instanceof ComparisonVote.DataUnreadable ? " cannot be read" : differVerb(comparedItem))
            + ", while " + size + " of "
            + voters + " members agree with each other"
            + (comparedItem.equals(IN_MEMORY_STATE) ? "" : point.faultSuffix()));
      case ComparisonVerdict.Agreed(Set<String> dissenters) -> {
        recordAgreement(point, comparedItem, votes, dissenters);
        yield Optional.empty();
      }
      case ComparisonVerdict.Disputed(List<Set<String>> sides) -> {
        if (point.countDisputedRound() >= DISPUTE_ROUNDS || votes.size() == voters) {
          dispute(point, comparedItem, sides);
        }
        yield Optional.empty();
      }
      case ComparisonVerdict.Undecided _ -> Optional.empty();
    };
  }

  private void recordAgreement(ComparisonPointState point, String comparedItem, Map<String, ComparisonVote> votes,
      Set<String> dissenters) {
    // A complete pass covers all earlier rows, whichever range they were in.
    long agreedPassStart = comparedItem.equals(IN_MEMORY_STATE)
        ? 0
        : passes.recordAgreement(point.index(), comparedItem);
    disputes.entrySet().removeIf(dispute -> {
      String disputedItem = dispute.getKey();
      boolean isResolved = disputedItem.equals(comparedItem)
          || !disputedItem.equals(IN_MEMORY_STATE) && dispute.getValue().index < agreedPassStart;
      if (isResolved) {
        LOG.info("nodes agree on {} again at position {}", disputedItem, point.position());
      }
      return isResolved;
    });
    votes.forEach((node, vote) -> {
      if (dissenters.contains(node)) {
        String before = divergencesByNode.computeIfAbsent(node, _ -> new LinkedHashMap<>()).putIfAbsent(comparedItem,
            "its " + comparedItem + " at position " + point.position() + differVerb(comparedItem)
                + " from the majority, so it will fence itself");
        if (before == null) {
          LOG.error("node {} diverges from the majority in {} at position {}", node, comparedItem,
              point.position());
        }
      } else if (vote instanceof ComparisonVote.Hashed && divergencesByNode.containsKey(node)) {
        divergencesByNode.getOrDefault(node, Map.of()).remove(comparedItem);
      }
    });
  }

  private static String differVerb(String comparedItem) {
    return comparedItem.equals(IN_MEMORY_STATE) ? " differs" : " differ";
  }

  private void dispute(ComparisonPointState point, String comparedItem, List<Set<String>> sides) {
    List<String> named = sides.stream().map(side -> String.join(" and ", new TreeSet<>(side))).sorted().toList();
    String message = "nodes disagree on " + comparedItem + " at position " + point.position()
        + " and there is no majority: "
        + String.join(" versus ", named);
    Dispute before = disputes.get(comparedItem);
    disputes.put(comparedItem, new Dispute(point.index(), before == null ? message : before.message));
    if (before == null) {
      LOG.error("{}; no node will be fenced, see docs/operations/outage.md#replicas-differ", message);
    }
  }

  /** Describes a disagreement that no majority resolves; empty if none is known. */
  public synchronized Optional<String> dispute() {
    return disputes.isEmpty()
        ? Optional.empty()
        : Optional.of(disputes.values().stream().map(Dispute::message).collect(Collectors.joining("; ")));
  }

  /** Describes how a node differs from the majority; empty if it does not. */
  public synchronized Optional<String> describeDivergence(String node) {
    Map<String, String> divergences = divergencesByNode.getOrDefault(node, Map.of());
    return divergences.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", divergences.values()));
  }
}
