package io.spike.raft.node;

import io.spike.raft.clock.ClockSkewTransfer;
import io.spike.raft.marker.MarkerFile;
import io.spike.raft.membership.JoinAnnouncer;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.SilentFollowerDetector;
import io.spike.raft.ratis.StuckFollowerDetector;
import io.spike.raft.recovery.MetaFileCopy;
import io.spike.raft.snapshot.SnapshotTaker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's periodic self-check, run every second: whether Ratis still works, this node may remain the leader, a
 * snapshot is due, and the others know its address. Exits the process if Ratis has stopped. Thread-safe.
 */
public final class SelfCheck {

  private static final Logger LOG = LoggerFactory.getLogger(SelfCheck.class);

  private final RaftSettings settings;
  private final Path logDirectory;
  private final RatisGroup group;
  private final StuckFollowerDetector stuckFollower = new StuckFollowerDetector();
  private final SilentFollowerDetector silentFollowers = new SilentFollowerDetector();
  private final ClockSkewTransfer clockSkewTransfer;
  private final Supplier<CompletableFuture<List<PeerReport>>> collectReports;
  private final Function<String, CompletableFuture<@Nullable Void>> transfer;
  private final SnapshotTaker snapshots;
  private final SnapshotInstaller snapshotInstaller;
  private final JoinAnnouncer joinAnnouncer;
  private final MetaFileCopy metaFileCopy;
  private final BooleanSupplier stalled;
  private final BooleanSupplier closing;
  private final AtomicBoolean halting = new AtomicBoolean();

  /**
   * Checks nothing yet.
   *
   * @param logDirectory Ratis' {@code current} directory
   * @param collectReports collects all members' self-reports
   * @param transfer transfers leadership to the named node
   * @param stalled whether this node's storage hangs
   * @param closing whether this node is shutting down, which needs no report
   */
  public SelfCheck(RaftSettings settings, Path logDirectory, RatisGroup group, ClockSkewTransfer clockSkewTransfer,
      Supplier<CompletableFuture<List<PeerReport>>> collectReports,
      Function<String, CompletableFuture<@Nullable Void>> transfer,
      SnapshotTaker snapshots, SnapshotInstaller snapshotInstaller, JoinAnnouncer joinAnnouncer,
      BooleanSupplier stalled, BooleanSupplier closing) {
    this.settings = settings;
    this.logDirectory = logDirectory;
    this.group = group;
    this.clockSkewTransfer = clockSkewTransfer;
    this.collectReports = collectReports;
    this.transfer = transfer;
    this.snapshots = snapshots;
    this.snapshotInstaller = snapshotInstaller;
    this.joinAnnouncer = joinAnnouncer;
    this.metaFileCopy = new MetaFileCopy(logDirectory);
    this.stalled = stalled;
    this.closing = closing;
  }

  /** Runs one check; may block for seconds, while later calls proceed. */
  public void run() {
    if (closing.getAsBoolean()) {
      return;
    }
    if (!group.isAlive()) {
      halt("Ratis has shut down in " + settings.directory(), "the Raft server is not running");
      return;
    }
    // An append that waits for the disk is no reason to exit: this process may hold the last copy of the keys.
    // The other checks would each leave one more thread waiting.
    if (stalled.getAsBoolean()) {
      stuckFollower.reset();
      return;
    }
    if (stuckFollower.check(group.roleInfo())) {
      settings.halt().exit(
          "Ratis in " + settings.directory() + " is stuck in a log append and cannot start an election",
          new IllegalStateException(
              "no contact with a leader and no election for " + StuckFollowerDetector.REQUIRED_CHECKS + " s"));
      return;
    }
    announceAddress();
    if (group.isReadyLeader()) {
      clockSkewTransfer.check(group.term(), collectReports, transfer);
    }
    snapshots.takeIfDue();
    installFetchedSnapshot();
    copyMetaFiles();
    // Last, because closing a dead connection blocks for seconds.
    silentFollowers.check(group.roleInfo()).forEach(group::reconnect);
  }

  private void installFetchedSnapshot() {
    try {
      snapshotInstaller.remindIfWaiting(group);
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot install a downloaded snapshot: {}", e.getMessage());
    }
  }

  /** Saves a copy of the current term and vote. */
  public void copyMetaFiles() {
    try {
      metaFileCopy.save();
    } catch (IOException e) {
      // The next check retries.
      LOG.debug("cannot back up the term and vote in {}: {}", logDirectory, e.getMessage());
    }
  }

  private void announceAddress() {
    try {
      joinAnnouncer.announce();
    } catch (IOException e) {
      LOG.warn("cannot announce this node's address: {}", e.getMessage());
    }
  }

  /**
   * Exits the process because Ratis has stopped, which is also how Ratis signals that a node was removed. Blocks for
   * seconds while it asks the peers for the reason.
   *
   * @param message the message to use if no peer reports that this node was removed
   */
  public void halt(String message, String cause) {
    if (!halting.compareAndSet(false, true)) {
      return;
    }
    Optional<String> removalReason = joinAnnouncer.removalReason();
    if (removalReason.isEmpty()) {
      settings.halt().exit(message, new IllegalStateException(cause));
      return;
    }
    try {
      MarkerFile.removed(settings).set(removalReason.get());
    } catch (IOException e) {
      LOG.warn("cannot record this node's removal from the cluster in {}", settings.directory(), e);
    }
    settings.halt().exitAfterRemoval(removalReason.get(), new IllegalStateException(cause));
  }
}
