package io.spike.store.compaction;

import io.spike.store.proposal.Outcome;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the due work of log compaction, one proposal at a time. All progress is in the log, so any leader can continue.
 * One thread at a time, except for {@link #problem}.
 */
public final class Compactor {

  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  /** Commits a proposal, and returns once this node has applied it. */
  @FunctionalInterface
  public interface Submitter {
    Outcome submit(byte[] proposal) throws Exception;
  }

  private final CompactionContext context;
  private final Packer packer;
  private final Evictor evictor;
  private final TenantRewriter rewriter;
  private final Expirer expirer;
  private final TokenRemover tokens;
  private final TemporaryEntryRemover temporaryEntries;

  public Compactor(CompactionContext context) {
    this.context = context;
    this.packer = new Packer(context);
    this.evictor = new Evictor(context);
    this.rewriter = new TenantRewriter(context);
    this.expirer = new Expirer(context);
    this.tokens = new TokenRemover(context);
    this.temporaryEntries = new TemporaryEntryRemover(context);
  }

  /**
   * Does nothing unless compaction is on.
   *
   * @param mayExpire whether log time can be trusted for removals by age
   */
  public void runOnce(boolean mayExpire) throws Exception {
    run(mayExpire, 0);
  }

  /** The same, but packs everything that a checkpoint covers, however little that is. */
  public void packAll() throws Exception {
    run(true, Long.MAX_VALUE);
  }

  private void run(boolean mayExpire, long packAtLeastUpTo) throws Exception {
    if (!context.log().storage().enabled()) {
      return;
    }
    try {
      // Fixed now, so that a later jump of the clock removes nothing, and a busy log does not keep other work waiting.
      long now = context.log().state().logTime();
      long signedUpTo = context.log().checkpointState().treeSize();
      long required = Math.max(packAtLeastUpTo, rewriter.mustPackUpTo());
      boolean archiveWorks = evictor.run();
      while (packer.packNext(signedUpTo, required)) {
        archiveWorks = archiveWorks && evictor.run();
      }
      // After the size limit, so that a failure here cannot fill the disk.
      rewriter.repackUnsealedTenants(packer);
      rewriter.run();
      if (mayExpire) {
        expirer.runIfDue(now);
        tokens.run(now);
      }
      if (archiveWorks) {
        evictor.deleteExpiredObjects();
      }
    } catch (CompactionContext.OutdatedException _) {
      LOG.debug("a compaction step was outdated; the next run plans it again");
    }
  }

  /**
   * Removes the packed temporary entries that are obsolete.
   *
   * @param wallTime nanoseconds since 1970, because the time of an idle log stands still
   * @param monotonicTime as from {@link System#nanoTime}
   */
  public void removeTemporaryEntries(long wallTime, long monotonicTime) throws Exception {
    try {
      temporaryEntries.run(wallTime, monotonicTime);
    } catch (CompactionContext.OutdatedException _) {
      LOG.debug("a removal was outdated; the next run plans it again");
    }
  }

  /** Why the size limit cannot be met or the archive cannot be maintained, as a clause. Never blocks. */
  public Optional<String> problem() {
    return evictor.problem();
  }
}
