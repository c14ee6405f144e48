package io.spike.store.checkpoint;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Accepts or rejects a proposed checkpoint, a signed Merkle tree head of the log, when it is applied. Pure. */
public final class CheckpointDecider {

  /** Minimum log time between two checkpoints, in nanoseconds, unless {@link #isScheduledByLeader}. */
  public static final long MIN_INTERVAL_NANOS = 1_000_000_000;

  private CheckpointDecider() {}

  /**
   * A checkpoint is valid if it covers only applied entries, has the correct root and is signed by the cluster's log
   * key. It must be larger than the latest one. Unless {@link #isScheduledByLeader}, it must also be at least a second
   * later, and cover more than the log's entries about itself.
   */
  static Decision decide(LogEvent.Checkpointed event, LogView log) {
    Optional<SignedCheckpoint> signed = SignedCheckpoint.parse(event.checkpoint());
    if (signed.isEmpty()) {
      return Decision.refuse(new Refusal.CheckpointWrong());
    }
    Checkpoint checkpoint = signed.get().checkpoint();
    Cluster cluster = Cluster.of(log);
    if (checkpoint.size() > log.sequence() || !checkpoint.origin().equals(Checkpoint.origin(cluster))) {
      return Decision.refuse(new Refusal.CheckpointWrong());
    }
    if (!isDue(checkpoint.size(), log)) {
      return Decision.refuse(new Refusal.CheckpointNotDue());
    }
    boolean valid = Arrays.equals(checkpoint.root(), log.tree().root(checkpoint.size()))
        && signed.get().isSignedBy(cluster.logPublicKey());
    return valid ? Decision.accept(event) : Decision.refuse(new Refusal.CheckpointWrong());
  }

  /** Whether the log accepts a checkpoint at any time, so that a backup can record one of exactly its size. */
  public static boolean isScheduledByLeader(Cluster cluster, boolean isCompactionEnabled) {
    return isCompactionEnabled && cluster.featureLevel() >= FeatureLevel.DEFERRED_CHECKPOINTS;
  }

  private static boolean isDue(long size, LogView log) {
    byte[] stored = log.head();
    CheckpointState head = stored == null ? CheckpointState.EMPTY : CheckpointState.decode(stored);
    if (isScheduledByLeader(Cluster.of(log), log.isCompactionEnabled())) {
      return size > head.treeSize();
    }
    boolean intervalElapsed = head.treeSize() == 0 || log.logTime() - head.time() >= MIN_INTERVAL_NANOS;
    return size > head.treeSize() && intervalElapsed
        && hasOtherEntries(head.treeSize(), size, sequence -> isBookkeepingEntry(log, sequence));
  }

  static boolean isBookkeepingEntry(LogView log, long sequence) {
    return log.entry(sequence).filter(entry -> entry.header().kind().subject() == Subject.LOG).isPresent();
  }

  /** Whether any entry after {@code covered} up to {@code end} is neither a checkpoint nor a state root. */
  public static boolean hasOtherEntries(long covered, long end, LongPredicate isBookkeeping) {
    for (long sequence = covered + 1; sequence <= end; sequence++) {
      if (!isBookkeeping.test(sequence)) {
        return true;
      }
    }
    return false;
  }
}
