package io.spike.store.index;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.audit.AuditEvent;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.history.AuditKeys;
import io.spike.store.history.AuditLog;
import io.spike.store.history.LoggedEntry;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.RewriteRunner;
import io.spike.store.log.StoredEntry;
import io.spike.store.projection.Projection;
import io.spike.store.projection.UnsealedState;
import io.spike.store.rocks.IndexDatabase;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.LogCompacted;
import io.spike.store.tenant.TenantEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit index: all changes, denials and access records in the log that are not packed into segments,
 * indexed by time, position, caller, path, folder
 * and request in a separate RocksDB. Names are blinded and records are encrypted with their tenant's keys.
 *
 * <p>It lags slightly behind the log and is incomplete while it is being built, so check its progress before answering
 * a query. {@link #newReader()} may be called from any thread; everything else only from the thread that feeds it.
 *
 * <p>It has a database of its own: in memory it would need gigabytes of heap, and in the log's database its rows would
 * be part of the compared state and of the storage format.
 */
public final class AuditIndex implements Projection, AutoCloseable {

  /** Its name among the log's {@linkplain io.spike.store.projection.Projections projections}. */
  public static final String NAME = "audit";

  private static final Logger LOG = LoggerFactory.getLogger(AuditIndex.class);
  private static final int SYSTEM = 0;
  /** Maximum rows per write; one entry may hold thousands of records. */
  private static final int MAX_ROWS = 50_000;
  /** Increment when the row format changes; an index of another format is rebuilt. */
  private static final int FORMAT = 10;
  /** Enough entries to write without waiting for more. */
  private static final int BATCH_SIZE = 500;
  /** How long to wait for more entries, in milliseconds. */
  private static final long LINGER_MILLIS = 200;
  private static final byte[] POSITION_KEY = {'z'};
  /** Holds the u64 sequence up to which packed records have left the index. */
  private static final byte[] PACKED_KEY = {'z', 'p'};
  /** Identifies the log once the entry at the index's position is packed. */
  private static final byte[] HISTORY_KEY = {'z', 'h'};

  private final IndexDatabase rows;
  private final AuditLog auditLog;
  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;
  private final PolicyOwners owners;
  private final UnindexedTenants skippedTenants;
  private final IndexPurger purger;
  private final IdentityDirectory identities = new IdentityDirectory();
  private volatile long position;
  private volatile int rebuildCount;
  /** Log time of the entry at that position, to detect a log that was replaced while the index was closed. */
  private long positionLogTime;
  private boolean logVerified;
  private volatile long packedUpTo;
  /** Number of threads waiting for entries; guarded by this. */
  private int waitingReaders;

  /** Finds out whose policy allowed a request: records name the policy but not its tenant. */
  @FunctionalInterface
  public interface PolicyOwners {

    /** For stores in which no policy of the system tenant covers another tenant. */
    PolicyOwners RECORDS_TENANT = () -> IndexedRecord::tenant;

    /** Gives the tenant number for records of entries that are in the log already; for one thread. */
    ToIntFunction<IndexedRecord> resolver();
  }

  private AuditIndex(IndexDatabase rows, AuditLog log, Supplier<UnsealedState> unsealed, PolicyOwners owners) {
    this.owners = owners;
    this.purger = new IndexPurger(rows);
    this.rows = rows;
    this.auditLog = log;
    this.log = log.log();
    this.unsealed = unsealed;
    byte[] stored = rows.get(POSITION_KEY);
    if (stored != null && ByteBuffer.wrap(stored).getInt() == FORMAT) {
      this.position = ByteBuffer.wrap(stored, 4, 8).getLong();
      this.positionLogTime = ByteBuffer.wrap(stored, 12, 8).getLong();
    } else if (stored != null) {
      rows.clear();
    }
    this.skippedTenants = new UnindexedTenants(rows);
  }

  /**
   * Opens or creates the index in {@code directory}.
   *
   * @param unsealed supplies the keys; throws {@link io.spike.store.crypto.SealedException} while sealed
   */
  public static AuditIndex open(Path directory, AuditLog log, Supplier<UnsealedState> unsealed, PolicyOwners owners)
      throws IOException {
    IndexDatabase rows = IndexDatabase.open(directory);
    try {
      return new AuditIndex(rows, log, unsealed, owners);
    } catch (UncheckedIOException e) {
      if (!rows.isDamaged()) {
        rows.close();
        throw new IOException(e.getMessage(), e);
      }
      LOG.warn("{}; rebuilding the audit index", e.getMessage());
      rows.clear();
      return new AuditIndex(rows, log, unsealed, owners);
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public void rebuild(LogState now) {
    // Before anything is removed, so that new queries wait and running ones detect that their result is partial.
    synchronized (this) {
      position = 0;
      rebuildCount++;
    }
    rows.clear();
    skippedTenants.clear();
    identities.clear();
    positionLogTime = 0;
  }

  @Override
  public void apply(List<? extends StoredEntry> entries) {
    UnsealedState unsealedState = unsealed.get();
    if (rows.isDamaged()) {
      LOG.warn("the audit index is corrupt; rebuilding it");
      rebuild(log.state());
      return;
    }
    if (!logVerified && position > 0
        && log.entry(position).map(entry -> entry.header().logTime() != positionLogTime)
            .orElseGet(
                () -> position > log.storage().packedUpTo() || !Arrays.equals(rows.get(HISTORY_KEY), historyId()))) {
      LOG.info("the audit index belongs to a different log; rebuilding it");
      rebuild(log.state());
      return;
    }
    if (!logVerified || position == 0) {
      rows.write(List.of(new IndexDatabase.Row(HISTORY_KEY, historyId())));
    }
    logVerified = true;
    AuditRecordExtractor records = new AuditRecordExtractor(auditLog, unsealedState, owners);
    IndexNameBlinder names = new IndexNameBlinder(keys(unsealedState, SYSTEM).orElseThrow());
    dropPacked(unsealedState, names);
    for (int tenant : skippedTenants.tenants()) {
      if (keys(unsealedState, tenant).isPresent()) {
        catchUp(tenant, records, unsealedState, names);
      }
    }
    IndexBatch batch = new IndexBatch(rows, names, unsealedState.tenants());
    for (StoredEntry each : entries) {
      LoggedEntry logged = auditLog.load(each.entry());
      for (int tenant : logged.tenants()) {
        if (skippedTenants.firstSkipped(tenant).isEmpty()) {
          add(logged, tenant, records, batch);
        }
      }
      applyRemovals(each, unsealedState, names);
      if (batch.size() > MAX_ROWS) {
        write(batch, each.header());
        batch = new IndexBatch(rows, names, unsealedState.tenants());
      }
    }
    write(batch, entries.getLast().header());
    if (entries.size() < BATCH_SIZE) {
      linger();
    }
  }

  private byte[] historyId() {
    return log.historyId().orElse("").getBytes(US_ASCII);
  }

  /** Waits for more entries to accumulate, unless a reader is waiting: batching is much cheaper. */
  private synchronized void linger() {
    if (waitingReaders == 0) {
      try {
        wait(LINGER_MILLIS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The tenant is sealed or erased. Its later entries are deferred too, so that one catch-up scan finds them all. */
  private void deferTenant(int tenant, long sequence, IndexBatch batch) {
    if (skippedTenants.firstSkipped(tenant).isEmpty()) {
      batch.add(skippedTenants.markUnindexed(tenant, sequence));
    }
  }

  /** Indexes the entries that were skipped while the tenant's keys were unavailable. */
  private void catchUp(int tenant, AuditRecordExtractor records, UnsealedState unsealedState, IndexNameBlinder names) {
    for (long from = skippedTenants.firstSkipped(tenant).orElseThrow(); from <= position;) {
      IndexBatch batch = new IndexBatch(rows, names, unsealedState.tenants());
      List<StoredEntry> entries = log.readEntries(from, position, BATCH_SIZE);
      from = 1 + (entries.size() < BATCH_SIZE ? position : entries.getLast().header().sequence());
      for (StoredEntry entry : entries) {
        if (entry.header().tenant() == tenant || entry.header().kind() == EntryKind.ACCESS_BATCH) {
          LoggedEntry logged = auditLog.load(entry.entry());
          if (logged.tenants().contains(tenant)) {
            add(logged, tenant, records, batch);
            applyRemovals(entry, unsealedState, names);
          }
        }
      }
      if (keys(unsealedState, tenant).isEmpty()) {
        // Sealed again meanwhile.
        return;
      }
      batch.write(skippedTenants.markUnindexed(tenant, from));
    }
    identities.forget(tenant);
    rows.write(List.of(skippedTenants.markIndexed(tenant)));
  }

  private void add(LoggedEntry entry, int tenant, AuditRecordExtractor records, IndexBatch batch) {
    TenantKeys keys;
    List<IndexedRecord> entryRecords;
    try {
      keys = AuditKeys.of(auditLog, tenant);
      entryRecords = records.extract(entry, tenant).stream().filter(each -> !each.isPacked(log, packedUpTo)).toList();
    } catch (SealedException e) {
      if (keys(unsealed.get(), tenant).isPresent()) {
        throw e;
      }
      deferTenant(tenant, entry.header().sequence(), batch);
      return;
    }
    if (!entryRecords.isEmpty()) {
      batch.add(entryRecords, keys, record -> blindedRequestId(record, entry.header(), keys));
    }
  }

  /** @param header null if the entry was packed */
  private static BlindedName blindedRequestId(IndexedRecord record, @Nullable Header header, TenantKeys keys) {
    String request = record.access().request();
    if (!request.isEmpty()) {
      return keys.blindRequestId(request);
    }
    return header == null || header.kind() == EntryKind.ACCESS_BATCH ? BlindedName.NONE : header.request();
  }

  /** Follows the log's state and not its entries, because the entries of compaction are packed too. */
  private void dropPacked(UnsealedState unsealedState, IndexNameBlinder names) {
    long target = log.storage().packedUpTo();
    byte[] stored = rows.get(PACKED_KEY);
    packedUpTo = stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
    if (packedUpTo < target && position < target) {
      // Some records go to the summary without passing through the index.
      identities.clear();
    }
    while (packedUpTo < target) {
      long last = packedUpTo >= position ? target : Math.min(target, packedUpTo + BATCH_SIZE);
      Set<Integer> withoutKeys = new HashSet<>();
      List<IndexedRecord> packed = new IndexScanner(rows, unsealedState, Set.of())
          .recordsOfEntries(packedUpTo + 1, last, withoutKeys::add).stream()
          .filter(record -> record.isPacked(log, target)).toList();
      for (int tenant : withoutKeys) {
        // Its rows cannot be told apart, so all go, and the rest are indexed again once it has keys.
        rows.write(List.of(skippedTenants.markUnindexed(tenant, 1)));
        purger.eraseTenant(tenant);
      }
      IndexBatch deletions = new IndexBatch(rows, names, unsealedState.tenants());
      deletions.remove(packed, /* summarized= */ true, record -> blindedRequestId(record,
          record.node().isEmpty() ? log.entry(record.position().sequence()).map(Entry::header).orElse(null) : null,
          AuditKeys.of(auditLog, record.tenant())));
      deletions.write(new IndexDatabase.Row(PACKED_KEY, ByteBuffer.allocate(8).putLong(last).array()));
      packedUpTo = last;
    }
  }

  private void applyRemovals(StoredEntry entry, UnsealedState unsealedState, IndexNameBlinder names) {
    if (entry.entry().event() instanceof AuditEvent.RecordsRemoved removed) {
      removed.entries().stream().filter(sequence -> sequence > packedUpTo)
          .forEach(sequence -> remove(sequence, unsealedState, names));
    } else if (entry.entry().event() instanceof TenantEvent.TenantErased erased) {
      purger.eraseTenant(erased.tenant());
      identities.forget(erased.tenant());
    } else if (entry.entry().event() instanceof LogCompacted step && step.step() == CompactionStep.PURGE) {
      rows.write(List.of(purger.deletionMarker()));
    }
  }

  /** Removes expired records as the log does, writing immediately because a day's worth may be large. */
  private void remove(long sequence, UnsealedState unsealedState, IndexNameBlinder names) {
    Header header = log.requireEntry(sequence).header();
    Optional<TenantKeys> keys = keys(unsealedState, header.tenant());
    List<IndexedRecord> entryRecords = new IndexScanner(rows, unsealedState, Set.of())
        .recordsOfEntries(sequence, sequence, _ -> {});
    if (keys.isPresent() && !entryRecords.isEmpty()) {
      IndexBatch deletions = new IndexBatch(rows, names, unsealedState.tenants());
      deletions.remove(entryRecords, /* summarized= */ false, record -> blindedRequestId(record, header, keys.get()));
      deletions.write(purger.deletionMarker());
      // An older record, under another name, can now be an identity's newest.
      identities.forget(header.tenant());
    }
  }

  /**
   * Compacts the files if records were removed since the last call; slow. Call from a single thread other than the one
   * that feeds the index.
   */
  public void purgeRemoved() {
    purger.compact();
  }

  /** Rewrites the files, to free the space of records that were packed; slow. False if it was canceled. */
  public boolean reclaimSpace(RewriteRunner runner) throws IOException, InterruptedException {
    return runner.run(rows::compact);
  }

  private static Optional<TenantKeys> keys(UnsealedState unsealedState, int tenant) {
    return unsealedState.keys().of(tenant);
  }

  private void write(IndexBatch batch, Header last) {
    batch.write(
        new IndexDatabase.Row(POSITION_KEY, ByteBuffer.allocate(4 + 8 + 8).putInt(FORMAT).putLong(last.sequence())
            .putLong(last.logTime()).array()));
    batch.addTo(identities);
    positionLogTime = last.logTime();
    synchronized (this) {
      position = last.sequence();
      notifyAll();
    }
  }

  /** Waits until the entry at {@code sequence} is indexed; false if the deadline passes first. */
  public synchronized boolean await(long sequence, Instant deadline) throws InterruptedException {
    waitingReaders++;
    notifyAll();
    try {
      while (position < sequence) {
        long left = Duration.between(Instant.now(), deadline).toMillis();
        if (left <= 0) {
          return false;
        }
        wait(left);
      }
      return true;
    } finally {
      waitingReaders--;
    }
  }

  /** Whether part of the index is unreadable; it is then rebuilt when the next entry arrives. */
  public boolean isDamaged() {
    return rows.isDamaged();
  }

  /** The sequence up to which packed records have left the index. */
  public long packedUpTo() {
    return packedUpTo;
  }

  /** Number of rebuilds. A result may be incomplete if this changed while it was read. */
  public int rebuildCount() {
    return rebuildCount;
  }

  /**
   * A reader for one query, using the current keys. Throws {@link io.spike.store.crypto.SealedException} while sealed.
   */
  public IndexReader newReader() {
    return new IndexReader(rows, auditLog, unsealed.get(), owners, skippedTenants.tenants(), identities);
  }

  /** Approximate bytes on disk. */
  public long bytes() {
    return rows.bytes();
  }

  /** Call after {@link io.spike.store.projection.Projections} has stopped feeding it. */
  @Override
  public void close() {
    rows.close();
  }
}
