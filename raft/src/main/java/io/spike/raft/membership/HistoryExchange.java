package io.spike.raft.membership;

import io.spike.raft.history.History;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.marker.MarkerFile;
import io.spike.raft.model.HistoryStatus;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.peer.HistoryReport;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.recovery.KnownMembers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects nodes of separately founded clusters by comparing this node's {@link History} (the ID of its Raft log) with
 * its peers' every second. A node without data restarts to join one that has some; two nodes with different data both
 * keep it and report the conflict. Thread-safe.
 */
public final class HistoryExchange {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryExchange.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  /** How long a report counts: long enough to outlast one lost exchange. */
  private static final long MAX_AGE_NANOS = Duration.ofSeconds(5).toNanos();

  private record ReceivedReport(HistoryReport report, long receivedNanos) {}

  private final RaftSettings settings;
  private final LocalHistory history;
  private final Members members;
  private final KnownMembers knownMembers;
  private final RatisGroup group;
  private final Predicate<String> awaitsReplacement;
  private final Executor executor;
  private final Map<String, ReceivedReport> received = new ConcurrentSkipListMap<>();
  private final CompletableFuture<String> rejoinRequired = new CompletableFuture<>();
  private volatile String lastLoggedProblem = "";

  /**
   * @param knownMembers stores the peers that the next start contacts
   * @param awaitsReplacement whether the named member has reported that it lost its data
   * @param executor runs blocking work
   */
  public HistoryExchange(RaftSettings settings, LocalHistory history, Members members, KnownMembers knownMembers,
      RatisGroup group, Predicate<String> awaitsReplacement, Executor executor) {
    this.settings = settings;
    this.history = history;
    this.members = members;
    this.knownMembers = knownMembers;
    this.group = group;
    this.awaitsReplacement = awaitsReplacement;
    this.executor = executor;
  }

  /** Completes with the reason once this node has left its empty group, and must restart to join the other group. */
  public CompletableFuture<String> rejoinRequired() {
    return rejoinRequired.copy();
  }

  /** Starts one exchange with every peer; does not block. */
  public void exchangeReports() {
    byte[] own = ownReport().encode();
    for (PeerClient client : members.clients().values()) {
      client.send(PeerRpc.Kind.HISTORY, own, TIMEOUT).thenAcceptAsync(this::receive, executor).exceptionally(error -> {
        LOG.debug("no history report from node {}: {}", client.peer(), error.getMessage());
        return null;
      });
    }
    String problem = status().problem();
    if (!problem.isEmpty() && !problem.equals(lastLoggedProblem) && history.current().hasData()) {
      LOG.error("{}", problem);
    }
    lastLoggedProblem = problem;
  }

  /** Handles a peer's report, if it sent one, and returns this node's; may write to disk. */
  public byte[] respond(byte[] report) {
    if (report.length > 0) {
      receive(report);
    }
    return ownReport().encode();
  }

  private HistoryReport ownReport() {
    return new HistoryReport(settings.self(), history.current(), group.isReadyLeader(), members.inOrder());
  }

  private void receive(byte[] content) {
    HistoryReport report = HistoryReport.decode(content);
    received.put(report.node(), new ReceivedReport(report, System.nanoTime()));
    if (!history.abandonIfSupersededBy(report.history())) {
      return;
    }
    String reason = "node " + report.node() + " holds the cluster's data, and this node has none";
    try {
      knownMembers.save(report.members());
      MarkerFile.discard(settings).set(reason);
      rejoinRequired.complete(reason);
    } catch (IOException e) {
      settings.halt().exit(reason + ", but it cannot write to " + settings.directory(), e);
    }
  }

  private List<HistoryReport> recentReports() {
    long now = System.nanoTime();
    return received.values().stream().filter(entry -> now - entry.receivedNanos < MAX_AGE_NANOS)
        .map(ReceivedReport::report).toList();
  }

  /** Why the named node takes no part in this node's group, if that is because of its history. */
  public Optional<String> describeMismatch(String node) {
    History own = history.current();
    return recentReports().stream().filter(report -> report.node().equals(node) && !own.matches(report.history()))
        .findFirst()
        .map(report -> !report.history().hasData()
            ? (own.isInitialized() ? "has no data, and is restarting to rejoin" : "has no data")
            : own.hasData() ? "holds the data of another cluster history" : "holds the cluster's data");
  }

  /** The problem for which this node must not serve, if any. Cheap enough for every request. */
  public Optional<String> findConflict() {
    History own = history.current();
    for (ReceivedReport each : received.values()) {
      if (isForeign(own, each.report())) {
        return Optional.of(status()).filter(HistoryStatus::mustNotServe).map(HistoryStatus::problem);
      }
    }
    return Optional.empty();
  }

  private static boolean isForeign(History own, HistoryReport report) {
    return report.history().hasData() && !own.matches(report.history());
  }

  /** Makes no network call. */
  public HistoryStatus status() {
    History own = history.current();
    List<HistoryReport> reports = recentReports();
    List<String> unconfirmed = members.clients().keySet().stream().filter(
        member -> reports.stream().noneMatch(report -> report.node().equals(member) && !report.history().hasData()))
        .toList();
    List<HistoryReport> foreign = reports.stream().filter(report -> isForeign(own, report)).toList();
    boolean leaderless = group.leader() == null;
    boolean mustNotServe = !foreign.isEmpty() && (leaderless || foreign.stream().anyMatch(this::leadsThisNode));
    String problem = foreign.isEmpty()
        ? (leaderless && own.hasData() ? describeLostQuorum() : "")
        : describeConflict(own, foreign);
    return new HistoryStatus(own.isInitialized(), own.hasData(), unconfirmed,
        problem, mustNotServe);
  }

  private boolean leadsThisNode(HistoryReport report) {
    return report.isLeader() && report.members().stream().anyMatch(member -> member.id().equals(settings.self()));
  }

  private String describeConflict(History own, List<HistoryReport> foreign) {
    String nodes = String.join(", ", foreign.stream().map(HistoryReport::node).toList());
    if (!own.hasData()) {
      return foreign.stream().anyMatch(report -> report.history().isInitialized())
          ? "this node has no data, and is restarting to join the cluster of " + nodes
          : "a bootstrap or restore has begun on " + nodes + " without this node. If it was interrupted, start " + nodes
              + " with empty data directories and repeat it";
    }
    return "the data of " + settings.self() + " is from another cluster history than that of " + nodes
        + "; neither side changes the other's files. Stop the nodes of the history that you do not want, export their data with"
        + " 'spike operator raft export' if you need it, and start them with empty data directories";
  }

  private String describeLostQuorum() {
    List<String> lost = members.clients().keySet().stream().filter(awaitsReplacement).toList();
    return lost.isEmpty() || 2 * lost.size() < members.all().size()
        ? ""
        : "no quorum can form, because " + String.join(", ", lost) + " lost " + (lost.size() == 1 ? "its" : "their")
            + " data; keep the data directory of " + settings.self()
            + ", and recover from quorum loss with 'spike operator raft export'";
  }
}
