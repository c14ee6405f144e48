package io.spike.raft.membership;

import io.spike.raft.clock.ClockRounds;
import io.spike.raft.model.Member;
import io.spike.raft.model.PeerReport;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.SelfReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Collects the current status (role, term, applied index and clock) of all cluster members. Thread-safe. */
public final class MemberReports {

  private final Members members;
  private final ClockRounds clocks;
  private final Supplier<SelfReport> self;
  private final Function<String, Optional<String>> waiting;
  private final Executor executor;

  /**
   * @param clocks receives every response
   * @param self this node's report
   * @param waiting why the named, unresponsive node is waiting to be replaced
   * @param executor completes the futures
   */
  public MemberReports(Members members, ClockRounds clocks, Supplier<SelfReport> self,
      Function<String, Optional<String>> waiting, Executor executor) {
    this.members = members;
    this.clocks = clocks;
    this.self = self;
    this.waiting = waiting;
    this.executor = executor;
  }

  public PeerReport own(String name) {
    return report(name, self.get(), 0);
  }

  public CompletableFuture<List<PeerReport>> collect(Duration timeout) {
    List<CompletableFuture<PeerReport>> reports = new ArrayList<>();
    for (Member member : members.inOrder()) {
      PeerClient client = members.client(member.id());
      reports.add(client == null
          ? CompletableFuture.completedFuture(own(member.id()))
          : collect(client, timeout));
    }
    return CompletableFuture.allOf(reports.toArray(CompletableFuture[]::new))
        .thenApplyAsync(_ -> reports.stream().map(CompletableFuture::join).toList(), executor);
  }

  private CompletableFuture<PeerReport> collect(PeerClient client, Duration timeout) {
    String name = client.peer();
    long sentAt = System.nanoTime();
    return client.send(PeerRpc.Kind.TERM, new byte[0], timeout)
        .thenApply(content -> report(name, clocks.recordResponse(name, content, sentAt), System.nanoTime() - sentAt))
        .exceptionally(_ -> PeerReport.unreachable(name, waiting.apply(name).orElse("")));
  }

  static PeerReport report(String id, SelfReport selfReport, long roundTrip) {
    return new PeerReport(id, true, selfReport.generation(), selfReport.role(), selfReport.term(), selfReport.applied(),
        selfReport.clock(),
        roundTrip, selfReport.status(), "");
  }
}
