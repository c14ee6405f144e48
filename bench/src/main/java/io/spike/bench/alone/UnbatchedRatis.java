package io.spike.bench.alone;

import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.RatisServers;
import io.spike.raft.ratis.RatisSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.jspecify.annotations.Nullable;

/**
 * The baseline for batching: three in-process Ratis nodes with our servers' settings, no TLS, a no-op state machine and
 * one Raft entry per write. Thread-safe.
 */
public final class UnbatchedRatis implements AutoCloseable {

  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

  private final List<RaftServer> servers = new ArrayList<>();
  private final List<RatisGroup> groups = new ArrayList<>();
  private volatile @Nullable RatisGroup leader;

  private UnbatchedRatis() {}

  /**
   * Starts the nodes and waits for a leader.
   *
   * @param directory empty, on the disk under test
   * @param ports one free loopback port per node
   */
  public static UnbatchedRatis start(Path directory, List<Integer> ports) throws IOException {
    List<Member> members = new ArrayList<>();
    for (int port : ports) {
      members.add(new Member("base-" + (members.size() + 1), "127.0.0.1:" + port));
    }
    UnbatchedRatis ratis = new UnbatchedRatis();
    try {
      UUID group = UUID.randomUUID();
      for (Member member : members) {
        ratis.start(RaftSettings.of(group, member.id(), members, directory.resolve(member.id())).withFreeSpaceMin(0));
      }
      ratis.awaitLeader();
    } catch (IOException | RuntimeException e) {
      ratis.close();
      throw e;
    }
    return ratis;
  }

  private void start(RaftSettings settings) throws IOException {
    RaftGroupId group = RaftGroupId.valueOf(settings.groupId());
    List<RaftPeer> peers = settings.members().stream()
        .map(member -> RaftPeer.newBuilder().setId(member.id()).setAddress(member.raftAddress()).build()).toList();
    RaftServer server = RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(settings.self()))
        .setGroup(RaftGroup.valueOf(group, peers)).setStateMachine(new NoOpStateMachine())
        .setProperties(RatisSettings.of(settings)).setParameters(new Parameters())
        .setOption(RaftStorage.StartupOption.RECOVER).build();
    servers.add(server);
    groups.add(new RatisGroup(server, group));
    server.start();
  }

  private void awaitLeader() throws IOException {
    long deadline = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      for (RatisGroup group : groups) {
        if (group.isReadyLeader()) {
          leader = group;
          return;
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    throw new IOException("the baseline elected no leader within " + ELECTION_TIMEOUT);
  }

  /** Writes in the leader's process and waits until a majority has it on disk; false if it is not acknowledged. */
  public boolean write(byte[] payload) {
    RatisGroup currentLeader = leader;
    if (currentLeader == null) {
      return false;
    }
    try {
      currentLeader.append(payload).join();
      return true;
    } catch (CompletionException _) {
      return false;
    }
  }

  /** Stops the nodes; the directory stays. */
  @Override
  public void close() {
    servers.forEach(RatisServers::closeQuietly);
  }

  /** A no-op state machine. */
  private static final class NoOpStateMachine extends BaseStateMachine {
    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      setLastAppliedTermIndex(TermIndex.valueOf(transaction.getLogEntry()));
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }
}
