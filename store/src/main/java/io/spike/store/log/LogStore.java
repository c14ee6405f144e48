package io.spike.store.log;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.cluster.NewerLogException;
import io.spike.store.codec.ProposalReader;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.ScrubRange;
import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.proto.Batch;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.DiskFaultHook;
import io.spike.store.rocks.DiskStep;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.KeyRange;
import io.spike.store.rocks.RowKeys;
import io.spike.store.segment.SegmentKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The Raft state machine: applies committed proposals to a RocksDB database that holds the event log and the current
 * state of every object, then publishes a new {@link LogState} (the view) to readers. It handles only ciphertext, so it
 * works while the node is sealed.
 *
 * <p>Call the {@link Replica} methods from one thread; everything else is thread-safe.
 */
public final class LogStore extends LogReads implements Replica {

  /** Is notified of new entries on the apply thread, before readers can see them. Must not throw. */
  public interface ApplyListener {
    /** Receives the next entries, in order. */
    default void onApplied(List<? extends StoredEntry> entries) {}

    /** Receives what reproduces those entries in {@link LogStore#replay}. */
    default void onBatchApplied(Supplier<AppliedBatch> batch) {}

    /**
     * The whole state is about to be replaced, which invalidates everything derived from it. No rows are read
     * meanwhile.
     */
    default void beforeStateReplaced() {}

    /** The new state is in place. */
    default void afterStateReplaced() {}
  }

  private final Path directory;
  private final int maxFeatureLevel;
  private final DiskFaultHook faultHook;
  private final SequenceWaiters sequenceWaiters = new SequenceWaiters();
  private final BackupRestore restore = new BackupRestore(rows, this::state);
  private DeduplicationWindow deduplication = new DeduplicationWindow(rows::scan);
  private MerkleFrontier merkleFrontier = new MerkleFrontier();
  private RequestBloomFilter requestFilter = new RequestBloomFilter(Long.MAX_VALUE);
  private final List<ApplyListener> applyListeners = new ArrayList<>();
  private volatile @Nullable Consumer<ComparisonPoint> comparisonListener;
  /** Valid for the currently open database. */
  private volatile EntryTimeIndex entryTimes = new EntryTimeIndex();
  private volatile LogState state = LogState.EMPTY;
  private volatile CachedOrigin cachedOrigin = new CachedOrigin(List.of(), Origin.BOOTSTRAP);
  /** The newest view whose rows may already be readable; it becomes {@link #state} once all of them are. */
  private volatile LogState pendingState = LogState.EMPTY;
  private volatile StoredBytes storedBytes = new StoredBytes(Map.of());
  private volatile long lastRemovalIndex = -1;
  private volatile long reclaimedUpTo;
  private volatile Consumer<DamagedException> damageListener = _ -> {};

  private LogStore(Path directory, int maxFeatureLevel, DiskFaultHook faultHook) {
    super(new GuardedDatabase(directory));
    this.directory = directory;
    this.maxFeatureLevel = maxFeatureLevel;
    this.faultHook = faultHook;
  }

  /**
   * Opens or creates the store in {@code directory}. Exception messages are one sentence that names the directory.
   *
   * @throws DamagedException if its files are corrupt
   * @throws IOException for any other failure
   */
  public static LogStore open(Path directory) throws IOException {
    return open(directory, FeatureLevel.NEWEST, DiskFaultHook.NONE);
  }

  public static LogStore open(Path directory, DiskFaultHook faultHook) throws IOException {
    return open(directory, FeatureLevel.NEWEST, faultHook);
  }

  /** As {@link #open(Path)}, acting as a version that supports feature levels up to {@code maxFeatureLevel}. */
  public static LogStore open(Path directory, int maxFeatureLevel) throws IOException {
    return open(directory, maxFeatureLevel, DiskFaultHook.NONE);
  }

  private static LogStore open(Path directory, int maxFeatureLevel, DiskFaultHook faultHook) throws IOException {
    FileTrees.recoverExchange(directory);
    LogStore store = new LogStore(directory, maxFeatureLevel, faultHook);
    try {
      store.openDatabase();
    } catch (UncheckedIOException e) {
      store.close();
      throw Optional.ofNullable(e.getCause()).orElseThrow();
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
    return store;
  }

  /**
   * Verifies the checksums of every byte of a copy made by {@link #copyTo}.
   *
   * @param scratch an empty directory for temporary files
   * @throws DamagedException if the copy is corrupt; the message is one sentence that names it
   */
  public static void verify(Path copy, Path scratch) throws IOException {
    Database.verify(copy, scratch);
  }

  /**
   * Sets the listener for corruption, which runs on whichever thread detects it. That call fails, and no later result
   * from this store can be trusted.
   */
  public void onDamage(Consumer<DamagedException> listener) {
    damageListener = listener;
  }

  private void openDatabase() throws IOException {
    entryTimes = new EntryTimeIndex();
    Database database = Database.open(directory, found -> damageListener.accept(found), faultHook);
    rows.open(database);
    try {
      byte[] row = rows.get(Family.META, RowKeys.STATE);
      // A partly restored store still counts as empty.
      boolean restoring = restore.isInProgress();
      LogState storedState = row == null ? LogState.EMPTY : LogState.decode(row);
      state = row == null || restoring ? storedState : StateLoader.load(rows, storedState);
      requireSupportedFeatureLevel(state);
      pendingState = state;
      merkleFrontier = new MerkleFrontier();
      requestFilter = new RequestBloomFilter(state.sequence());
      lastRemovalIndex = state.raftPosition().index();
      MerkleTreeWriter.backfill(database, state.sequence());
      storedBytes = StoredBytes.load(rows, state.sequence());
    } catch (NewerLogException e) {
      throw new IOException("store " + directory + " was written by a newer version: " + e.getMessage(), e);
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new DamagedException("store " + directory + " is damaged: " + e.getMessage(), e);
    }
    sequenceWaiters.advanceTo(state.sequence());
  }

  /** The highest feature level that this store accepts, at which a new cluster starts. */
  public int maxFeatureLevel() {
    return maxFeatureLevel;
  }

  /** {@link FeatureLevel#FLOOR}, unless this store acts as a version from before that level. */
  public int floorLevel() {
    return Math.min(FeatureLevel.FLOOR, maxFeatureLevel);
  }

  /** Whether the log is from an earlier release, and its level must rise before it is used. */
  public boolean isBelowFloor() {
    Cluster cluster = state().cluster();
    return cluster != null && cluster.featureLevel() < floorLevel();
  }

  private void requireSupportedFeatureLevel(LogState storedState) {
    Cluster cluster = storedState.cluster();
    if (cluster != null && cluster.featureLevel() > maxFeatureLevel) {
      throw new NewerLogException(
          "it is at feature level " + cluster.featureLevel() + ", but this version supports only up to "
              + maxFeatureLevel);
    }
  }

  /** Adds a listener, which is notified after the earlier ones. Call before this process applies its first entry. */
  public void addApplyListener(ApplyListener next) {
    applyListeners.add(next);
  }

  /**
   * Sets the listener for comparison points, which runs on the apply thread and must not block. Call before this
   * process applies its first entry.
   */
  public void setComparisonListener(Consumer<ComparisonPoint> next) {
    comparisonListener = next;
  }

  public LogState state() {
    return state;
  }

  /** The state after the batch that is being applied, some of whose rows may not be readable yet. */
  public LogState pendingState() {
    return pendingState;
  }

  /** The size of everything that a tenant has stored, with its history but without audit records. Never blocks. */
  public long storedBytes(int tenant) {
    return storedBytes.of(tenant);
  }

  /**
   * Whether everything readable so far was written under the permissions of {@code view}. If so, a read that was
   * authorized against that view beforehand did not mix old permissions with new data.
   */
  public boolean hasSamePermissionsAs(LogState view) {
    return pendingState.lastPermissionChange() == view.lastPermissionChange();
  }

  /** The same check for one tenant's permissions only. */
  public boolean hasSamePermissionsAs(LogState view, int tenant) {
    return pendingState.authorizationSequence(tenant) == view.authorizationSequence(tenant);
  }

  /** Completes, on another thread, once the view holds {@code sequence}. */
  public CompletableFuture<@Nullable Void> await(long sequence) {
    return sequenceWaiters.await(sequence);
  }

  // ---- Replica

  @Override
  public RaftPosition appliedPosition() {
    return state.raftPosition();
  }

  @Override
  public boolean isEmpty() {
    return state.sequence() == 0;
  }

  /** The Merkle leaf hash of the first entry of the current cluster epoch, which covers the time of that entry. */
  @Override
  public Optional<String> historyId() {
    LogState currentState = state;
    if (currentState.cluster() == null) {
      return Optional.empty();
    }
    long first = 1;
    for (long last = currentState.sequence(); first < last;) {
      long middle = (first + last) >>> 1;
      if (clusterEpochOf(middle) < currentState.position().clusterEpoch()) {
        first = middle + 1;
      } else {
        last = middle;
      }
    }
    return Optional.of(historyIdStartingAt(first));
  }

  private String historyIdStartingAt(long sequence) {
    return HexFormat.of().formatHex(TreeHash.leaf(bytesAtOrAfter(sequence)));
  }

  /** The start of {@link #historyId}, as status shows it and the names of backups and archive objects contain it. */
  public Optional<String> shortHistoryId() {
    return historyId().map(LogStore::shortenHistoryId);
  }

  private static String shortenHistoryId(String id) {
    return id.substring(0, 16);
  }

  /** The last entry that this initialized log has inherited from each earlier history, by {@link #shortHistoryId}. */
  public Map<String, Long> inheritedHistories() {
    Map<String, Long> ends = new HashMap<>();
    long first = 1;
    for (long end : state.requireCluster().epochEndSequences()) {
      ends.put(shortenHistoryId(historyIdStartingAt(first)), end);
      first = end + 1;
    }
    return ends;
  }

  /** The log time of the bootstrap or restore that began the history of this initialized log. */
  public long historyStartTime() {
    List<Long> ends = state.requireCluster().epochEndSequences();
    return latestTimeOf(ends.isEmpty() ? 1 : ends.getLast() + 1);
  }

  /** Cached, because every read of a secret needs it. */
  public Origin origin() {
    Cluster cluster = state.cluster();
    List<Long> ends = cluster == null ? List.of() : cluster.epochEndSequences();
    CachedOrigin cached = cachedOrigin;
    if (cached.epochEndSequences.equals(ends)) {
      return cached.origin;
    }
    Origin origin = Origin.BOOTSTRAP;
    for (long end : ends) {
      origin = origin.after(requireEntry(end + 1).header());
    }
    cachedOrigin = new CachedOrigin(ends, origin);
    return origin;
  }

  /** The key is enough, because a store with data is never replaced by one of another history. */
  private record CachedOrigin(List<Long> epochEndSequences, Origin origin) {}

  @Override
  public boolean allMembersSendHistory() {
    Cluster cluster = state.cluster();
    return cluster != null && cluster.featureLevel() >= FeatureLevel.HISTORY_CHECKS;
  }

  @Override
  public synchronized byte[] apply(RaftPosition at, byte[] bytes, Consumer<byte[]> onDecided) throws IOException {
    Batch batch;
    try {
      batch = Batch.parseFrom(bytes);
    } catch (InvalidProtocolBufferException _) {
      batch = Batch.getDefaultInstance();
    }
    if (restore.isRestoreBatch(batch)) {
      return BatchFrame.encodeReply(applyBackupChunks(at, batch).stream().map(Outcome::encode).toList());
    }
    deduplication.beginBatch();
    List<Optional<Proposal>> proposals = batch.getProposalsList().stream().map(ProposalReader::decode).toList();
    Transaction changes = new Transaction(Prefetch.of(proposals,
        request -> requestFilter.isDefinitelyNew(request, deduplication.expiredUpTo()), this::readCommittedRow,
        rows::getAll), rows::scan);
    Applier applier = new Applier(maxFeatureLevel, state, batch.getStamp(), deduplication, changes);
    List<byte[]> outcomes = new ArrayList<>(proposals.size());
    Batch.Builder accepted = Batch.newBuilder().setStamp(batch.getStamp());
    for (int i = 0; i < proposals.size(); i++) {
      long before = applier.state().sequence();
      outcomes.add(applier.apply(proposals.get(i)).encode());
      if (applier.state().sequence() > before) {
        accepted.addProposals(batch.getProposals(i));
      }
    }
    LogState next = applier.state().withRaftPosition(at);
    changes.stage(Change.put(Family.META, RowKeys.STATE, next.encode()));
    // Readers see the rows before the view, so from now on they must not trust the old view's permissions.
    pendingState = next;
    byte[] reply = BatchFrame.encodeReply(outcomes);
    if (next.cluster() == state.cluster() && next.tenants() == state.tenants()) {
      onDecided.accept(reply);
    }
    storedBytes.update(changes, state.sequence(), next.sequence());
    write(changes);
    applyListeners.forEach(each -> each.onApplied(applier.appliedEntries()));
    if (accepted.getProposalsCount() > 0) {
      applyListeners.forEach(
          each -> each.onBatchApplied(() -> BatchContent.describe(accepted, applier.appliedEntries(), next)));
    }
    if (lastRemovalSequence(next) != lastRemovalSequence(state)) {
      lastRemovalIndex = at.index();
    }
    // Before the view is published, so that the comparison point is known once this position is visible.
    applier.comparisonRequest().ifPresent(command -> notifyComparisonPoint(next, command.scrub()));
    state = next;
    sequenceWaiters.advanceTo(next.sequence());
    return reply;
  }

  private List<Outcome> applyBackupChunks(RaftPosition at, Batch batch) throws IOException {
    List<Outcome> outcomes = restore.apply(batch,
        (restored, request) -> beginEpoch(at, batch.getStamp(), restored, request));
    // Chunks that were already accepted are recognized if this entry is replayed after a crash.
    if (state.cluster() == null) {
      rows.write(List.of(Change.put(Family.META, RowKeys.STATE, state.withRaftPosition(at).encode())));
      state = state.withRaftPosition(at);
    }
    return outcomes;
  }

  /** Loads the next chunk of a backup into a temporary store. Starts no epoch, so that {@link #replay} can follow. */
  public synchronized void load(byte[] chunk) throws IOException {
    Batch batch = Batch.newBuilder().addProposals(UnsafeByteOperations.unsafeWrap(chunk)).build();
    if (restore.apply(batch, (restored, _) -> publishLoaded(restored)).getFirst() instanceof Outcome.Refused refused) {
      throw new DamagedException("a chunk was rejected: " + refused.refusal(), null);
    }
  }

  /** The ID of the backup that this log has received only in part; empty if there is none. */
  public byte[] unfinishedRestoreId() {
    RestoreProgress progress = RestoreProgress.of(rows.get(Family.META, RowKeys.RESTORE_PROGRESS));
    return progress == null ? new byte[0] : progress.backupId();
  }

  /** Whether the latest completed restore was of this chunk's backup, and in the mode that has marked the chunk. */
  public boolean isRestoredFrom(LogChunk marked) {
    long sequence = origin().restoreSequence();
    return sequence != 0 && requireEntry(sequence).header().request().equals(RestoreProgress.requestId(marked));
  }

  private void publishLoaded(LogState loaded) throws IOException {
    requireSupportedFeatureLevel(loaded);
    rows.write(List.of(BackupRestore.completionChange(), Change.put(Family.META, RowKeys.STATE, loaded.encode())));
    resetCaches(loaded.sequence());
    storedBytes = StoredBytes.load(rows, loaded.sequence());
    pendingState = loaded;
    state = loaded;
    sequenceWaiters.advanceTo(loaded.sequence());
  }

  /**
   * Applies another log's next batch to a temporary store.
   *
   * @throws DamagedException if the result differs from that log's; the store is then useless
   */
  public synchronized void replay(AppliedBatch batch) throws IOException {
    apply(state.raftPosition(), batch.getBatch().toByteArray());
    if (state.sequence() != batch.getLast() || !Arrays.equals(state.root(), batch.getStateRoot().toByteArray())) {
      throw new DamagedException("it does not reproduce the state at entry " + batch.getLast(), null);
    }
  }

  /** Continues a restored log in a new cluster epoch. */
  private void beginEpoch(RaftPosition at, long leaderTime, LogState restored, BlindedName request) throws IOException {
    requireSupportedFeatureLevel(restored);
    rows.withWriteLock(() -> {
      applyListeners.forEach(ApplyListener::beforeStateReplaced);
      resetCaches(restored.sequence());
      deduplication.beginBatch();
      Transaction changes = new Transaction(rows::get, rows::scan);
      Applier applier = new Applier(maxFeatureLevel, restored, leaderTime, deduplication, changes);
      applier.beginEpoch(request);
      LogState next = applier.state().withRaftPosition(at);
      changes.stage(BackupRestore.completionChange());
      changes.stage(Change.put(Family.META, RowKeys.STATE, next.encode()));
      storedBytes = StoredBytes.load(rows, restored.sequence());
      storedBytes.update(changes, restored.sequence(), next.sequence());
      pendingState = next;
      write(changes);
      lastRemovalIndex = at.index();
      state = next;
    });
    applyListeners.forEach(ApplyListener::afterStateReplaced);
    sequenceWaiters.advanceTo(state.sequence());
  }

  /** Clears the caches of the old rows. */
  private void resetCaches(long sequence) {
    deduplication = new DeduplicationWindow(rows::scan);
    merkleFrontier = new MerkleFrontier();
    requestFilter = new RequestBloomFilter(sequence);
    entryTimes = new EntryTimeIndex();
  }

  private byte @Nullable [] readCommittedRow(Family family, byte[] key) {
    byte[] known = family == Family.MERKLE ? merkleFrontier.get(key) : null;
    return known == null ? rows.get(family, key) : known;
  }

  private static long lastRemovalSequence(LogState at) {
    Cluster cluster = at.cluster();
    return cluster == null ? 0 : cluster.lastRemovalSequence();
  }

  private void notifyComparisonPoint(LogState at, Optional<ScrubRange> scrub) {
    Consumer<ComparisonPoint> listener = comparisonListener;
    if (listener == null) {
      return;
    }
    listener.accept(new ComparisonPoint(at, scrub, scrub.filter(_ -> !rows.hasOpenSnapshot()).map(_ -> snapshot())));
  }

  /**
   * Takes a snapshot of the rows, which the caller must close promptly.
   *
   * @throws IllegalStateException while an earlier snapshot is open
   */
  public synchronized StoreSnapshot snapshot() {
    return rows.snapshot();
  }

  /**
   * A copy of the current log for a backup, which the caller must close promptly. Empty while an earlier snapshot is
   * open.
   */
  public synchronized Optional<LogCopy> copy() {
    return rows.hasOpenSnapshot() ? Optional.empty() : Optional.of(new LogCopy(state, snapshot()));
  }

  /**
   * Rewrites the files that hold removed payloads and wrapped keys, and merges small files of the log. Blocks only a
   * replacement of the whole state.
   */
  public void purgeRemoved() throws IOException {
    purgeRemoved(RewriteRunner.IMMEDIATE);
  }

  /** As {@link #purgeRemoved()}. On a filling disk, {@code runner} paces the rewrite; throws if it cancels it. */
  public void purgeRemoved(RewriteRunner runner) throws IOException {
    try {
      new RemovedRowPurge(rows, runner).run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while rewriting store " + directory, e);
    }
  }

  /**
   * Rewrites the files from which compaction has deleted rows since the last call. One thread at a time.
   *
   * @return false if a rewrite was canceled; the others have run, and the next call repeats it
   */
  public boolean reclaimSpace(RewriteRunner runner) throws IOException, InterruptedException {
    long packedUpTo = storage().packedUpTo();
    boolean isComplete = true;
    if (packedUpTo > reclaimedUpTo) {
      for (Family family : List.of(Family.ENTRIES, Family.PAYLOADS, Family.MERKLE)) {
        isComplete &= rewrite(runner, family, RowKeys.entry(reclaimedUpTo), RowKeys.entry(packedUpTo + 1));
      }
      isComplete &= rewrite(runner, Family.PAYLOADS, SegmentKeys.sections(reclaimedUpTo),
          SegmentKeys.sections(packedUpTo + 1));
      if (isComplete) {
        reclaimedUpTo = packedUpTo;
      }
    }
    long firstLocal = segments().findSegment(storage().trimmedUpTo(), segment -> !segment.hasArchived())
        .map(SegmentInfo::getFirst).orElse(packedUpTo);
    return rewrite(runner, Family.PAYLOADS, SegmentKeys.entries(0), SegmentKeys.entries(firstLocal)) && isComplete;
  }

  private boolean rewrite(RewriteRunner runner, Family family, byte[] from, byte[] to)
      throws IOException, InterruptedException {
    return rows.compact(runner, family, new KeyRange(from, to));
  }

  private void write(Transaction transaction) throws IOException {
    List<Change> changes = transaction.changes();
    rows.write(changes);
    for (Change change : changes) {
      merkleFrontier.onWritten(change);
      requestFilter.onWritten(change, deduplication.expiredUpTo());
    }
  }

  @Override
  public synchronized void advanceTo(RaftPosition at) {
    state = state.withRaftPosition(at);
  }

  @Override
  public void prepareCopy() throws IOException {
    flush();
  }

  /** Makes the applied state durable, so that a restart need not replay it. Entries are applied meanwhile. */
  public void flush() throws IOException {
    rows.flush();
  }

  /** Merges some of the small files that flushes leave. May wait for other compactions. */
  public void mergeSmallFiles() throws IOException {
    rows.mergeSmallFiles();
  }

  @Override
  public synchronized RaftPosition copyTo(Path copy) throws IOException {
    Transaction position = new Transaction(rows::get);
    position.stage(Change.put(Family.META, RowKeys.STATE, state.encode()));
    write(position);
    rows.copyTo(copy);
    return state.raftPosition();
  }

  @Override
  public synchronized void replaceWith(Path checkpoint) throws IOException {
    FileTrees.recoverExchange(directory);
    FileTrees.copy(checkpoint, FileTrees.replacementPath(directory), LogStore::isImmutable);
    faultHook.onStep(DiskStep.SUCCESSOR_READY);
    rows.withWriteLock(() -> {
      applyListeners.forEach(ApplyListener::beforeStateReplaced);
      rows.close();
      FileTrees.exchange(directory, () -> faultHook.onStep(DiskStep.MOVED_ASIDE));
      faultHook.onStep(DiskStep.EXCHANGED);
      deduplication = new DeduplicationWindow(rows::scan);
      openDatabase();
    });
    applyListeners.forEach(ApplyListener::afterStateReplaced);
  }

  @Override
  public synchronized void close() {
    rows.close();
  }

  private static boolean isImmutable(Path file) {
    return file.toString().endsWith(".sst");
  }

  /** Runs {@code work} with apply paused, so that a listener that has caught up misses no entry. */
  public synchronized <T> T withApplyPaused(Supplier<T> work) {
    return work.get();
  }

  /**
   * The newest sequence whose entry's log time is at most {@code instant}; 0 when there is none. Among packed
   * entries the result may be too early, but only packed entries lie in between.
   *
   * @param instant nanoseconds since 1970
   * @param maxSequence a sequence that exists, or 0: later entries do not count
   */
  public long sequenceAt(long instant, long maxSequence) {
    return entryTimes.find(instant, maxSequence, this::latestTimeOf);
  }

  /**
   * The database's size and write pressure.
   *
   * @param bytes size of its files
   * @param unflushedBytes about what a flush would add to them
   * @param writesThrottled whether writes are throttled because compaction is not keeping up
   */
  public record DatabaseLoad(long bytes, long unflushedBytes, boolean writesThrottled) {}

  /** The database's current load; empty while no database is open. */
  public Optional<DatabaseLoad> databaseLoad() {
    try {
      return Optional.of(rows.read(
          database -> new DatabaseLoad(database.bytes(), database.unflushedBytes(), database.isThrottlingWrites())));
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  /**
   * An upper bound on the Raft index of the newest entry that permanently removed data: the index where it was applied,
   * or the store's position when it was opened or replaced. Read it after the view that it should cover.
   */
  public long lastRemovalIndex() {
    return lastRemovalIndex;
  }
}
