package io.spike.nexus.cluster;

import io.spike.api.ErrorCode;
import io.spike.api.MemberDetails;
import io.spike.api.MembersAnswer;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.journal.JournalDrain;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.Writer;
import io.spike.raft.RaftNode;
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

/**
 * Membership changes and leadership transfer. Each change is logged before it is made, so none goes unrecorded. A
 * change that would endanger the quorum is rejected first. Thread-safe.
 */
public final class Membership {

  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

  private final EventStore store;
  private final RaftNode raft;
  private final TransferCandidates candidates;
  private final Reader reader;
  private final Writer writer;
  private final NodeState node;
  private final JournalDrain journals;

  public Membership(EventStore store, RaftNode raft, TransferCandidates candidates, Reader reader, Writer writer,
      NodeState node, JournalDrain journals) {
    this.store = store;
    this.raft = raft;
    this.candidates = candidates;
    this.reader = reader;
    this.writer = writer;
    this.node = node;
    this.journals = journals;
  }

  /** Queries the voters and the nodes waiting to join. */
  public List<MemberDetails> list() throws Exception {
    if (raft.members().isEmpty()) {
      // It knows only its own settings, which would make it appear as a voter.
      throw Failure.notReady(Reason.LAGGING, "this node has not joined the cluster yet; retry on another node");
    }
    List<MemberDetails> all = new ArrayList<>();
    String leader = node.leaderName().orElse("");
    long end = 0;
    for (PeerReport peer : peers()) {
      end = Math.max(end, peer.applied());
      NodeStatus facts = NodeStatus.decode(peer.status());
      all.add(new MemberDetails(peer.id(), MemberDetails.VOTER, peer.id().equals(leader),
          node.address(peer.id()).map(Object::toString).orElse(facts.address()),
          raft.addressOf(peer.id()).orElse(""), facts.zone(), reason(peer, facts)));
    }
    for (Newcomer newcomer : newcomers()) {
      PeerReport report = newcomer.report();
      all.add(new MemberDetails(report.id(), newcomer.admitted() ? MemberDetails.JOINING : MemberDetails.ASKING, false,
          NodeStatus.decode(report.status()).address(), newcomer.member().raftAddress(),
          NodeStatus.decode(report.status()).zone(), waitReason(newcomer, end)));
    }
    return all;
  }

  /**
   * Why a node is not yet a voter, as a clause.
   *
   * @param end the Raft index that the members have reached
   */
  static String waitReason(Newcomer newcomer, long end) {
    PeerReport report = newcomer.report();
    if (!report.reachable()) {
      return "unreachable at its advertised address";
    }
    // It was queried last, so it may appear ahead of the others.
    return newcomer.admitted()
        ? "catching up: " + Math.clamp(report.applied(), 0, end) + " of " + end + " entries applied"
        : "waiting for approval: run 'spike operator members add " + report.id() + "'";
  }

  private static String reason(PeerReport peer, NodeStatus facts) {
    return peer.reachable() ? facts.reason() : peer.waiting().isEmpty() ? "no response" : peer.waiting();
  }

  private List<PeerReport> peers() throws Exception {
    return Await.on(raft.peers(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
  }

  private List<Newcomer> newcomers() throws Exception {
    return Await.on(raft.newcomers(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
  }

  /**
   * Adds a node that is waiting to join. It becomes a voter once it has caught up; until then the call may be repeated.
   */
  public Result<MembersAnswer> add(Call call, String name) throws Exception {
    Optional<Newcomer> newcomer = newcomers().stream().filter(one -> one.member().id().equals(name)).findFirst();
    if (newcomer.isPresent() && newcomer.get().report().reachable()) {
      int known = NodeStatus.decode(newcomer.get().report().status()).featureLevel();
      int level = store.state().initialized().featureLevel();
      if (known < level) {
        throw refused(
            "upgrade node " + name + " first: it supports feature level " + known + ", but the cluster is at level "
                + level);
      }
    }
    return change(call, new MembershipRequest(MembershipRequest.Kind.ADD, name, false));
  }

  /** Removes a voter, running or not; the removed node shuts down. */
  public Result<MembersAnswer> remove(Call call, String name) throws Exception {
    return change(call, new MembershipRequest(MembershipRequest.Kind.REMOVE, name, false));
  }

  private Result<MembersAnswer> change(Call call, MembershipRequest request) throws Exception {
    reader.confirm(call.deadline());
    Failure notReady = node.notReady().orElse(null);
    if (notReady != null) {
      throw notReady;
    }
    submit(call, request.withDryRun(true));
    String warning = request.kind() == MembershipRequest.Kind.REMOVE && !journals.drain(request.node(), call.deadline())
        ? "node " + request.node() + " could not commit its pending access records; audit results that reach back to "
            + "this time are marked as incomplete"
        : "";
    Caller caller = call.permissions().authorize(store.state());
    Outcome outcome = writer.control(
        () -> store.control().memberChanged(caller, request.kind() == MembershipRequest.Kind.ADD, request.node()),
        call.deadline());
    if (outcome instanceof Outcome.Refused) {
      throw Failure.notReady(Reason.LAGGING,
          "cannot record the membership change until every node runs a version that supports it; "
              + "upgrade all nodes");
    }
    call.audit().setRecordedByEntry();
    submit(call, request);
    return new Result<>(new MembersAnswer(list(), warning, null), store.state().position());
  }

  private void submit(Call call, MembershipRequest request) throws Exception {
    Optional<String> refusal = Await.on(raft.changeMembership(request, call.deadline()), call.deadline());
    if (refusal.isPresent()) {
      throw refused(refusal.get());
    }
  }

  private static Failure refused(String why) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, why);
  }

  /** Transfers leadership to the named node, or to the best serving node if the name is empty. */
  public Result<MembersAnswer> transfer(Call call, String name) throws Exception {
    String candidate = name.isEmpty() ? candidate() : name;
    if (!node.leaderName().filter(candidate::equals).isPresent()) {
      submit(call, new MembershipRequest(MembershipRequest.Kind.LEAD, candidate, false));
    }
    return new Result<>(new MembersAnswer(list(), null), store.state().position());
  }

  private String candidate() throws Exception {
    String leader = node.leaderName().orElse("");
    return candidates.best(peers().stream().filter(peer -> peer.reachable() && !peer.id().equals(leader))
        .filter(candidates::mayLead).toList()).map(PeerReport::id)
        .orElseThrow(() -> refused("no other node is eligible to become leader"));
  }
}
