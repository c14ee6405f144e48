package io.spike.raft.membership;

import io.spike.raft.clock.ClockPoller;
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
  private final ClockPoller clockPoller;
  private final Supplier<SelfReport> localReport;
  private final Function<String, Optional<String>> waitReason;
  private final Executor executor;

  /**
   * @param clockPoller receives every response
   * @param localReport this node's report
   * @param waitReason why the named, unresponsive node is waiting to be replaced
   * @param executor completes the futures
   */
  public MemberReports(Members members, ClockPoller clockPoller, Supplier<SelfReport> localReport,
      Function<String, Optional<String>> waitReason, Executor executor) {
    this.members = members;
    this.clockPoller = clockPoller;
    this.localReport = localReport;
    this.waitReason = waitReason;
    this.executor = executor;
  }

  public PeerReport ownReport(String name) {
    return toPeerReport(name, localReport.get(), 0);
  }

  public CompletableFuture<List<PeerReport>> collect(Duration timeout) {
    List<CompletableFuture<PeerReport>> reports = new ArrayList<>();
    for (Member member : members.inOrder()) {
      PeerClient client = members.client(member.id());
      reports.add(client == null
          ? CompletableFuture.completedFuture(ownReport(member.id()))
          : collect(client, timeout));
    }
    return CompletableFuture.allOf(reports.toArray(CompletableFuture[]::new))
        .thenApplyAsync(_ -> reports.stream().map(CompletableFuture::join).toList(), executor);
  }

  private CompletableFuture<PeerReport> collect(PeerClient client, Duration timeout) {
    String name = client.peer();
    long sentAt = System.nanoTime();
    return client.send(PeerRpc.Kind.TERM, new byte[0], timeout)
        .thenApply(content -> toPeerReport(name, clockPoller.recordResponse(name, content, sentAt),
            System.nanoTime() - sentAt))
        .exceptionally(_ -> PeerReport.unreachable(name, waitReason.apply(name).orElse("")));
  }

  static PeerReport toPeerReport(String id, SelfReport selfReport, long roundTrip) {
    return new PeerReport(id, true, selfReport.generation(), selfReport.role(), selfReport.term(),
        selfReport.appliedIndex(),
        selfReport.clockNanos(),
        roundTrip, selfReport.status(), "");
  }
}
