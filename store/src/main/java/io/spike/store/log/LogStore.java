package io.spike.store.log;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.cluster.NewerLogException;
import io.spike.store.codec.EntryCodec;
import io.spike.store.codec.ProposalReader;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.ScrubRange;
import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal;
import io.spike.store.proto.Batch;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.DiskStep;
import io.spike.store.rocks.DiskWatch;
import io.spike.store.rocks.Family;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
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
  public interface Follower {
    /** Receives the next entries, in order. */
    default void applied(List<? extends StoredEntry> entries) {}

    /**
     * The whole state is about to be replaced, which invalidates everything derived from it. No rows are read
     * meanwhile.
     */
    default void replacing() {}

    /** The new state is in place. */
    default void replaced() {}
  }

  private final Path directory;
  private final int newest;
  private final DiskWatch watch;
  private final Waiters waiters = new Waiters();
  private final BackupRestore restore = new BackupRestore(rows, this::state);
  private Window window = new Window(rows::scan);
  private TreeEdge edge = new TreeEdge();
  private NewRequests requests = new NewRequests(Long.MAX_VALUE);
  private final List<Follower> followers = new ArrayList<>();
  private volatile @Nullable Consumer<ComparisonPoint> comparisonListener;
  /** Valid for the currently open database. */
  private volatile EntryTimes times = new EntryTimes();
  private volatile LogState state = LogState.EMPTY;
  /** The newest view whose rows may already be readable; it becomes {@link #state} once all of them are. */
  private volatile LogState pending = LogState.EMPTY;
  private volatile long removedBy = -1;
  private volatile Consumer<DamagedException> damage = _ -> {};

  private LogStore(Path directory, int newest, DiskWatch watch) {
    super(new Rows(directory));
    this.directory = directory;
    this.newest = newest;
    this.watch = watch;
  }

  /**
   * Opens or creates the store in {@code directory}. Exception messages are one sentence that names the directory.
   *
   * @throws DamagedException if its files are corrupt
   * @throws IOException for any other failure
   */
  public static LogStore open(Path directory) throws IOException {
    return open(directory, FeatureLevel.NEWEST, DiskWatch.NONE);
  }

  public static LogStore open(Path directory, DiskWatch watch) throws IOException {
    return open(directory, FeatureLevel.NEWEST, watch);
  }

  /** As {@link #open(Path)}, acting as a version that supports feature levels up to {@code newest}. */
  static LogStore open(Path directory, int newest) throws IOException {
    return open(directory, newest, DiskWatch.NONE);
  }

  private static LogStore open(Path directory, int newest, DiskWatch watch) throws IOException {
    FileTrees.recoverExchange(directory);
    LogStore store = new LogStore(directory, newest, watch);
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
    damage = listener;
  }

  private void openDatabase() throws IOException {
    times = new EntryTimes();
    Database database = Database.open(directory, found -> damage.accept(found), watch);
    rows.open(database);
    try {
      byte[] row = rows.get(Family.META, Keys.STATE);
      // A partly restored store still counts as empty.
      boolean restoring = restore.isInProgress();
      LogState read = row == null ? LogState.EMPTY : LogState.decode(row);
      state = row == null || restoring ? read : StateLoader.withHeads(rows, read);
      requireKnownLevel(state);
      pending = state;
      edge = new TreeEdge();
      requests = new NewRequests(state.sequence());
      removedBy = state.raft().index();
      TreeFill.complete(database, state.sequence());
    } catch (NewerLogException e) {
      throw new IOException("store " + directory + " was written by a newer version: " + e.getMessage(), e);
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new DamagedException("store " + directory + " is damaged: " + e.getMessage(), e);
    }
    waiters.reached(state.sequence());
  }

  private void requireKnownLevel(LogState read) {
    Cluster cluster = read.cluster();
    if (cluster != null && cluster.featureLevel() > newest) {
      throw new NewerLogException(
          "it is at feature level " + cluster.featureLevel() + ", but this version supports only up to "
              + newest);
    }
  }

  /** Adds a listener, which is notified after the earlier ones. Call before this process applies its first entry. */
  public void addFollower(Follower next) {
    followers.add(next);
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

  /**
   * Whether everything readable so far was written under the permissions of {@code view}. If so, a read that was
   * authorized against that view beforehand did not mix old permissions with new data.
   */
  public boolean hasPermissionsOf(LogState view) {
    return pending.permissions() == view.permissions();
  }

  /** The same check for one tenant's permissions only. */
  public boolean hasPermissionsOf(LogState view, int tenant) {
    return pending.authorization(tenant) == view.authorization(tenant);
  }

  /** Completes, on another thread, once the view holds {@code sequence}. */
  public CompletableFuture<@Nullable Void> await(long sequence) {
    return waiters.await(sequence);
  }

  // ---- Replica

  @Override
  public RaftPosition applied() {
    return state.raft();
  }

  @Override
  public boolean isBlank() {
    return state.sequence() == 0;
  }

  /** The Merkle leaf hash of the first entry of the current cluster epoch, which covers the time of that entry. */
  @Override
  public Optional<String> origin() {
    LogState now = state;
    if (now.cluster() == null) {
      return Optional.empty();
    }
    long first = 1;
    for (long last = now.sequence(); first < last;) {
      long middle = (first + last) >>> 1;
      if (EntryCodec.header(requireStored(middle)).clusterEpoch() < now.position().clusterEpoch()) {
        first = middle + 1;
      } else {
        last = middle;
      }
    }
    return Optional.of(HexFormat.of().formatHex(TreeHash.leaf(requireStored(first))));
  }

  @Override
  public boolean allMembersSendHistory() {
    Cluster cluster = state.cluster();
    return cluster != null && cluster.featureLevel() >= FeatureLevel.HISTORY_CHECKS;
  }

  @Override
  public synchronized byte[] apply(RaftPosition at, byte[] bytes, Consumer<byte[]> decided) throws IOException {
    Batch batch;
    try {
      batch = Batch.parseFrom(bytes);
    } catch (InvalidProtocolBufferException _) {
      batch = Batch.getDefaultInstance();
    }
    if (restore.handles(batch)) {
      return BatchFrame.reply(applyChunks(at, batch).stream().map(Outcome::encode).toList());
    }
    window.begin();
    List<Optional<Proposal>> proposals = batch.getProposalsList().stream().map(ProposalReader::decode).toList();
    Transaction changes = new Transaction(Prefetch.of(proposals,
        request -> requests.isNew(request, window.removed()), this::beforeBatch, rows::getAll), rows::scan);
    Applier applier = new Applier(newest, state, batch.getStamp(), window, changes);
    List<byte[]> outcomes = proposals.stream().map(proposal -> applier.apply(proposal).encode()).toList();
    LogState next = applier.state().at(at);
    changes.stage(Change.put(Family.META, Keys.STATE, next.encode()));
    // Readers see the rows before the view, so from now on they must not trust the old view's permissions.
    pending = next;
    byte[] reply = BatchFrame.reply(outcomes);
    if (next.cluster() == state.cluster() && next.tenants() == state.tenants()) {
      decided.accept(reply);
    }
    write(changes);
    followers.forEach(each -> each.applied(applier.applied()));
    if (removed(next) != removed(state)) {
      removedBy = at.index();
    }
    // Before the view is published, so that the comparison point is known once this position is visible.
    applier.comparison().ifPresent(mutation -> notifyComparisonPoint(next, mutation.scrub()));
    state = next;
    waiters.reached(next.sequence());
    return reply;
  }

  private List<Outcome> applyChunks(RaftPosition at, Batch batch) throws IOException {
    List<Outcome> outcomes = restore.apply(batch,
        (restored, request) -> beginEpoch(at, batch.getStamp(), restored, request));
    // Chunks that were already accepted are recognized if this entry is replayed after a crash.
    if (state.cluster() == null) {
      rows.write(List.of(Change.put(Family.META, Keys.STATE, state.at(at).encode())));
      state = state.at(at);
    }
    return outcomes;
  }

  /** Continues a restored log in a new cluster epoch. */
  private void beginEpoch(RaftPosition at, long stamp, LogState restored, Blinded request) throws IOException {
    requireKnownLevel(restored);
    rows.withWriteLock(() -> {
      followers.forEach(Follower::replacing);
      resetCaches(restored.sequence());
      window.begin();
      Transaction changes = new Transaction(rows::get);
      Applier applier = new Applier(newest, restored, stamp, window, changes);
      applier.beginEpoch(request);
      LogState next = applier.state().at(at);
      changes.stage(BackupRestore.finished());
      changes.stage(Change.put(Family.META, Keys.STATE, next.encode()));
      pending = next;
      write(changes);
      removedBy = at.index();
      state = next;
    });
    followers.forEach(Follower::replaced);
    waiters.reached(state.sequence());
  }

  /** Clears the caches of the old rows. */
  private void resetCaches(long sequence) {
    window = new Window(rows::scan);
    edge = new TreeEdge();
    requests = new NewRequests(sequence);
    times = new EntryTimes();
  }

  private byte @Nullable [] beforeBatch(Family family, byte[] key) {
    byte[] known = family == Family.MERKLE ? edge.get(key) : null;
    return known == null ? rows.get(family, key) : known;
  }

  private static long removed(LogState at) {
    Cluster cluster = at.cluster();
    return cluster == null ? 0 : cluster.removed();
  }

  private void notifyComparisonPoint(LogState at, Optional<ScrubRange> scrub) {
    Consumer<ComparisonPoint> listener = comparisonListener;
    if (listener == null) {
      return;
    }
    listener.accept(new ComparisonPoint(at, scrub, scrub.filter(_ -> !rows.isFrozen()).map(_ -> freeze())));
  }

  /**
   * Takes a snapshot of the rows, which the caller must close promptly.
   *
   * @throws IllegalStateException while an earlier snapshot is open
   */
  public synchronized FrozenRows freeze() {
    return rows.freeze();
  }

  /**
   * A copy of the current log for a backup, which the caller must close promptly. Empty while an earlier snapshot is
   * open.
   */
  public synchronized Optional<LogCopy> copy() {
    return rows.isFrozen() ? Optional.empty() : Optional.of(new LogCopy(state, freeze()));
  }

  /**
   * Rewrites the files that hold payloads and wrapped keys, to purge removed ones. Takes seconds per gigabyte and
   * blocks only a replacement of the whole state.
   */
  public void purgeRemoved() throws IOException {
    rows.dropRemoved();
  }

  private void write(Transaction transaction) throws IOException {
    List<Change> changes = transaction.changes();
    rows.write(changes);
    for (Change change : changes) {
      edge.written(change);
      requests.written(change, window.removed());
    }
  }

  @Override
  public synchronized void passed(RaftPosition at) {
    state = state.at(at);
  }

  @Override
  public void prepareCopy() throws IOException {
    rows.flush();
  }

  @Override
  public synchronized RaftPosition copyTo(Path copy) throws IOException {
    Transaction position = new Transaction(rows::get);
    position.stage(Change.put(Family.META, Keys.STATE, state.encode()));
    write(position);
    rows.copyTo(copy);
    return state.raft();
  }

  @Override
  public synchronized void replaceWith(Path checkpoint) throws IOException {
    FileTrees.recoverExchange(directory);
    FileTrees.copy(checkpoint, FileTrees.successor(directory), LogStore::isImmutable);
    watch.at(DiskStep.SUCCESSOR_READY);
    rows.withWriteLock(() -> {
      followers.forEach(Follower::replacing);
      rows.close();
      FileTrees.exchange(directory, () -> watch.at(DiskStep.MOVED_ASIDE));
      watch.at(DiskStep.EXCHANGED);
      window = new Window(rows::scan);
      openDatabase();
    });
    followers.forEach(Follower::replaced);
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
   * The newest sequence whose entry's log time is at most {@code instant}; 0 when there is none.
   *
   * @param instant nanoseconds since 1970
   * @param newest a sequence that exists, or 0: later entries do not count
   */
  public long sequenceAt(long instant, long newest) {
    return times.find(instant, newest, this::logTime);
  }

  private long logTime(long sequence) {
    return EntryCodec.logTime(requireStored(sequence));
  }

  private byte[] requireStored(long sequence) {
    return stored(sequence)
        .orElseThrow(() -> new IllegalStateException("entry " + sequence + " is missing from the log"));
  }

  /**
   * The database's size and write pressure.
   *
   * @param bytes size of its files
   * @param slowed whether writes are throttled because compaction is not keeping up
   */
  public record Load(long bytes, boolean slowed) {}

  /** The database's current load; empty while no database is open. */
  public Optional<Load> load() {
    try {
      return Optional.of(rows.read(database -> new Load(database.bytes(), database.slowsWrites())));
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  /**
   * An upper bound on the Raft index of the newest entry that permanently removed data: the index where it was applied,
   * or the store's position when it was opened or replaced. Read it after the view that it should cover.
   */
  public long removedBy() {
    return removedBy;
  }
}
