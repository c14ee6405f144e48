package io.spike.store.index;

import io.spike.store.audit.AuditEvent;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Header;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.projection.Projection;
import io.spike.store.projection.Unsealed;
import io.spike.store.rocks.SortedRows;
import io.spike.store.tenant.TenantEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit index: all changes, denials and access records in the log, indexed by time, position, caller, path, folder
 * and request in a separate RocksDB. Names are blinded and records are encrypted with their tenant's keys.
 *
 * <p>It lags slightly behind the log and is incomplete while it is being built, so check its progress before answering
 * a query. {@link #read()} may be called from any thread; everything else only from the thread that feeds it.
 */
public final class AuditIndex implements Projection, AutoCloseable {

  /** Its name among the log's {@linkplain io.spike.store.projection.Projections projections}. */
  public static final String NAME = "audit";

  private static final Logger LOG = LoggerFactory.getLogger(AuditIndex.class);
  private static final int SYSTEM = 0;
  /** Maximum rows per write; a frame may hold thousands of records. */
  private static final int MAX_ROWS = 50_000;
  /** Increment when the row format changes; an index of another format is rebuilt. */
  private static final int FORMAT = 6;
  /** Enough entries to write without waiting for more. */
  private static final int BATCH_SIZE = 500;
  /** How long to wait for more entries, in milliseconds. */
  private static final long LINGER_MILLIS = 200;
  private static final byte[] POSITION = {'z'};

  private final SortedRows rows;
  private final LogStore log;
  private final Supplier<Unsealed> unsealed;
  private final PolicyOwners owners;
  private final MissedTenants missed;
  private final Removals removals;
  private volatile long position;
  private volatile int builds;
  /** Log time of the entry at that position, to detect a log that was replaced while the index was closed. */
  private long time;
  private boolean checked;
  /** Number of threads waiting for entries; guarded by this. */
  private int awaited;

  /** Finds out whose policy allowed a request: records name the policy but not its tenant. */
  @FunctionalInterface
  public interface PolicyOwners {

    /** For stores in which no policy of the system tenant covers another tenant. */
    PolicyOwners RECORDS_TENANT = () -> IndexedRecord::tenant;

    /** Gives the tenant number for records of entries that are in the log already; for one thread. */
    ToIntFunction<IndexedRecord> resolver();
  }

  private AuditIndex(SortedRows rows, LogStore log, Supplier<Unsealed> unsealed, PolicyOwners owners) {
    this.owners = owners;
    this.removals = new Removals(rows);
    this.rows = rows;
    this.log = log;
    this.unsealed = unsealed;
    byte[] stored = rows.get(POSITION);
    if (stored != null && ByteBuffer.wrap(stored).getInt() == FORMAT) {
      this.position = ByteBuffer.wrap(stored, 4, 8).getLong();
      this.time = ByteBuffer.wrap(stored, 12, 8).getLong();
    } else if (stored != null) {
      rows.clear();
    }
    this.missed = new MissedTenants(rows);
  }

  /**
   * Opens or creates the index in {@code directory}.
   *
   * @param unsealed supplies the keys; throws {@link io.spike.store.crypto.SealedException} while sealed
   */
  public static AuditIndex open(Path directory, LogStore log, Supplier<Unsealed> unsealed, PolicyOwners owners)
      throws IOException {
    SortedRows rows = SortedRows.open(directory);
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
      builds++;
    }
    rows.clear();
    missed.clear();
    time = 0;
  }

  @Override
  public void apply(List<? extends StoredEntry> entries) {
    Unsealed open = unsealed.get();
    if (rows.isDamaged()) {
      LOG.warn("the audit index is corrupt; rebuilding it");
      rebuild(log.state());
      return;
    }
    if (!checked && position > 0 && log.entry(position).filter(entry -> entry.header().logTime() == time).isEmpty()) {
      LOG.info("the audit index belongs to a different log; rebuilding it");
      rebuild(log.state());
      return;
    }
    checked = true;
    EntryRecords records = new EntryRecords(open, owners.resolver());
    Names names = new Names(keys(open, SYSTEM).orElseThrow());
    for (int tenant : missed.tenants()) {
      if (keys(open, tenant).isPresent()) {
        catchUp(tenant, records, open, names);
      }
    }
    IndexBatch batch = new IndexBatch(rows, names, open.tenants());
    for (StoredEntry each : entries) {
      int tenant = each.header().tenant();
      if (missed.first(tenant).isPresent() || keys(open, tenant).isEmpty()) {
        skip(tenant, each.header().sequence(), batch);
      } else {
        add(each, records, open, batch);
      }
      applyRemovals(each, open, names);
      if (batch.size() > MAX_ROWS) {
        write(batch, each.header());
        batch = new IndexBatch(rows, names, open.tenants());
      }
    }
    write(batch, entries.getLast().header());
    if (entries.size() < BATCH_SIZE) {
      linger();
    }
  }

  /** Waits for more entries to accumulate, unless a reader is waiting: batching is much cheaper. */
  private synchronized void linger() {
    if (awaited == 0) {
      try {
        wait(LINGER_MILLIS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The tenant is sealed or erased. Its later entries are deferred too, so that one catch-up scan finds them all. */
  private void skip(int tenant, long sequence, IndexBatch batch) {
    if (missed.first(tenant).isEmpty()) {
      batch.add(missed.missing(tenant, sequence));
    }
  }

  /** Indexes the entries that were skipped while the tenant's keys were unavailable. */
  private void catchUp(int tenant, EntryRecords records, Unsealed open, Names names) {
    for (long from = missed.first(tenant).orElseThrow(); from <= position; from += BATCH_SIZE) {
      IndexBatch batch = new IndexBatch(rows, names, open.tenants());
      for (StoredEntry entry : log.withPayloads(from, Math.min(position, from + BATCH_SIZE - 1))) {
        if (entry.header().tenant() == tenant) {
          add(entry, records, open, batch);
          applyRemovals(entry, open, names);
        }
      }
      if (keys(open, tenant).isEmpty()) {
        // Sealed again meanwhile.
        return;
      }
      batch.write(missed.missing(tenant, Math.min(position + 1, from + BATCH_SIZE)));
    }
    rows.write(List.of(missed.complete(tenant)));
  }

  private void add(StoredEntry entry, EntryRecords records, Unsealed open, IndexBatch batch) {
    Header header = entry.header();
    Optional<TenantKeys> keys = keys(open, header.tenant());
    if (keys.isEmpty()) {
      skip(header.tenant(), header.sequence(), batch);
      return;
    }
    List<IndexedRecord> entryRecords = new ArrayList<>();
    try {
      entryRecords.addAll(records.of(entry));
    } catch (DecryptionException e) {
      if (keys(open, header.tenant()).isEmpty()) {
        skip(header.tenant(), header.sequence(), batch);
        return;
      }
      LOG.warn("cannot add entry {} to the audit index: {}", header.sequence(), e.getMessage());
      entryRecords.add(EntryRecords.unreadable(header));
    }
    if (entry.entry().event() instanceof AuditEvent.AccessRecorded event) {
      MissingRecords.before(event, header, log::entry).ifPresent(gap -> entryRecords.add(gap.record(header, event)));
    }
    if (!entryRecords.isEmpty()) {
      batch.add(entryRecords, keys.get(), record -> request(record, header, keys.get()));
    }
  }

  private static Blinded request(IndexedRecord record, Header header, TenantKeys keys) {
    String request = record.access().request();
    return request.isEmpty() ? header.request() : keys.request(request);
  }

  private void applyRemovals(StoredEntry entry, Unsealed open, Names names) {
    if (entry.entry().event() instanceof AuditEvent.RecordsRemoved removed) {
      removed.entries().forEach(sequence -> remove(sequence, open, names));
    } else if (entry.entry().event() instanceof TenantEvent.TenantErased erased) {
      removals.erase(erased.tenant(), sequence -> log.requireEntry(sequence).header().tenant());
    }
  }

  /** Removes expired records as the log does, writing immediately because a day's worth may be large. */
  private void remove(long sequence, Unsealed open, Names names) {
    Header header = log.requireEntry(sequence).header();
    Optional<TenantKeys> keys = keys(open, header.tenant());
    List<IndexedRecord> entryRecords = new IndexReader(rows, open, Set.of(), Set.of()).ofEntry(sequence);
    if (keys.isPresent() && !entryRecords.isEmpty()) {
      IndexBatch deletions = new IndexBatch(rows, names, open.tenants());
      deletions.remove(entryRecords, record -> request(record, header, keys.get()));
      deletions.write(removals.mark());
    }
  }

  /**
   * Compacts the files if records were removed since the last call; slow. Call from a single thread other than the one
   * that feeds the index.
   */
  public void dropRemoved() {
    removals.compact();
  }

  private static Optional<TenantKeys> keys(Unsealed open, int tenant) {
    return open.keys().of(tenant);
  }

  private void write(IndexBatch batch, Header last) {
    batch.write(new SortedRows.Row(POSITION, ByteBuffer.allocate(4 + 8 + 8).putInt(FORMAT).putLong(last.sequence())
        .putLong(last.logTime()).array()));
    time = last.logTime();
    synchronized (this) {
      position = last.sequence();
      notifyAll();
    }
  }

  /** Waits until the entry at {@code sequence} is indexed; false if the deadline passes first. */
  public synchronized boolean await(long sequence, Instant deadline) throws InterruptedException {
    awaited++;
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
      awaited--;
    }
  }

  /** Whether part of the index is unreadable; it is then rebuilt when the next entry arrives. */
  public boolean isDamaged() {
    return rows.isDamaged();
  }

  /** Number of rebuilds. A result may be incomplete if this changed while it was read. */
  public int builds() {
    return builds;
  }

  /** A reader for one query, using the current keys. Throws {@link io.spike.store.crypto.SealedException} while sealed. */
  public IndexReader read() {
    return new IndexReader(rows, unsealed.get(), log.state().tenants().keySet(), missed.tenants());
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
