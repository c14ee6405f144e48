package io.spike.nexus.shipping;

import io.spike.api.ContinuousBackupStatus;
import io.spike.api.Position;
import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupSettings;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backupservice.Shipping;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.BackupBarrier;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.proto.AppliedBatches;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's part in continuous backup. An entry is <em>safe</em> once a verified full backup and unbroken increments reach
 * it, and an operator has the recovery shards for it. Runs from construction to {@link #close()}. Thread-safe.
 */
public final class ContinuousBackup implements Shipping, BackupBarrier, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ContinuousBackup.class);
  private static final Duration TICK = Duration.ofSeconds(1);
  /** After four seconds, our clients would try the next node, and wait again. */
  private static final Duration MAX_WAIT = Duration.ofMillis(3500);
  private static final Duration RESPONSE_TIME = Duration.ofMillis(500);
  private static final Duration COMMIT_WAIT = Duration.ofSeconds(2);
  private static final Duration SHUTDOWN_WAIT = Duration.ofSeconds(3);
  private static final Duration OVERDUE = Duration.ofSeconds(10);

  private final EventStore store;
  private final RaftNode raft;
  private final BackupSettings settings;
  private final Optional<BackupTarget> target;
  private final BatchBuffer buffer;
  private final RunCondition isLeader;
  private final ChainProgress progress = new ChainProgress();
  private final UnsafeChanges unsafeChanges;
  private final Shipper shipper;
  private final RunningTask shipping;
  private final RunningTask checking;
  private final Instant startTime = Instant.now();
  private final AtomicLong newestUsed = new AtomicLong();
  private volatile @Nullable BackupCatalog catalog;
  /** The upload position at which a wait last timed out. While it stays, the target counts as down. */
  private volatile long stalledAt = Long.MIN_VALUE;
  /** The entry of that wait. Nothing is gained by making each later use of its key wait too. */
  private volatile long overdueEntry;

  public ContinuousBackup(EventStore store, RaftNode raft, BackupSettings settings, BatchBuffer buffer) {
    this.store = store;
    this.raft = raft;
    this.settings = settings;
    this.target = BackupTarget.of(settings);
    this.buffer = buffer;
    this.isLeader = RunCondition.unsealedLeader(store, raft);
    this.unsafeChanges = new UnsafeChanges(store.log());
    Duration interval = settings.continuous() ? TICK : PeriodicTask.FOREVER;
    ChainCheck check = new ChainCheck(store.log(), progress, () -> isLeader.isMet() ? raft.status().term() : 0,
        settings.interval());
    this.checking = PeriodicTask.every("backup-chain", interval, () -> check.runIfDue(catalog()))
        .onlyWhen(() -> isActive() && isLeader.isMet()).onPlatformThread().start();
    this.shipper = new Shipper(store, new ShippingPeers(raft), buffer, progress, checking::wake);
    this.shipping = PeriodicTask
        .of("backup-shipping", interval,
            () -> isLeader.isMet() ? shipper.lead(catalog().increments()) : shipper.follow())
        .onlyWhen(this::isActive).onPlatformThread().start();
  }

  /** Cached, because finding the history searches the log, and an initialized store never gets another one. */
  public BackupCatalog catalog() {
    BackupCatalog known = catalog;
    if (known == null) {
      known = BackupCatalog.of(target.orElseThrow(), store.log(), settings.keep()).orElseThrow();
      catalog = known;
    }
    return known;
  }

  private boolean isOn() {
    return settings.continuous() && store.state().cluster() != null && !store.log().origin().isRehearsal();
  }

  @Override
  public boolean isActive() {
    return isOn() && !store.log().isBelowFloor();
  }

  /** Why changes are not becoming safe, as a clause. Never blocks. */
  public Optional<String> problem() {
    if (!isOn()) {
      return Optional.of(store.log().origin().isRehearsal()
          ? "a rehearsal has no continuous backup"
          : "continuous backup is off on " + raft.status().self() + "; set SPIKE_BACKUP_CONTINUOUS=true on all nodes");
    }
    Cluster cluster = store.state().requireCluster();
    if (cluster.recoveryShardsEpoch() != cluster.rootEpoch()) {
      return Optional.of("a restore needs the recovery shards of root epoch " + cluster.rootEpoch()
          + (store.metadata().hasReadyHolders()
              ? ", which are not stored for the holders yet"
              : "; export them with 'spike operator shards export'"));
    }
    ChainState state = progress.state();
    return state.problem()
        .or(() -> Optional.of("waiting for a verified full backup after two root key rotations")
            .filter(_ -> spansTwoRotations(state)))
        .or(() -> Optional.of("no unsealed leader has checked the target yet")
            .filter(_ -> state.chained() == ChainState.UNKNOWN));
  }

  private long safeSequence(ChainState state) {
    Cluster cluster = store.state().requireCluster();
    if (!cluster.hasRecoveryShards() || spansTwoRotations(state)) {
      return 0;
    }
    return cluster.recoveryShardsEpoch() == cluster.rootEpoch()
        ? state.chained()
        : Math.min(state.chained(), cluster.root().startSequence() - 1);
  }

  /** A restore would then need the shards of the key in between, which nobody may have. */
  private boolean spansTwoRotations(ChainState state) {
    return state.chained() > 0 && state.base() < store.state().requireCluster().root().startSequence()
        && store.rootRotation().epochs().stream().filter(epoch -> epoch.startSequence() > state.base()).count() > 1;
  }

  /** Empty if continuous backup is off, and while the store is being replaced. */
  public Optional<ContinuousBackupStatus> status() {
    try {
      return isOn() ? Optional.of(describe(safeSequence(progress.state()))) : Optional.empty();
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  private ContinuousBackupStatus describe(long safe) {
    long age = (safe == ChainState.UNKNOWN ? Optional.of(startTime) : unsafeChanges.oldestAfter(safe))
        .map(time -> Math.max(1, Duration.between(time, Instant.now()).toMillis())).orElse(0L);
    return new ContinuousBackupStatus(
        safe > 0 ? new Position(store.log().clusterEpochOf(Math.min(safe, store.state().sequence())), safe) : null, age,
        safe != ChainState.UNKNOWN && newestUsed.get() > safe, problem().orElse(age > OVERDUE.toMillis()
            ? "uploads are overdue; check that there is an unsealed leader, and that the target responds"
            : null));
  }

  @Override
  public boolean isBrokenAfter(BackupName backup) {
    return progress.state().brokenBackup().equals(backup.file());
  }

  private void request(long sequence) {
    if (shipper.request(sequence)) {
      shipping.wake();
    }
  }

  @Override
  public boolean awaitUpload(long sequence, Instant deadline) throws InterruptedException {
    request(sequence);
    return progress.await(state -> state.uploaded() >= sequence || isDown(state), deadline).uploaded() >= sequence;
  }

  private boolean isDown(ChainState state) {
    return !isActive() || !state.uploadError().isEmpty() || state.uploaded() == stalledAt
        || (state.uploaded() == ChainState.UNKNOWN && !state.checkError().isEmpty());
  }

  /** Has the entries up to this one uploaded now; false if they are not safe by the deadline. */
  public boolean awaitSafe(long sequence, Instant deadline) throws InterruptedException {
    request(sequence);
    return safeSequence(progress.await(state -> safeSequence(state) >= sequence, deadline)) >= sequence;
  }

  @Override
  public boolean covers(long sequence) {
    return !isOn() || sequence <= safeSequence(progress.state());
  }

  @Override
  public void beforeUse(long sequence, Instant deadline) throws InterruptedException {
    if (covers(sequence) || sequence == overdueEntry) {
      return;
    }
    Instant limit = Instant.now().plus(MAX_WAIT);
    if (!awaitUpload(sequence, Collections.min(List.of(limit, deadline.minus(RESPONSE_TIME))))
        && !Instant.now().isBefore(limit)) {
      stalledAt = progress.state().uploaded();
      overdueEntry = sequence;
    }
    newestUsed.accumulateAndGet(sequence, Math::max);
  }

  @Override
  public void flush(Duration timeout) throws InterruptedException {
    awaitUpload(store.state().sequence(), Instant.now().plus(timeout));
  }

  public static boolean isPeerRequest(byte[] task) {
    return ShippingPeers.isRequest(task);
  }

  public byte[] handlePeerRequest(byte[] task) {
    long sequence = ByteBuffer.wrap(task).getLong(1);
    if (task[0] == ShippingPeers.FETCH) {
      return AppliedBatches.newBuilder().addAllBatches(buffer.nextAfter(sequence)).build().toByteArray();
    }
    request(Math.min(sequence, store.state().sequence()));
    try {
      return (isOn() ? progress.state() : ChainState.INITIAL.withUploadError(problem().orElse(""))).encode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A stopped task's last proposal can still commit, and an entry is acknowledged before the state shows it. */
  private void awaitOwnEntries() throws InterruptedException {
    Instant deadline = Instant.now().plus(COMMIT_WAIT);
    try {
      Await.on(raft.awaitRunningRequests(), deadline);
      Await.on(raft.confirmRead(deadline));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      // If this leaves a gap, the next leader reports it and takes a full backup.
      LOG.debug("the last entries may not be uploaded: {}", e.toString());
    }
  }

  /** Unlike {@link #flush}, this also waits for a target that has just failed, because no later attempt follows. */
  private void awaitLastUpload() throws InterruptedException {
    long last = store.state().sequence();
    request(last);
    progress.await(state -> state.uploaded() >= last, Instant.now().plus(SHUTDOWN_WAIT));
  }

  /** Has the rest uploaded first, because a restart empties this node's buffer. */
  @Override
  public void close() {
    try {
      if (isActive() && store.sealManager().isUnsealed() && raft.status().leader() != null) {
        awaitOwnEntries();
        awaitLastUpload();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      checking.stop();
      shipping.stop();
    }
  }
}
