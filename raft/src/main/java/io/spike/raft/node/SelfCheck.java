package io.spike.raft.node;

import io.spike.raft.clock.ClockSkewTransfer;
import io.spike.raft.marker.Marker;
import io.spike.raft.membership.Joining;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.SilentFollowers;
import io.spike.raft.ratis.StuckFollower;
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
 * The look that a node takes at itself every second: does Ratis still work, may this node go on leading, is a snapshot due, do the
 * others know where it is? Ends the process where Ratis has ended. Thread-safe.
 */
public final class SelfCheck {

  private static final Logger LOG = LoggerFactory.getLogger(SelfCheck.class);

  private final RaftSettings settings;
  private final Path log;
  private final RatisGroup group;
  private final StuckFollower stuckFollower = new StuckFollower();
  private final SilentFollowers silentFollowers = new SilentFollowers();
  private final ClockSkewTransfer clockSkewTransfer;
  private final Supplier<CompletableFuture<List<PeerReport>>> peers;
  private final Function<String, CompletableFuture<@Nullable Void>> transfer;
  private final SnapshotTaker snapshots;
  private final SnapshotInstall install;
  private final Joining joining;
  private final MetaFileCopy metaNote;
  private final BooleanSupplier closing;
  private final AtomicBoolean ending = new AtomicBoolean();

  /**
   * Looks at nothing yet.
   *
   * @param log Ratis' {@code current} directory
   * @param peers asks all members about themselves
   * @param transfer hands leadership over to the one of a name
   * @param closing whether this node ends, which it need not be told of
   */
  public SelfCheck(RaftSettings settings, Path log, RatisGroup group, ClockSkewTransfer clockSkewTransfer,
      Supplier<CompletableFuture<List<PeerReport>>> peers, Function<String, CompletableFuture<@Nullable Void>> transfer,
      SnapshotTaker snapshots, SnapshotInstall install, Joining joining, BooleanSupplier closing) {
    this.settings = settings;
    this.log = log;
    this.group = group;
    this.clockSkewTransfer = clockSkewTransfer;
    this.peers = peers;
    this.transfer = transfer;
    this.snapshots = snapshots;
    this.install = install;
    this.joining = joining;
    this.metaNote = new MetaFileCopy(log);
    this.closing = closing;
  }

  /** Looks once; may block for seconds, while later calls proceed. */
  public void look() {
    if (closing.getAsBoolean()) {
      return;
    }
    if (!group.alive()) {
      end("Ratis has shut down in " + settings.directory(), "the Raft server is not alive");
      return;
    }
    if (stuckFollower.look(group.roleInfo())) {
      settings.halt().end(
          "Ratis in " + settings.directory() + " waits for an append that never ends, and elects no leader",
          new IllegalStateException("no leader was heard of, and no election held, for " + StuckFollower.LOOKS + " s"));
      return;
    }
    tellOthers();
    if (group.leads()) {
      clockSkewTransfer.look(group.term(), peers, transfer);
    }
    snapshots.watch();
    recallSnapshot();
    noteMeta();
    // Last, because closing a dead connection blocks for seconds.
    silentFollowers.check(group.roleInfo()).forEach(group::reconnect);
  }

  private void recallSnapshot() {
    try {
      install.look(group);
    } catch (IOException | RuntimeException e) {
      LOG.warn("a fetched snapshot was not taken over: {}", e.getMessage());
    }
  }

  /** Takes note of term and vote as they are now. */
  public void noteMeta() {
    try {
      metaNote.take();
    } catch (IOException e) {
      // Another second will do.
      LOG.debug("term and vote in {} were not noted: {}", log, e.getMessage());
    }
  }

  private void tellOthers() {
    try {
      joining.look();
    } catch (IOException e) {
      LOG.warn("this node could not tell where it is: {}", e.getMessage());
    }
  }

  /**
   * Ends the process since Ratis has ended; that is how it tells a node that it was removed. Blocks for seconds, since others are asked
   * why.
   *
   * @param sentence what is told where no other node knows that this one was removed
   */
  public void end(String sentence, String cause) {
    if (!ending.compareAndSet(false, true)) {
      return;
    }
    Optional<String> removed = joining.removed();
    if (removed.isPresent()) {
      try {
        Marker.removed(settings).set(removed.get());
      } catch (IOException e) {
        LOG.warn("the end of this node's membership could not be noted in {}", settings.directory(), e);
      }
    }
    settings.halt().end(removed.orElse(sentence), new IllegalStateException(cause));
  }
}
