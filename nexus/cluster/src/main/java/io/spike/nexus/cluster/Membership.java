package io.spike.nexus.cluster;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.MemberDetails;
import io.spike.api.MembersAnswer;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.journal.JournalDrain;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.raft.RaftNode;
import io.spike.raft.model.JoinRefusal;
import io.spike.raft.model.MembershipRequest;
import io.spike.raft.model.Newcomer;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.TransferCandidates;
import io.spike.store.EventStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * Lists, adds and removes Raft members, and transfers leadership. Each change is logged before it is made, so none goes
 * unrecorded. A change that would endanger the quorum is rejected first. Thread-safe.
 */
public final class Membership {

  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

  private final EventStore store;
  private final RaftNode raft;
  private final TransferCandidates candidates;
  private final LogReader reader;
  private final LogWriter writer;
  private final NodeState node;
  private final JournalDrain journalDrain;

  public Membership(EventStore store, RaftNode raft, TransferCandidates candidates, LogReader reader, LogWriter writer,
      NodeState node, JournalDrain journalDrain) {
    this.store = store;
    this.raft = raft;
    this.candidates = candidates;
    this.reader = reader;
    this.writer = writer;
    this.node = node;
    this.journalDrain = journalDrain;
  }

  /** Queries the voters and the nodes waiting to join. */
  public List<MemberDetails> list() throws Exception {
    if (raft.members().isEmpty()) {
      // It knows only its own settings, which would make it appear as a voter.
      throw Failure.notReady(Reason.LAGGING, "this node has not joined the cluster yet; retry on another node");
    }
    List<MemberDetails> all = new ArrayList<>();
    String leader = node.leaderName().orElse("");
    long highestAppliedIndex = 0;
    for (PeerReport peer : queryPeers()) {
      highestAppliedIndex = Math.max(highestAppliedIndex, peer.appliedIndex());
      NodeStatus status = NodeStatus.decode(peer.status());
      all.add(new MemberDetails(peer.id(), MemberDetails.VOTER, peer.id().equals(leader),
          node.address(peer.id()).map(Object::toString).orElse(status.clientAddress()),
          raft.addressOf(peer.id()).orElse(""), status.zone(), reason(peer, status)));
    }
    for (Newcomer newcomer : queryJoiningNodes()) {
      PeerReport report = newcomer.report();
      all.add(new MemberDetails(report.id(), newcomer.admitted() ? MemberDetails.JOINING : MemberDetails.ASKING, false,
          NodeStatus.decode(report.status()).clientAddress(), newcomer.member().raftAddress(),
          NodeStatus.decode(report.status()).zone(), waitReason(newcomer, highestAppliedIndex)));
    }
    return all;
  }

  /**
   * Why a node is not yet a voter, as a clause.
   *
   * @param highestAppliedIndex the Raft index that the members have reached
   */
  static String waitReason(Newcomer newcomer, long highestAppliedIndex) {
    PeerReport report = newcomer.report();
    if (!report.reachable()) {
      return "unreachable at its advertised address";
    }
    // It was queried last, so it may appear ahead of the others.
    return newcomer.admitted()
        ? "catching up: " + Math.clamp(report.appliedIndex(), 0, highestAppliedIndex) + " of " + highestAppliedIndex
            + " entries applied"
        : "waiting for approval: run 'spike operator members add " + report.id() + "'";
  }

  private static String reason(PeerReport peer, NodeStatus status) {
    return peer.reachable() ? status.problems() : peer.waitReason().isEmpty() ? "no response" : peer.waitReason();
  }

  List<PeerReport> queryPeers() throws Exception {
    return Await.on(raft.collectPeerReports(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
  }

  List<Newcomer> queryJoiningNodes() throws Exception {
    return Await.on(raft.newcomers(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
  }

  /**
   * Adds a node that is waiting to join. It becomes a voter once it has caught up; until then the call may be repeated.
   */
  public Result<MembersAnswer> add(Call call, String name) throws Exception {
    return change(call, new MembershipRequest(MembershipRequest.Kind.ADD, name, false));
  }

  private void requireFeatureLevel(String name) throws Exception {
    Optional<Newcomer> newcomer = queryJoiningNodes().stream().filter(one -> one.member().id().equals(name))
        .findFirst();
    if (newcomer.isPresent() && newcomer.get().report().reachable()) {
      int supportedLevel = NodeStatus.decode(newcomer.get().report().status()).maxFeatureLevel();
      int level = store.state().requireCluster().featureLevel();
      if (supportedLevel < level) {
        throw conflict(
            "upgrade node " + name + " first: it supports feature level " + supportedLevel
                + ", but the cluster is at level "
                + level);
      }
    }
  }

  /** Removes a voter, running or not; the removed node shuts down. */
  public Result<MembersAnswer> remove(Call call, String name) throws Exception {
    return change(call, new MembershipRequest(MembershipRequest.Kind.REMOVE, name, false));
  }

  private Result<MembersAnswer> change(Call call, MembershipRequest request) throws Exception {
    String warning = record(request, () -> call.permissions().authorize(store.state()), call.deadline());
    call.audit().setRecordedByEntry();
    submit(request, call.deadline());
    return new Result<>(new MembersAnswer(list(), warning, null), store.state().position());
  }

  /** Makes a change on this node's own behalf, under the same rules as an operator's. */
  void changeAsNode(MembershipRequest request, Caller self, Instant deadline) throws Exception {
    // Before bootstrap there is no log to record it in.
    if (raft.historyStatus().hasData()) {
      record(request, () -> self, deadline);
    }
    submit(request, deadline);
  }

  /** Checks the change and logs it; returns a warning, or an empty string. */
  private String record(MembershipRequest request, Callable<Caller> authorize, Instant deadline) throws Exception {
    reader.catchUp(deadline);
    Failure notReady = node.notReadyFailure().orElse(null);
    if (notReady != null) {
      throw notReady;
    }
    if (request.kind() == MembershipRequest.Kind.ADD) {
      requireFeatureLevel(request.node());
    }
    submit(request.withDryRun(true), deadline);
    String warning = request.kind() == MembershipRequest.Kind.REMOVE
        && !journalDrain.drain(request.node(), deadline)
            ? "node " + request.node()
                + " could not commit its pending access records; audit results that reach back to "
                + "this time are marked as incomplete"
            : "";
    Caller caller = authorize.call();
    Outcome outcome = writer.submitControlEntry(
        () -> store.controlProposals().recordMemberChange(caller, request.kind() == MembershipRequest.Kind.ADD,
            request.node()),
        deadline);
    if (outcome instanceof Outcome.Refused) {
      throw Failure.notReady(Reason.LAGGING,
          "the membership change was not recorded; retry, and run 'spike operator upgrade status' if this persists");
    }
    return warning;
  }

  private void submit(MembershipRequest request, Instant deadline) throws Exception {
    Optional<String> refusal = Await.on(raft.changeMembership(request, deadline), deadline);
    if (refusal.isPresent()) {
      throw conflict(refusal.get())
          .because(JoinRefusal.matches(refusal.get()) ? ErrorCause.NODE_NOT_WAITING : ErrorCause.OTHER);
    }
  }

  private static Failure conflict(String why) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, why);
  }

  /** Transfers leadership to the named node, or to the best serving node if the name is empty. */
  public Result<MembersAnswer> transferLeadership(Call call, String name) throws Exception {
    String candidate = name.isEmpty() ? bestLeaderCandidate(_ -> true) : name;
    if (!node.leaderName().filter(candidate::equals).isPresent()) {
      submit(new MembershipRequest(MembershipRequest.Kind.LEAD, candidate, false), call.deadline());
    }
    return new Result<>(new MembersAnswer(list(), null), store.state().position());
  }

  String bestLeaderCandidate(Predicate<String> isEligible) throws Exception {
    String leader = node.leaderName().orElse("");
    return candidates.chooseBest(queryPeers().stream().filter(peer -> peer.reachable() && !peer.id().equals(leader))
        .filter(peer -> isEligible.test(peer.id())).filter(candidates::canLead).toList()).map(PeerReport::id)
        .orElseThrow(() -> conflict("no other node is eligible to become leader"));
  }
}
