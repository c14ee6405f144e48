package io.spike.raft.membership;

import io.spike.identity.dns.HostAddresses;
import io.spike.raft.membership.DeadLeaderProtocol.ProbeResult;
import io.spike.raft.membership.DeadLeaderProtocol.Suspicion;
import io.spike.raft.model.Member;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.ratis.FollowerView;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects immediately that the leader's process has died, and starts an election without waiting for the timeout.
 *
 * <p>The kernel closes a dead process's connections, which fails the request that is always kept open to each peer. If
 * the leader's address then refuses connections, it is dead; silence proves nothing. Such an election bypasses Raft's
 * protection of a live leader, so a majority must confirm the death, and the node with the longest log goes first.
 *
 * <p>Dead hosts, partitions and frozen processes are left to the timeouts; a leader process that is restarted at once
 * soon starts an election itself. Thread-safe.
 */
public final class DeadLeaderDetector implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DeadLeaderDetector.class);
  private static final Duration LONG_POLL_DURATION = Duration.ofSeconds(2);
  private static final Duration LONG_POLL_TIMEOUT = LONG_POLL_DURATION.plusSeconds(2);
  /** A live process accepts sooner. A slower one is not a refusal, so nothing happens. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(100);
  private static final Duration RPC_TIMEOUT = Duration.ofMillis(500);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(75);
  /**
   * The head start of a node that goes before others. Long enough for one whose threads are briefly starved, or the
   * vote would split.
   */
  private static final Duration HEAD_START = Duration.ofMillis(700);
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);
  /** Enough checks for the others to notice too, and to allow for a node that should go first but does not. */
  private static final int MAX_CHECKS = 6;

  private final PeerName self;
  private final Members members;
  private final FollowerView group;
  private final BooleanSupplier eligible;
  private final Executor executor;
  private final ScheduledExecutorService timer;
  private final AtomicBoolean checking = new AtomicBoolean();
  private final AtomicInteger suspicionCount = new AtomicInteger();
  private final AtomicInteger electionCount = new AtomicInteger();
  private volatile boolean closed;

  /**
   * @param eligible whether this node's status makes it eligible to lead
   * @param executor runs blocking work
   * @param timer responds to held requests
   */
  public DeadLeaderDetector(PeerName self, Members members, FollowerView group, BooleanSupplier eligible,
      Executor executor,
      ScheduledExecutorService timer) {
    this.self = self;
    this.members = members;
    this.group = group;
    this.eligible = eligible;
    this.executor = executor;
    this.timer = timer;
  }

  /** Starts watching; call once. */
  public void start() {
    members.onEachPeer(client -> executor.execute(() -> watch(client)));
  }

  /** How often a leader was suspected to be dead. */
  int suspicionCount() {
    return suspicionCount.get();
  }

  /** How often this node started an election before its timeout. */
  public int electionCount() {
    return electionCount.get();
  }

  /** Handles {@link PeerRpc.Kind#HOLD}. */
  public CompletableFuture<byte[]> handleLongPoll() {
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    timer.schedule(() -> response.complete(new byte[0]), LONG_POLL_DURATION.toMillis(), TimeUnit.MILLISECONDS);
    return response;
  }

  /** Handles {@link PeerRpc.Kind#GONE}. Blocks briefly. */
  public byte[] handleSuspicion(byte[] content) {
    try {
      return probeLeader(Suspicion.decode(content)).encode();
    } catch (UnavailableException e) {
      throw new CompletionException(e);
    }
  }

  private void watch(PeerClient client) {
    while (!closed && members.client(client.peer()) == client) {
      try {
        client.send(PeerRpc.Kind.HOLD, new byte[0], LONG_POLL_TIMEOUT).join();
      } catch (RuntimeException e) {
        boolean unsupported = e.getCause() instanceof UnavailableException refusal
            && refusal.reason() == Reason.NOT_LEADER;
        if (!unsupported) {
          checkLeader(client.peer());
        }
        // An older node does not support this request, so do not retry often.
        pause(unsupported ? LONG_POLL_DURATION : RETRY_DELAY);
      }
    }
  }

  /** After an anomaly with {@code peer}, checks whether it is a dead leader. */
  private void checkLeader(String peer) {
    if (closed || !checking.compareAndSet(false, true)) {
      return;
    }
    try {
      Optional<PeerName> leader = group.currentLeader().filter(followed -> followed.name().equals(peer));
      if (leader.isPresent()) {
        replaceLeader(new Suspicion(leader.get(), group.term()));
      }
    } catch (IOException | RuntimeException e) {
      // Lose this one check, but keep watching.
      LOG.debug("cannot probe leader {}; falling back to the election timeout", peer, e);
    } finally {
      checking.set(false);
    }
  }

  private void replaceLeader(Suspicion suspicion) throws IOException {
    suspicionCount.incrementAndGet();
    int turnsLeftToOthers = 0;
    for (int attempt = 0; attempt < MAX_CHECKS && !closed; attempt++) {
      ProbeResult own = probeLeader(suspicion);
      if (!own.leaderDead()) {
        return;
      }
      List<ProbeResult> others = pollPeers(suspicion);
      List<ProbeResult> allResults = new ArrayList<>(others);
      allResults.add(own);
      boolean agreed = DeadLeaderProtocol.isConfirmedByMajority(group.voters(), suspicion.term(), allResults);
      int higherPriorityNodes = DeadLeaderProtocol.countHigherPriority(own, others);
      if (agreed && turnsLeftToOthers >= higherPriorityNodes) {
        startElection(suspicion, allResults);
        return;
      }
      // The node that goes first must check again before the others stop waiting for it.
      turnsLeftToOthers += agreed ? 1 : 0;
      pause(agreed ? HEAD_START : CHECK_INTERVAL);
    }
  }

  private void startElection(Suspicion suspicion, List<ProbeResult> allResults) throws IOException {
    if (!isFollowingSuspect(suspicion)) {
      return;
    }
    boolean started = group.startElection(suspicion.leader());
    electionCount.addAndGet(started ? 1 : 0);
    LOG.info("the process of leader {} has exited according to {} of {} nodes; node {} {}", suspicion.leader(),
        allResults.stream().filter(ProbeResult::leaderDead).count(), group.voters().current().size(), self,
        started ? "is starting an election" : "is waiting for the election timeout");
  }

  private boolean isFollowingSuspect(Suspicion suspicion) {
    return group.term() == suspicion.term() && group.currentLeader().filter(suspicion.leader()::equals).isPresent();
  }

  private ProbeResult probeLeader(Suspicion suspicion) {
    TermIndex last = group.lastEntry();
    boolean processGone = last != null && isFollowingSuspect(suspicion)
        && refusesConnections(suspicion.leader().name());
    return new ProbeResult(self, group.term(), processGone, eligible.getAsBoolean(),
        last == null ? TermIndex.valueOf(0, 0) : last);
  }

  private boolean refusesConnections(String name) {
    Member member = members.all().get(name);
    return member != null && refusesConnections(member);
  }

  /** Whether the address immediately refuses a new connection; an existing one may have closed for many reasons. */
  static boolean refusesConnections(Member member) {
    try (Socket socket = new Socket()) {
      // The channel to the member keeps its address current.
      InetAddress address = HostAddresses.SYSTEM.lastKnown(member.host()).getFirst();
      socket.connect(new InetSocketAddress(address, member.port()), (int) PROBE_TIMEOUT.toMillis());
      return false;
    } catch (ConnectException _) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private List<ProbeResult> pollPeers(Suspicion suspicion) {
    byte[] request = suspicion.encode();
    List<CompletableFuture<Optional<ProbeResult>>> responses = members.clients().values().stream()
        .filter(client -> !client.peer().equals(suspicion.leader().name()))
        .map(client -> client.send(PeerRpc.Kind.GONE, request, RPC_TIMEOUT).thenApply(ProbeResult::decode)
            .thenApply(Optional::of).exceptionally(_ -> Optional.empty()))
        .toList();
    return responses.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList();
  }

  private void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException _) {
      closed = true;
      Thread.currentThread().interrupt();
    }
  }

  /** Stops watching; work in progress ends with the next response. */
  @Override
  public void close() {
    closed = true;
  }
}
