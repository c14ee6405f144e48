package io.spike.nexus.backup;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Reader;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogPart;
import io.spike.store.log.LogPosition;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What operators ask for: a backup of now, and that an empty cluster takes one. Thread-safe. */
public final class BackupRequests {

  private static final Logger LOG = LoggerFactory.getLogger(BackupRequests.class);
  private static final Duration ASK_PEERS = Duration.ofSeconds(1);

  private final EventStore store;
  private final RaftNode raft;
  private final Reader reader;
  private final BackupSpool spool;

  /**
   * A backup that is sent while it is read.
   *
   * @param length bytes
   * @param bytes closed by who reads them
   */
  public record Saved(long length, InputStream bytes) {}

  /** Of this node. */
  public BackupRequests(EventStore store, RaftNode raft, Reader reader, BackupSpool spool) {
    this.store = store;
    this.raft = raft;
    this.reader = reader;
    this.spool = spool;
  }

  /** Everything that was acknowledged anywhere before this call; takes as long as writing it to disk. */
  public Result<Saved> save(Call call) throws Exception {
    reader.confirm(call.deadline());
    if (!store.backups().possible()) {
      throw Failure.notReady(Reason.UNINITIALIZED,
          "the log is not at feature level " + FeatureLevel.EPOCHS + " yet, which needs all nodes to run this version");
    }
    try {
      return saved(call);
    } catch (IOException e) {
      LOG.error("no backup could be made for {}: {}", call.principal(), e.toString());
      throw Failure.notReady(Reason.OVERLOADED, "this node's disk does not take a backup");
    }
  }

  private Result<Saved> saved(Call call) throws Failure, IOException, InterruptedException {
    BackupSpool.Spooled made = spool.make(1);
    LogPosition position = made.backup().position();
    LOG.info("a backup of position {} is given to {}", position, call.principal());
    try {
      return new Result<>(new Saved(Files.size(made.file()), made.last()), position);
    } catch (IOException e) {
      made.close();
      throw e;
    }
  }

  /**
   * Has an empty cluster take one more part of a backup; with the last it goes on from there.
   *
   * @param proposal as {@link LogPart#encode} made it
   * @throws Failure when it is none, or the cluster is not one that takes it
   */
  public LogPosition fill(Call call, byte[] proposal) throws Exception {
    LogPart part = LogPart.decode(proposal)
        .orElseThrow(() -> Failure.badRequest("the body is no part of a backup"));
    if (part.number() == 0) {
      requireAllKnow(call.deadline());
      LOG.warn("{} begins to fill this empty cluster from a backup", call.principal());
    }
    switch (Outcome.decode(Await.on(raft.submit(proposal, call.deadline()), call.deadline()))) {
      case Outcome.Accepted accepted -> Await.on(store.await(accepted.sequence()), call.deadline());
      case Outcome.Refused(Refusal.NothingNew _, long _, long _) ->
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "part " + part.number() + " is not the one that comes next");
      case Outcome.Refused _ -> throw Failure.of(ErrorCode.ENTITY_EXISTS, store.state().cluster() == null
          ? "the cluster holds a part of another backup: go on with that one, or begin with empty data directories"
          : "the cluster is not empty: a backup is restored into a new one, before any bootstrap");
    }
    if (part.isLast()) {
      LOG.warn("the cluster goes on from a backup, at position {}", store.state().position());
    }
    return store.state().position();
  }

  /** An older version would refuse what the others take, and from then on hold something else. */
  private void requireAllKnow(Instant deadline) throws Exception {
    List<PeerReport> reports = Await.on(raft.peers(ASK_PEERS), deadline);
    boolean all = reports.stream().map(PeerReport::id).collect(Collectors.toSet()).containsAll(raft.members())
        && reports.stream().allMatch(
            peer -> peer.reachable() && NodeStatus.decode(peer.facts()).featureLevel() >= FeatureLevel.EPOCHS);
    if (!all) {
      throw Failure.notReady(Reason.UNINITIALIZED,
          "all nodes must run, in a version that knows feature level " + FeatureLevel.EPOCHS);
    }
  }
}
