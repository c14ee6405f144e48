package io.spike.raft.ratis;

import io.spike.raft.history.HistoryHeader;
import io.spike.raft.history.History;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.history.LogEntries;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import io.spike.raft.peer.AddressBook;
import io.spike.raft.peer.PeerName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;

/**
 * Wraps Ratis' gRPC services so that connections resolve nodes by name through our {@link AddressBook}, and election
 * requests carry the ID of this node's Raft log (its history).
 */
final class ResolvingGrpcServices implements GrpcServices {

  /**
   * The codes by which gRPC reports a missing connection; the second occurs if the peer closes it during the handshake.
   */
  private static final Set<Status.Code> NO_CONNECTION_CODES = Set.of(Status.Code.UNAVAILABLE, Status.Code.UNKNOWN);

  /** Ratis' request timeout. */
  private static final Duration VOTE_TIMEOUT = Duration.ofSeconds(3);

  /** Time spent waiting for each peer's votes since its last response. */
  private final Map<RaftPeerId, Duration> voteWaitTimes = new ConcurrentHashMap<>();
  private final RaftServer server;
  private final GrpcServicesImpl services;
  private final AddressBook addresses;
  private final LocalHistory history;

  ResolvingGrpcServices(RaftServer server, GrpcServicesImpl services, AddressBook addresses, LocalHistory history) {
    this.server = server;
    this.services = services;
    this.addresses = addresses;
    this.history = history;
  }

  GrpcServicesImpl unwrapped() {
    return services;
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {
    services.addRaftPeers(peers.stream().map(peer -> RaftPeer.newBuilder(peer)
        .setAddress(addresses.target(PeerName.of(peer.getId()).name(), peer.getAddress())).build()).toList());
  }

  /**
   * gRPC backs off from an address that refused a connection, from one second up to two minutes. Ratis resets the
   * backoff for a leader's requests but not for votes, so elections would keep failing long after nodes can reach or
   * trust each other again.
   *
   * <p>A connection to a host that has disappeared never fails, and an election cancels its requests before they time
   * out. Their waiting time is therefore added up.
   */
  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    RaftPeerId peer = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
    RaftLog log = server.getDivision(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()))
        .getRaftLog();
    History candidate = history.historyForElection(() -> LogEntries.hasData(log));
    long start = System.nanoTime();
    try {
      RequestVoteReplyProto reply = services.requestVote(request.toBuilder()
          .setServerRequest(HistoryHeader.add(request.getServerRequest(), candidate)).build());
      voteWaitTimes.remove(peer);
      return reply;
    } catch (StatusRuntimeException e) {
      Duration waited = voteWaitTimes.merge(peer, Duration.ofNanos(System.nanoTime() - start), Duration::plus);
      if (NO_CONNECTION_CODES.contains(e.getStatus().getCode()) || waited.compareTo(VOTE_TIMEOUT) >= 0) {
        voteWaitTimes.remove(peer);
        services.handleException(peer, e, true);
      }
      throw e;
    }
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
    return services.appendEntries(request);
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
    return services.installSnapshot(request);
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) throws IOException {
    return services.startLeaderElection(request.toBuilder()
        .setServerRequest(HistoryHeader.add(request.getServerRequest(), history.current())).build());
  }

  @Override
  public RaftServerAsynchronousProtocol async() {
    return services.async();
  }

  @Override
  public void handleException(RaftPeerId peer, Exception error, boolean reconnect) {
    services.handleException(peer, error, reconnect);
  }

  @Override
  public void notifyNotLeader(RaftGroupId group) {
    services.notifyNotLeader(group);
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return services.getInetSocketAddress();
  }

  @Override
  public InetSocketAddress getClientServerAddress() {
    return services.getClientServerAddress();
  }

  @Override
  public InetSocketAddress getAdminServerAddress() {
    return services.getAdminServerAddress();
  }

  @Override
  public RpcType getRpcType() {
    return services.getRpcType();
  }

  @Override
  public void start() throws IOException {
    services.start();
  }

  @Override
  public void close() throws IOException {
    services.close();
  }
}
