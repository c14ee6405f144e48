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
public final class Comparisons {

  private static final Logger LOG = LoggerFactory.getLogger(Comparisons.class);
  private static final int MAX_POINTS = 16;
  private static final int MAX_PEER_POINTS = 2 * MAX_POINTS;
  /** The number of rounds after which differing votes cannot be explained by late ones. */
  private static final int DISPUTE_ROUNDS = 3;
  private static final String MEMORY = "state";

  private final String self;
  private final Supplier<Set<String>> members;
  private final long incarnation;
  private final LongSupplier applied;
  private final TreeMap<Long, Point> points = new TreeMap<>();
  private final TreeMap<Long, Map<String, Finding>> peerFindings = new TreeMap<>();
  private final Map<String, Long> incarnations = new HashMap<>();
  private final Map<String, Map<String, String>> suspicions = new HashMap<>();
  private final Map<String, Dispute> disputes = new LinkedHashMap<>();
  private final Passes passes = new Passes();
  private @Nullable ComparisonPoint toRead;
  private Optional<Scrubbed> scrubbed = Optional.empty();

  /** A disagreement between nodes, last seen at the comparison point {@code index}. */
  private record Dispute(long index, String message) {}

  /**
   * Creates the tracker for node {@code self}.
   *
   * @param members the names of the current voters; only their votes count
   * @param incarnation a number unique to this start of the process
   * @param applied the store's applied Raft index
   */
  public Comparisons(String self, Supplier<Set<String>> members, long incarnation, LongSupplier applied) {
    this.self = self;
    this.members = members;
    this.incarnation = incarnation;
    this.applied = applied;
  }

  /** Registers a comparison point that the store has reached. Called by the apply thread. */
  public synchronized void reached(ComparisonPoint point) {
    Point next = new Point(point);
    points.put(next.index(), next);
    trim(points, MAX_POINTS);
    point.scrub().ifPresent(range -> {
      passes.reached(next.index(), next.rowsKey(), range.isFirst());
      boolean reads = point.rows().isPresent();
      if (reads || scrubbed.filter(now -> now.vote().isEmpty()).isEmpty()) {
        scrubbed = Optional.of(new Scrubbed(range, next.rows(), Optional.empty()));
      }
    });
    if (point.rows().isPresent()) {
      toRead = point;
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
  synchronized ComparisonPoint awaitRows() throws InterruptedException {
    ComparisonPoint next = toRead;
    while (next == null) {
      wait();
      next = toRead;
    }
    toRead = null;
    return next;
  }

  synchronized void read(ComparisonPoint point, RowDigest digest) {
    if (digest.next().isEmpty()) {
      passes.ended(point.state().raft().index());
    }
    found(point, Vote.Holds.of(digest.hash()), digest.fault().orElse(""));
    scrubbed = scrubbed.map(now -> new Scrubbed(now.range(), now.vote(), digest.next()));
  }

  synchronized void unreadable(ComparisonPoint point, String why) {
    found(point, new Vote.Broken(), why);
  }

  synchronized void notRead(ComparisonPoint point) {
    found(point, new Vote.Abstains(), "");
  }

  private void found(ComparisonPoint point, Vote vote, String fault) {
    if (!fault.isEmpty()) {
      LOG.error("this node's store is inconsistent: {}", fault);
    }
    Point at = points.get(point.state().raft().index());
    if (at != null) {
      at.found(vote, fault);
    }
    scrubbed = point.scrub().map(range -> new Scrubbed(range, Optional.of(vote), Optional.empty()));
  }

  /** This node's progress on the latest range it was asked to scrub since it started. */
  synchronized Optional<Scrubbed> scrubbed() {
    return scrubbed;
  }

  // ---- the others

  /** The query to send to peers; empty if all findings are known. */
  synchronized Optional<Report> request() {
    List<Finding> open = points.values().stream().filter(point -> !point.isClosed()).map(Point::finding).toList();
    return open.isEmpty() ? Optional.empty() : Optional.of(new Report(self, incarnation, applied.getAsLong(), open));
  }

  /** Records a peer's findings, and returns this node's findings at the same points. */
  public byte[] handleRequest(byte[] request) {
    // Read before the findings: an applied point missing from them is then one that this node knows nothing about.
    long appliedIndex = applied.getAsLong();
    Report report = Report.decode(request);
    synchronized (this) {
      merge(report);
      List<Finding> found = report.findings().stream().map(finding -> points.get(finding.index()))
          .flatMap(point -> Optional.ofNullable(point).stream()).map(Point::finding).toList();
      return new Report(self, incarnation, appliedIndex, found).encode();
    }
  }

  /** Records a response to {@link #request}. */
  synchronized void handleResponse(Report request, byte[] response) {
    Report report = Report.decode(response);
    merge(report);
    for (Finding queried : request.findings()) {
      long index = queried.index();
      boolean silent = report.findings().stream().noneMatch(finding -> finding.index() == index);
      if (silent && report.applied() >= index) {
        peerFindings(index).putIfAbsent(report.node(),
            new Finding(index, new Vote.Abstains(), Optional.of(new Vote.Abstains())));
      }
    }
  }

  private void merge(Report report) {
    Long before = incarnations.put(report.node(), report.incarnation());
    if (before != null && before != report.incarnation()) {
      // The node restarted and may have been replaced, so any fault must be detected again.
      suspicions.remove(report.node());
    }
    for (Finding finding : report.findings()) {
      peerFindings(finding.index()).put(report.node(), finding);
    }
    trim(peerFindings, MAX_PEER_POINTS);
  }

  private Map<String, Finding> peerFindings(long index) {
    return peerFindings.computeIfAbsent(index, _ -> new HashMap<>());
  }

  // ---- what follows

  /** Evaluates all open points. Returns why this node must fence itself, as a clause; empty if it need not. */
  synchronized Optional<String> evaluate() {
    Set<String> voters = members.get();
    if (!voters.contains(self)) {
      // This node is joining or leaving the group.
      return Optional.empty();
    }
    for (Point point : points.values()) {
      Optional<String> fence = point.isClosed() ? Optional.empty() : evaluate(point, voters);
      if (fence.isPresent()) {
        return fence;
      }
    }
    return Optional.empty();
  }

  private Optional<String> evaluate(Point point, Set<String> voters) {
    Map<String, Finding> others = new HashMap<>(peerFindings.getOrDefault(point.index(), Map.of()));
    others.keySet().retainAll(voters);
    int size = voters.size();
    Map<String, Vote> memory = point.memoryVotes(self, others);
    Optional<String> fence = settle(point, MEMORY, memory, size);
    if (fence.isPresent() || point.range().isEmpty()) {
      closeIf(point, memory.size() == size);
      return fence;
    }
    Map<String, Vote> rows = point.rowVotes(self, others);
    closeIf(point, memory.size() == size && rows.size() == size);
    return settle(point, point.rowsKey(), rows, size);
  }

  private static void closeIf(Point point, boolean complete) {
    if (complete) {
      point.close();
    }
  }

  private Optional<String> settle(Point point, String what, Map<String, Vote> votes, int voters) {
    return switch (Verdict.of(voters, self, votes)) {
      case Verdict.Minority(int size) -> Optional.of("its " + what + " at position " + point.position()
          + (votes.get(self) instanceof Vote.Broken ? " cannot be read" : differ(what)) + ", while " + size + " of "
          + voters + " members agree with each other" + (what.equals(MEMORY) ? "" : point.fault()));
      case Verdict.Agreed(Set<String> dissenters) -> {
        agreed(point, what, votes, dissenters);
        yield Optional.empty();
      }
      case Verdict.Disputed(List<Set<String>> sides) -> {
        if (point.disputed() >= DISPUTE_ROUNDS || votes.size() == voters) {
          dispute(point, what, sides);
        }
        yield Optional.empty();
      }
      case Verdict.Open _ -> Optional.empty();
    };
  }

  private void agreed(Point point, String what, Map<String, Vote> votes, Set<String> dissenters) {
    // A complete pass covers all earlier rows, whichever range they were in.
    long since = what.equals(MEMORY) ? 0 : passes.agreed(point.index(), what);
    disputes.entrySet().removeIf(dispute -> {
      String about = dispute.getKey();
      boolean over = about.equals(what) || !about.equals(MEMORY) && dispute.getValue().index < since;
      if (over) {
        LOG.info("nodes agree on {} again at position {}", about, point.position());
      }
      return over;
    });
    votes.forEach((node, vote) -> {
      if (dissenters.contains(node)) {
        String before = suspicions.computeIfAbsent(node, _ -> new LinkedHashMap<>()).putIfAbsent(what,
            "its " + what + " at position " + point.position() + differ(what)
                + " from the majority, so it will fence itself");
        if (before == null) {
          LOG.error("node {} diverges from the majority in {} at position {}", node, what,
              point.position());
        }
      } else if (vote instanceof Vote.Holds && suspicions.containsKey(node)) {
        suspicions.getOrDefault(node, Map.of()).remove(what);
      }
    });
  }

  private static String differ(String what) {
    return what.equals(MEMORY) ? " differs" : " differ";
  }

  private void dispute(Point point, String what, List<Set<String>> sides) {
    List<String> named = sides.stream().map(side -> String.join(" and ", new TreeSet<>(side))).sorted().toList();
    String message = "nodes disagree on " + what + " at position " + point.position() + " and there is no majority: "
        + String.join(" versus ", named);
    Dispute before = disputes.get(what);
    disputes.put(what, new Dispute(point.index(), before == null ? message : before.message));
    if (before == null) {
      LOG.error("{}; no node will be fenced, see docs/troubleshooting.md", message);
    }
  }

  /** Describes a disagreement that no majority resolves; empty if none is known. */
  public synchronized Optional<String> dispute() {
    return disputes.isEmpty()
        ? Optional.empty()
        : Optional.of(disputes.values().stream().map(Dispute::message).collect(Collectors.joining("; ")));
  }

  /** Describes how a node differs from the majority; empty if it does not. */
  public synchronized Optional<String> suspicion(String node) {
    Map<String, String> against = suspicions.getOrDefault(node, Map.of());
    return against.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", against.values()));
  }
}
