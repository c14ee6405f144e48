package io.spike.raft.membership;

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
 * Adds and removes nodes. An operator admits a node; the node persists that and includes it in its announcements; the
 * current leader then adds it as soon as that is safe. Thread-safe.
 */
public final class MembershipRequests {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipRequests.class);
  private static final Duration ASK = Duration.ofSeconds(1);

  private final String self;
  private final Changes changes;
  private final Members members;
  private final Newcomers newcomers;
  private final Function<Member, PeerClient> connection;
  private final Function<@Nullable String, CompletableFuture<@Nullable Void>> transferLeadership;
  private final Executor executor;

  /**
   * @param self this node's name
   * @param connection connects to a node that is not a member
   * @param transferLeadership transfers leadership to the named node, or to any other for null
   * @param executor completes the futures
   */
  public MembershipRequests(String self, Changes changes, Members members, Newcomers newcomers,
      Function<Member, PeerClient> connection,
      Function<@Nullable String, CompletableFuture<@Nullable Void>> transferLeadership,
      Executor executor) {
    this.self = self;
    this.changes = changes;
    this.members = members;
    this.newcomers = newcomers;
    this.connection = connection;
    this.transferLeadership = transferLeadership;
    this.executor = executor;
  }

  public CompletableFuture<List<Newcomer>> newcomers(Duration timeout) {
    List<CompletableFuture<Newcomer>> asked = newcomers.all().stream()
        .filter(said -> !members.all().containsKey(said.who().name()) || isOutside(said.who()))
        .map(said -> visit(said, timeout)).toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApplyAsync(_ -> asked.stream().map(CompletableFuture::join).toList(), executor);
  }

  /** A node that appears only in the settings is not a Raft member. */
  private boolean isOutside(PeerName who) {
    return changes.group().voters().current().stream()
        .noneMatch(voter -> PeerName.parse(voter).name().equals(who.name()));
  }

  private CompletableFuture<Newcomer> visit(Newcomers.Announcement said, Duration timeout) {
    Member member = new Member(said.who().name(), said.address());
    long asked = System.nanoTime();
    return ask(member, PeerRpc.Kind.TERM, timeout)
        .thenApply(content -> MemberReports.report(member.id(), SelfReport.decode(content), System.nanoTime() - asked))
        .exceptionally(_ -> PeerReport.silent(member.id(), ""))
        .thenApply(report -> new Newcomer(member, said.admitted(), report));
  }

  private CompletableFuture<byte[]> ask(Member member, PeerRpc.Kind kind, Duration timeout) {
    PeerClient client = connection.apply(member);
    return client.ask(kind, new byte[0], timeout).whenCompleteAsync((_, _) -> client.close(), executor);
  }

  /** Adds a node that an operator has admitted; does nothing if this node is not responsible or it is too early. */
  public void announced(Newcomers.Announcement said) {
    if (!said.admitted() || !changes.group().leads() || !isOutside(said.who()) || changes.underWay().isPresent()
        || changes.hasLeft(said.who())) {
      return;
    }
    changes.look(changes.group().committed()).thenCompose(view -> {
      Optional<String> no = ChangeRules.mayAdd(said.who(), view);
      return no.isPresent()
          ? Changes.refused(no.get())
          : changes.begin("adding node " + said.who() + " at " + said.address(), null, said.who(), said.address());
    }).exceptionally(error -> {
      LOG.info("node {} has not joined yet: {}", said.who(), error.getMessage());
      return new byte[0];
    });
  }

  /**
   * Executes an operator's membership request on the leader.
   *
   * @return one UTF-8 sentence on why it was refused; empty if it is done or in progress. Fails with {@link
   *     UnavailableException} if this node is not the leader
   */
  public CompletableFuture<byte[]> order(byte[] content) {
    Optional<MembershipRequest> order = MembershipRequest.decode(content);
    if (order.isEmpty()) {
      return Changes.refused("malformed membership request");
    }
    MembershipRequest wanted = order.get();
    return switch (wanted.kind()) {
      case ADD -> look().thenCompose(view -> add(wanted, view));
      case REMOVE -> look().thenCompose(view -> remove(wanted, view));
      case LEAD -> lead(wanted.node());
    };
  }

  private CompletableFuture<ChangeRules.View> look() {
    return changes.look(changes.group().committed());
  }

  private CompletableFuture<byte[]> lead(String node) {
    if (members.client(node) == null && !node.equals(self)) {
      return answer("node '" + node + "' is not a member");
    }
    Optional<String> busy = changes.underWay();
    if (busy.isPresent()) {
      return answer("cannot transfer leadership while a membership change is in progress: " + busy.get());
    }
    if (node.equals(self) && changes.group().leads()) {
      return answer("");
    }
    return look().thenCompose(view -> ChangeRules.mayLead(node, view).map(MembershipRequests::answer)
        .orElseGet(() -> transferLeadership.apply(node).thenApply(_ -> new byte[0])));
  }

  private CompletableFuture<byte[]> add(MembershipRequest order, ChangeRules.View view) {
    String name = order.node();
    Optional<String> no = ChangeRules.mayAdd(new PeerName(name, 0), view);
    Optional<Newcomers.Announcement> said = newcomers.find(name);
    if (no.isPresent()) {
      return answer(no.get());
    }
    if (said.isEmpty()) {
      return answer("node '" + name + "' has not requested to join; start it first");
    }
    Member member = new Member(name, said.get().address());
    return ask(member, order.trial() ? PeerRpc.Kind.TERM : PeerRpc.Kind.ADMIT, ASK).thenApply(_ -> new byte[0])
        .exceptionallyCompose(_ -> answer("node " + name
            + " requested to join but is unreachable at its advertised address " + member.raftAddress()));
  }

  private CompletableFuture<byte[]> remove(MembershipRequest order, ChangeRules.View view) {
    Optional<String> no = ChangeRules.mayRemove(order.node(), view).or(changes::underWay);
    if (no.isPresent() || order.trial()) {
      return answer(no.orElse(""));
    }
    if (order.node().equals(self)) {
      // The request is retried on the next leader.
      return transferLeadership.apply(null).thenCompose(_ -> Changes.refused("this node is no longer the leader"));
    }
    PeerName leaves = view.voter(order.node()).orElseThrow();
    return changes.begin("removing node " + leaves, leaves, null, "");
  }

  private static CompletableFuture<byte[]> answer(String message) {
    return CompletableFuture.completedFuture(message.getBytes(StandardCharsets.UTF_8));
  }
}
