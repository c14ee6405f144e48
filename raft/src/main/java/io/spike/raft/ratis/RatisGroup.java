package io.spike.raft.ratis;

import io.spike.raft.model.Member;
import io.spike.raft.model.Role;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import io.spike.raft.write.AppendFailure;
import io.spike.raft.write.AppendMessage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the Apache Ratis server of this process, and exposes the state and operations of its one Raft group.
 * Thread-safe.
 */
public final class RatisGroup implements LeaderView, FollowerView {

  /** In-process submission has no timeout of its own. */
  static final Duration APPEND_TIMEOUT = Duration.ofSeconds(5);

  private final RaftServer server;
  private final RaftServer.Division division;
  private final RaftGroupId group;
  /** New for each start: call IDs restart at zero, so a reused client ID would get old replies from the retry cache. */
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();

  /** The only group of {@code server}. */
  public RatisGroup(RaftServer server, RaftGroupId group) throws IOException {
    this.server = server;
    this.division = server.getDivision(group);
    this.group = group;
  }

  /** Whether this node leads and has applied all that its predecessors committed. */
  @Override
  public boolean isReadyLeader() {
    DivisionInfo info = division.getInfo();
    return info.isAlive() && info.isLeader() && info.isLeaderReady();
  }

  public RoleInfoProto roleInfo() {
    return division.getInfo().getRoleInfoProto();
  }

  /** See {@link SnapshotReadiness}. */
  public void awaitReadyForSnapshot() throws InterruptedIOException {
    try {
      SnapshotReadiness.await(division);
    } catch (InterruptedException _) {
      throw new InterruptedIOException("cancelled because the leader changed or this node is shutting down");
    }
  }

  /** Whether Ratis has not closed it. */
  public boolean isAlive() {
    return division.getInfo().isAlive() && !server.getLifeCycleState().isClosingOrClosed();
  }

  @Override
  public long term() {
    return division.getInfo().getCurrentTerm();
  }

  /** The name of the leader, as far as this node knows. */
  public @Nullable String leader() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    return leader == null ? null : PeerName.of(leader).name();
  }

  @Override
  public Optional<PeerName> currentLeader() {
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.getLeaderId();
    boolean follows = info.isAlive() && info.isFollower() && leader != null
        && voters().current().contains(server.getId().toString());
    return follows ? Optional.of(PeerName.of(leader)) : Optional.empty();
  }

  @Override
  public @Nullable TermIndex lastEntry() {
    return division.getRaftLog().getLastEntryTermIndex();
  }

  @Override
  public boolean startElection(PeerName leader) throws IOException {
    TermIndex last = lastEntry();
    if (last == null) {
      return false;
    }
    if (last.getTerm() < term()) {
      return becomeCandidate(leader);
    }
    return server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
        .setServerRequest(requestFrom(leader.id())).setLeaderLastEntry(last.toProto()).build())
        .getServerReply().getSuccess();
  }

  /**
   * Does what {@code startLeaderElection} does. That request must name an entry of the current term that this node has,
   * so Ratis refuses every form of it until the leader has replicated its first entry.
   */
  private boolean becomeCandidate(PeerName leader) throws IOException {
    // Ratis changes roles under this lock.
    synchronized (division) {
      if (currentLeader().filter(leader::equals).isEmpty()) {
        return false;
      }
      try {
        Method change = division.getClass().getDeclaredMethod("changeToCandidate", boolean.class);
        change.setAccessible(true);
        change.invoke(division, /* forceStartLeaderElection */ true);
        return true;
      } catch (InvocationTargetException e) {
        throw new IOException("cannot become a candidate", e);
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("this version of Ratis cannot force an election", e);
      }
    }
  }

  private RaftRpcRequestProto requestFrom(RaftPeerId leader) {
    return RaftRpcRequestProto.newBuilder().setRequestorId(leader.toByteString())
        .setReplyId(server.getId().toByteString())
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
        .setCallId(callIds.incrementAndGet()).build();
  }

  /** Another node's leadership in a term. */
  public record Leadership(RaftPeerId leader, long term) {}

  /**
   * The leader that this node follows, or null. Leader and term are not read atomically, so trust only a value seen
   * twice in a row.
   */
  public @Nullable Leadership leadership() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    return leader == null || leader.equals(server.getId()) ? null : new Leadership(leader, term());
  }

  /**
   * Makes Ratis install the snapshot that the state machine has fetched, as if the leader had sent its notification
   * again.
   *
   * @param firstLogIndex the index in the original notification
   */
  public void installFetchedSnapshot(Leadership currentLeadership, long firstLogIndex) throws IOException {
    server.installSnapshot(
        InstallSnapshotRequestProto.newBuilder().setServerRequest(requestFrom(currentLeadership.leader()))
            .setLeaderTerm(currentLeadership.term())
            .setNotification(InstallSnapshotRequestProto.NotificationProto.newBuilder()
                .setFirstAvailableTermIndex(TermIndex.valueOf(currentLeadership.term(), firstLogIndex).toProto()))
            .build());
  }

  @Override
  public long commitIndex() {
    return division.getRaftLog().getLastCommittedIndex();
  }

  /** The last index that is on this node's disk. Takes no lock. */
  public long flushedIndex() {
    return division.getRaftLog().getFlushIndex();
  }

  @Override
  public long lastIndex() {
    TermIndex last = lastEntry();
    return last == null ? -1 : last.getIndex();
  }

  @Override
  public OptionalLong nanosSinceLastResponse(PeerName peer) {
    return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
        .filter(follower -> RaftPeerId.valueOf(follower.getId().getId()).equals(peer.id()))
        .mapToLong(follower -> TimeUnit.MILLISECONDS.toNanos(follower.getLastRpcElapsedTimeMs())).findFirst();
  }

  /** The highest commit index that any member has reported; a follower's own covers only what it has received. */
  public long highestCommitIndex() {
    return division.getCommitInfos().stream().mapToLong(peer -> peer.getCommitIndex()).reduce(commitIndex(), Math::max);
  }

  /** Whether every follower that responds has committed {@code index}; true if this node is not the leader. */
  public boolean haveResponsiveFollowersCommitted(long index) {
    return division.getCommitInfos().stream().filter(peer -> peer.getCommitIndex() < index)
        .map(peer -> nanosSinceLastResponse(PeerName.of(RaftPeerId.valueOf(peer.getServer().getId()))))
        .allMatch(silence -> silence.orElse(Long.MAX_VALUE) > SilentFollowerDetector.MAX_SILENCE.toNanos());
  }

  public Role role() {
    DivisionInfo info = division.getInfo();
    if (!info.isAlive()) {
      return Role.CLOSED;
    }
    return switch (info.getCurrentRole()) {
      case LEADER -> Role.LEADER;
      case CANDIDATE -> Role.CANDIDATE;
      case LISTENER -> Role.LISTENER;
      default -> Role.FOLLOWER;
    };
  }

  @Override
  public Voters voters() {
    RaftConfiguration configuration = division.getRaftConf();
    return new Voters(peerIds(configuration.getCurrentPeers()), peerIds(configuration.getPreviousPeers()));
  }

  /** The voters, with the addresses that they had when they joined; empty if this node knows none. */
  public List<Member> members() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(peer -> new Member(PeerName.of(peer.getId()).name(), peer.getAddress())).toList();
  }

  /** Replaces the connections to a node that has moved or does not respond. Blocks for seconds. */
  public void reconnect(PeerName peer) {
    server.getServerRpc().handleException(peer.id(), new IOException("reconnecting to node " + peer), true);
  }

  private static Set<String> peerIds(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Appends one entry. Completes with its proposals' outcomes once they are final, or fails with {@link AppendFailure}.
   * Completes on a Ratis thread, usually the apply thread.
   */
  public CompletableFuture<byte[]> append(byte[] bytes) {
    AppendMessage entry = new AppendMessage(UnsafeByteOperations.unsafeWrap(bytes), new CompletableFuture<>());
    RaftClientRequest request = RaftClientRequest.newBuilder().setClientId(clientId)
        .setCallId(callIds.incrementAndGet())
        .setServerId(server.getId()).setGroupId(group).setType(RaftClientRequest.writeRequestType())
        .setMessage(entry).build();
    CompletableFuture<RaftClientReply> reply;
    try {
      // The server's own method would switch to another thread and wait for it.
      reply = ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(toAppendFailure(e));
    }
    reply.copy().orTimeout(APPEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).thenApply(result -> {
      if (!result.isSuccess()) {
        throw new CompletionException(result.getException());
      }
      return result.getMessage().getContent().toByteArray();
    }).whenComplete((outcomes, error) -> {
      if (error == null) {
        entry.outcomes().complete(outcomes);
      } else {
        entry.outcomes().completeExceptionally(toAppendFailure(error));
      }
    });
    return entry.outcomes();
  }

  /** Classifies a Ratis exception by whether the entry may have been appended. */
  public static AppendFailure toAppendFailure(Throwable error) {
    Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    // NotLeaderException and ResourceUnavailableException are not certain: both also occur after the append, when
    // leadership is lost.
    boolean definitelyNotAppended = cause instanceof LeaderNotReadyException
        || cause instanceof LeaderSteppingDownException
        || cause instanceof ServerNotReadyException;
    return new AppendFailure(!definitelyNotAppended, cause.getClass().getSimpleName());
  }

  /** Asks Ratis to transfer leadership to the named node; fails with Ratis' exception. */
  public CompletableFuture<RaftClientReply> transferLeadership(String to, Duration timeout) throws IOException {
    PeerName target = voters().current().stream().map(PeerName::parse).filter(voter -> voter.name().equals(to))
        .findFirst().orElseThrow(() -> new IOException("node " + to + " is not a voter"));
    return requireSuccess(server.transferLeadershipAsync(new TransferLeadershipRequest(clientId, server.getId(), group,
        callIds.incrementAndGet(), target.id(), Math.max(1, timeout.toMillis()))));
  }

  /**
   * Removes {@code leaving} from the voters and adds {@code joining}, provided that the voters are still those that this
   * node sees now. Completes when the new voter has caught up and the change is committed; if it fails with Ratis'
   * exception, nothing changed.
   */
  @Override
  public CompletableFuture<RaftClientReply> changeVoters(@Nullable PeerName leaving, @Nullable PeerName joining,
      String address)
      throws IOException {
    List<RaftPeer> oldVoters = List.copyOf(division.getRaftConf().getCurrentPeers());
    List<RaftPeer> newVoters = new ArrayList<>(oldVoters);
    if (leaving != null && !newVoters.removeIf(peer -> peer.getId().equals(leaving.id()))) {
      throw new IOException("node " + leaving + " is not a voter");
    }
    if (joining != null) {
      newVoters.add(RaftPeer.newBuilder().setId(joining.id()).setAddress(address).build());
    }
    return requireSuccess(server.setConfigurationAsync(new SetConfigurationRequest(clientId, server.getId(), group,
        callIds.incrementAndGet(),
        SetConfigurationRequest.Arguments.newBuilder().setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(oldVoters).setServersInNewConf(newVoters).build())));
  }

  /** Takes a snapshot unless the newest one covers everything; returns the index that it covers. */
  public CompletableFuture<Long> takeSnapshot(Duration timeout) throws IOException {
    return requireSuccess(
        server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(clientId, server.getId(), group,
            callIds.incrementAndGet(), timeout.toMillis(), 1)))
        .thenApply(RaftClientReply::getLogIndex);
  }

  private static CompletableFuture<RaftClientReply> requireSuccess(CompletableFuture<RaftClientReply> reply) {
    return reply.thenApply(result -> {
      if (!result.isSuccess()) {
        throw new CompletionException(result.getException());
      }
      return result;
    });
  }
}
