package io.spike.raft.membership;

import io.spike.raft.model.JoinRefusal;
import io.spike.raft.model.Member;
import io.spike.raft.model.MembershipRequest;
import io.spike.raft.model.Newcomer;
import io.spike.raft.model.PeerReport;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.SelfReport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes operators' requests to add a Raft member, remove one or transfer leadership. An operator admits a node; the
 * node persists that and includes it in the announcements that it sends every second; the current leader then adds it
 * as soon as that is safe. Thread-safe.
 */
public final class MembershipRequests {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipRequests.class);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(1);

  private final String self;
  private final MembershipChanges changes;
  private final Members members;
  private final NodeAnnouncements announcements;
  private final Function<Member, PeerClient> clientFactory;
  private final Function<@Nullable String, CompletableFuture<@Nullable Void>> transferLeadership;
  private final Executor executor;

  /**
   * @param self this node's name
   * @param clientFactory connects to a node that is not a member
   * @param transferLeadership transfers leadership to the named node, or to any other for null
   * @param executor completes the futures
   */
  public MembershipRequests(String self, MembershipChanges changes, Members members, NodeAnnouncements announcements,
      Function<Member, PeerClient> clientFactory,
      Function<@Nullable String, CompletableFuture<@Nullable Void>> transferLeadership,
      Executor executor) {
    this.self = self;
    this.changes = changes;
    this.members = members;
    this.announcements = announcements;
    this.clientFactory = clientFactory;
    this.transferLeadership = transferLeadership;
    this.executor = executor;
  }

  public CompletableFuture<List<Newcomer>> newcomers(Duration timeout) {
    List<CompletableFuture<Newcomer>> responses = announcements.all().stream()
        .filter(
            announcement -> !members.all().containsKey(announcement.node().name()) || isNonMember(announcement.node()))
        .map(announcement -> probe(announcement, timeout)).toList();
    return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
        .thenApplyAsync(_ -> responses.stream().map(CompletableFuture::join).toList(), executor);
  }

  /** A node that appears only in the settings is not a Raft member. */
  private boolean isNonMember(PeerName node) {
    return changes.group().voters().current().stream()
        .noneMatch(voter -> PeerName.parse(voter).name().equals(node.name()));
  }

  private CompletableFuture<Newcomer> probe(NodeAnnouncements.Announcement announcement, Duration timeout) {
    Member member = new Member(announcement.node().name(), announcement.address());
    long sentAt = System.nanoTime();
    return send(member, PeerRpc.Kind.TERM, timeout)
        .thenApply(
            content -> MemberReports.toPeerReport(member.id(), SelfReport.decode(content), System.nanoTime() - sentAt))
        .exceptionally(_ -> PeerReport.unreachable(member.id(), ""))
        .thenApply(report -> new Newcomer(member, announcement.admitted(), report));
  }

  private CompletableFuture<byte[]> send(Member member, PeerRpc.Kind kind, Duration timeout) {
    PeerClient client = clientFactory.apply(member);
    return client.send(kind, new byte[0], timeout).whenCompleteAsync((_, _) -> client.close(), executor);
  }

  /** Adds a node that an operator has admitted; does nothing if this node is not responsible or it is too early. */
  public void onAnnouncement(NodeAnnouncements.Announcement announcement) {
    if (!announcement.admitted() || !changes.group().isReadyLeader() || !isNonMember(announcement.node())
        || changes.currentChange().isPresent()
        || changes.wasRemoved(announcement.node())) {
      return;
    }
    changes.collectGroupState(changes.group().commitIndex()).thenCompose(state -> {
      Optional<String> refusal = ChangeRules.checkAdd(announcement.node(), state);
      return refusal.isPresent()
          ? MembershipChanges.failedWithRefusal(refusal.get())
          : changes.begin("adding node " + announcement.node() + " at " + announcement.address(), null,
              announcement.node(), announcement.address());
    }).exceptionally(error -> {
      LOG.info("node {} has not joined yet: {}", announcement.node(), error.getMessage());
      return new byte[0];
    });
  }

  /**
   * Executes an operator's membership request on the leader.
   *
   * @return one UTF-8 sentence on why it was refused; empty if it is done or in progress. Fails with {@link
   *     UnavailableException} if this node is not the leader
   */
  public CompletableFuture<byte[]> handle(byte[] content) {
    Optional<MembershipRequest> decoded = MembershipRequest.decode(content);
    if (decoded.isEmpty()) {
      return MembershipChanges.failedWithRefusal("malformed membership request");
    }
    MembershipRequest request = decoded.get();
    return switch (request.kind()) {
      case ADD -> collectGroupState().thenCompose(state -> add(request, state));
      case REMOVE -> collectGroupState().thenCompose(state -> remove(request, state));
      case LEAD -> transferTo(request.node());
    };
  }

  private CompletableFuture<ChangeRules.GroupState> collectGroupState() {
    return changes.collectGroupState(changes.group().commitIndex());
  }

  private CompletableFuture<byte[]> transferTo(String node) {
    if (members.client(node) == null && !node.equals(self)) {
      return respond("node '" + node + "' is not a member");
    }
    Optional<String> runningChange = changes.currentChange();
    if (runningChange.isPresent()) {
      return respond("cannot transfer leadership while a membership change is in progress: " + runningChange.get());
    }
    if (node.equals(self) && changes.group().isReadyLeader()) {
      return respond("");
    }
    return collectGroupState()
        .thenCompose(state -> ChangeRules.checkTransfer(node, state).map(MembershipRequests::respond)
            .orElseGet(() -> transferLeadership.apply(node).thenApply(_ -> new byte[0])));
  }

  private CompletableFuture<byte[]> add(MembershipRequest request, ChangeRules.GroupState state) {
    String name = request.node();
    Optional<String> refusal = ChangeRules.checkAdd(new PeerName(name, 0), state);
    Optional<NodeAnnouncements.Announcement> announcement = announcements.find(name);
    if (refusal.isPresent()) {
      return respond(refusal.get());
    }
    if (announcement.isEmpty()) {
      return respond(JoinRefusal.notRequested(name));
    }
    Member member = new Member(name, announcement.get().address());
    return send(member, request.dryRun() ? PeerRpc.Kind.TERM : PeerRpc.Kind.ADMIT, RPC_TIMEOUT)
        .thenApply(_ -> new byte[0])
        .exceptionallyCompose(_ -> respond(JoinRefusal.unreachable(member)));
  }

  private CompletableFuture<byte[]> remove(MembershipRequest request, ChangeRules.GroupState state) {
    Optional<String> refusal = ChangeRules.checkRemove(request.node(), state).or(changes::currentChange);
    if (refusal.isPresent() || request.dryRun()) {
      return respond(refusal.orElse(""));
    }
    if (request.node().equals(self)) {
      // The request is retried on the next leader.
      return transferLeadership.apply(null)
          .thenCompose(_ -> MembershipChanges.failedWithRefusal("this node is no longer the leader"));
    }
    PeerName leaving = state.voter(request.node()).orElseThrow();
    return changes.begin("removing node " + leaving, leaving, null, "");
  }

  private static CompletableFuture<byte[]> respond(String message) {
    return CompletableFuture.completedFuture(message.getBytes(StandardCharsets.UTF_8));
  }
}
