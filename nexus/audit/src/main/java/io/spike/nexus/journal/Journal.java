package io.spike.nexus.journal;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.AccessRecordCrypto.EncryptedRecord;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local write-ahead buffer that holds audit records until they are committed to the replicated log. An appended
 * record survives a process crash immediately, and a machine crash after 50 ms; appends do not wait for fsync. Records
 * are numbered per tenant and run, which is one start of the process. Thread-safe.
 *
 * <p>Repeated reads wait in {@link RepeatFiles}, as durably, and get their numbers once they are counted.
 *
 * <p>When the journal is full, records are rejected, never dropped. It has its own size limit, so that a long partition
 * cannot use up the space that the replica needs.
 */
public final class Journal implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
  private static final Duration SYNC_INTERVAL = Duration.ofMillis(50);
  private static final long MAX_BYTES = 1L << 30;
  private static final int MAX_FILE_BYTES = 8 << 20;
  private static final String FILE_GLOB = "*.journal";

  private final Path directory;
  private final InstantSource clock;
  private final long maxBytes;
  private final IntToLongFunction lastCommittedRunId;
  private final long runId;
  private final RunningTask syncTask;
  private final Queue<PendingAppend> queue = new ConcurrentLinkedQueue<>();
  private final ReentrantLock lock = new ReentrantLock();
  /** Oldest first; the last is being written. This and the following fields are guarded by the lock. */
  private final Deque<JournalFile> files = new ArrayDeque<>();
  private final Map<Integer, RecordCounter> countersByTenant = new HashMap<>();
  private final RepeatFiles repeats;
  /** Files of repeats that are counted. They must be gone before their counts are submitted. */
  private final List<JournalFile> replaced = new ArrayList<>();
  private @Nullable JournalFile currentFile;
  private long nextFileNumber;
  private long bytes;
  private boolean rejecting;
  private long writeCount;
  /** These two are written under the lock, and read without it: a write that hangs holds the lock. */
  private volatile long pendingWrite = -1;
  private volatile Pending pending = new Pending(0, null);
  private volatile boolean hasOpenCounts;

  private record Pending(long bytes, @Nullable Instant since) {}

  private static final class RecordCounter {
    private final long runId;
    private long lastNumber;

    private RecordCounter(long runId) {
      this.runId = runId;
    }
  }

  /** A record waiting to be written. Its outcome is guarded by the lock. */
  private static final class PendingAppend {
    private final int tenant;
    private final byte[] encrypted;
    private final long limit;
    private @Nullable PendingRecord stored;
    private String refusal = "";

    private PendingAppend(int tenant, byte[] encrypted, long limit) {
      this.tenant = tenant;
      this.encrypted = encrypted;
      this.limit = limit;
    }
  }

  /** The total size of the pending records, and the age of the oldest. */
  public record Backlog(long bytes, Duration age) {

    public static final Backlog NONE = new Backlog(0, Duration.ZERO);
  }

  private Journal(Path directory, InstantSource clock, IntToLongFunction lastCommittedRunId, long maxBytes)
      throws IOException {
    this.directory = directory;
    this.clock = clock;
    this.lastCommittedRunId = lastCommittedRunId;
    this.maxBytes = maxBytes;
    Files.createDirectories(directory);
    repeats = new RepeatFiles(directory);
    List<Path> leftovers = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, FILE_GLOB)) {
      found.forEach(leftovers::add);
    }
    Collections.sort(leftovers);
    long highestRunId = 0;
    for (Path path : leftovers) {
      JournalFile file = JournalFile.openExisting(path);
      highestRunId = file.read().stream().mapToLong(PendingRecord::runId).reduce(highestRunId, Math::max);
      files.add(file);
      bytes += file.bytes();
      nextFileNumber = file.number() + 1;
    }
    repeats.all().forEach(file -> nextFileNumber = Math.max(nextFileNumber, file.number() + 1));
    publishBacklog();
    publishOpenCounts();
    this.runId = Math.max(Clocks.nanos(clock), highestRunId + 1);
    this.syncTask = PeriodicTask.every("journal-sync", SYNC_INTERVAL, this::sync).onPlatformThread().start();
  }

  /**
   * Opens or creates the journal in {@code directory}.
   *
   * @param lastCommittedRunId for a tenant, the ID of this node's latest run that has records in the log, or 0. Called
   *     once per tenant, at its first record, when the node is up to date
   */
  public static Journal open(Path directory, InstantSource clock, IntToLongFunction lastCommittedRunId)
      throws IOException {
    return open(directory, clock, lastCommittedRunId, MAX_BYTES);
  }

  static Journal open(Path directory, InstantSource clock, IntToLongFunction lastCommittedRunId, long maxBytes)
      throws IOException {
    return new Journal(directory, clock, lastCommittedRunId, maxBytes);
  }

  /**
   * Numbers and stores an encrypted record. Records that arrive during a write are batched into the next one.
   *
   * @throws Failure not ready, if the journal is full; nothing is stored
   */
  public PendingRecord append(int tenant, byte[] encrypted) throws Failure {
    return append(new PendingAppend(tenant, encrypted, maxBytes));
  }

  /** Appends a record that reports lost records, even if the journal is full. */
  PendingRecord appendIgnoringLimit(int tenant, byte[] encrypted) throws Failure {
    return append(new PendingAppend(tenant, encrypted, Long.MAX_VALUE));
  }

  private PendingRecord append(PendingAppend record) throws Failure {
    queue.add(record);
    lock.lock();
    try {
      if (record.stored == null && record.refusal.isEmpty()) {
        pendingWrite = writeCount++;
        writeQueued();
        publishBacklog();
      }
    } finally {
      pendingWrite = -1;
      lock.unlock();
    }
    PendingRecord stored = record.stored;
    if (stored == null) {
      throw Failure.notReady(Reason.OVERLOADED,
          "this node cannot write access records because its audit journal is full or not writable; "
              + "retry on another node");
    }
    return stored;
  }

  /** Stores a repeated read for a later count. Returns false, and stores nothing, if it must be appended instead. */
  boolean tryAppendRepeat(int tenant, byte[] encrypted) {
    lock.lock();
    try {
      if (rejecting || bytes >= maxBytes || repeats.isFull()) {
        return false;
      }
      pendingWrite = writeCount++;
      repeats.append(tenant, encrypted, clock.instant(), () -> nextFileNumber++);
      hasOpenCounts = true;
      return true;
    } catch (IOException e) {
      LOG.debug("cannot store a repeated read in {}", directory, e);
      return false;
    } finally {
      pendingWrite = -1;
      lock.unlock();
    }
  }

  /** Whether some repeats, counted or not, are not in the log. Never blocks. */
  public boolean hasOpenCounts() {
    return hasOpenCounts;
  }

  boolean areCountsDue() {
    return locked(() -> repeats.isDue(clock.instant()));
  }

  Set<Integer> tenantsWithRepeats() {
    return locked(repeats::tenants);
  }

  /** Ends the files of repeats and returns them, oldest first. */
  List<JournalFile> endRepeats() throws IOException {
    List<JournalFile> ended = locked(() -> {
      repeats.endCurrent();
      return repeats.all();
    });
    for (JournalFile file : ended) {
      file.finish();
    }
    return ended;
  }

  /** Atomically replaces the oldest files of repeats with their counts, which become the next records. */
  void replace(List<JournalFile> counted, List<EncryptedRecord> counts) throws IOException {
    lock.lock();
    try {
      if (!counts.isEmpty()) {
        pendingWrite = writeCount++;
        Map<Integer, Long> added = new HashMap<>();
        List<PendingRecord> records = new ArrayList<>(counts.size());
        for (EncryptedRecord count : counts) {
          RecordCounter counter = counterOf(count.tenant());
          records.add(new PendingRecord(count.tenant(), counter.runId,
              counter.lastNumber + added.merge(count.tenant(), 1L, Long::sum), count.encrypted()));
        }
        JournalFile file = JournalFile.createWhole(
            directory.resolve(String.format("%019d.%019d.journal", nextFileNumber++, counted.getLast().number())),
            clock.instant(), records);
        added.forEach((tenant, number) -> counterOf(tenant).lastNumber += number);
        files.add(file);
        currentFile = null;
        bytes += file.bytes();
      }
      repeats.forget(counted);
      replaced.addAll(counted);
      publishBacklog();
      publishOpenCounts();
    } finally {
      pendingWrite = -1;
      lock.unlock();
    }
  }

  private RecordCounter counterOf(int tenant) {
    // A clock that was set back must not put this run before one that the log knows.
    return countersByTenant.computeIfAbsent(tenant,
        number -> new RecordCounter(Math.max(runId, lastCommittedRunId.applyAsLong(number) + 1)));
  }

  /** Writes all waiting records at once. */
  private void writeQueued() {
    List<PendingAppend> all = new ArrayList<>();
    List<PendingRecord> records = new ArrayList<>();
    long addedBytes = 0;
    for (PendingAppend each; (each = queue.poll()) != null;) {
      RecordCounter counter = counterOf(each.tenant);
      PendingRecord record = new PendingRecord(each.tenant, counter.runId, counter.lastNumber + 1, each.encrypted);
      if (bytes + addedBytes + JournalFile.size(record) > each.limit) {
        each.refusal = "it is full with " + bytes + " bytes not yet committed to the log";
        setRejection(each.refusal);
      } else {
        counter.lastNumber++;
        addedBytes += JournalFile.size(record);
        all.add(each);
        records.add(record);
      }
    }
    try {
      if (!records.isEmpty()) {
        writableFile().append(records);
      }
      bytes += addedBytes;
      for (int i = 0; i < all.size(); i++) {
        all.get(i).stored = records.get(i);
      }
      if (!records.isEmpty()) {
        setRejection("");
      }
    } catch (IOException e) {
      for (PendingAppend each : all) {
        Objects.requireNonNull(countersByTenant.get(each.tenant)).lastNumber--;
        each.refusal = String.valueOf(e.getMessage());
      }
      setRejection(String.valueOf(e.getMessage()));
    }
  }

  /** Logs once when rejections start and once when they stop; a full disk can cause thousands. */
  private void setRejection(String reason) {
    if (rejecting == reason.isEmpty()) {
      rejecting = !reason.isEmpty();
      if (rejecting) {
        LOG.error("journal {} cannot accept records, so audited requests fail with 503: {}", directory, reason);
      } else {
        LOG.info("journal {} is accepting records again", directory);
      }
    }
  }

  private JournalFile writableFile() throws IOException {
    JournalFile file = currentFile;
    if (file == null || file.bytes() >= MAX_FILE_BYTES) {
      file = JournalFile.create(directory.resolve(String.format("%019d.journal", nextFileNumber)), clock.instant());
      nextFileNumber++;
      files.add(file);
      currentFile = file;
    }
    return file;
  }

  /** Ends the current file and returns all files, oldest first. */
  List<JournalFile> rollOver() throws IOException {
    List<JournalFile> obsolete = locked(() -> List.copyOf(replaced));
    List<JournalFile> all = locked(() -> {
      currentFile = null;
      return List.copyOf(files);
    });
    for (JournalFile file : all) {
      file.finish();
    }
    if (!obsolete.isEmpty()) {
      repeats.delete(obsolete);
      var _ = locked(() -> replaced.removeAll(obsolete));
    }
    return all;
  }

  /** Deletes an ended file whose records are all in the log. */
  void remove(JournalFile file) throws IOException {
    file.delete();
    lock.lock();
    try {
      files.remove(file);
      bytes -= file.bytes();
      publishBacklog();
      if (file.lastReplaced() >= 0) {
        publishOpenCounts();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Rewrites an ended file with only these records; the others are in the log. */
  void retain(JournalFile file, List<PendingRecord> records) throws IOException {
    long before = file.bytes();
    file.rewrite(records);
    lock.lock();
    try {
      bytes += file.bytes() - before;
      publishBacklog();
    } finally {
      lock.unlock();
    }
  }

  private void publishBacklog() {
    JournalFile oldest = files.peek();
    pending = new Pending(bytes, oldest == null ? null : oldest.pendingSince());
  }

  private void publishOpenCounts() {
    hasOpenCounts = !repeats.all().isEmpty() || files.stream().anyMatch(file -> file.lastReplaced() >= 0);
  }

  /** Leaves out the repeats that are not counted yet. Never blocks. */
  public Backlog backlog() {
    Pending now = pending;
    return now.since == null ? Backlog.NONE : new Backlog(now.bytes, age(now.since));
  }

  /** The number of the write in progress; -1 if there is none. Never blocks. */
  public long pendingWrite() {
    return pendingWrite;
  }

  private Duration age(Instant since) {
    Duration age = Duration.between(since, clock.instant());
    return age.isNegative() ? Duration.ZERO : age;
  }

  /** A failure on one file does not block the others. */
  private void sync() throws IOException {
    IOException failure = null;
    for (JournalFile file : allFiles()) {
      try {
        file.sync();
      } catch (IOException e) {
        failure = new IOException(
            directory + " cannot be synced to disk and may not survive a machine crash: " + e.getMessage(), e);
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private List<JournalFile> allFiles() {
    return locked(() -> Stream.concat(files.stream(), repeats.all().stream()).toList());
  }

  private <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  /** Leaves pending records for the next start. */
  @Override
  public void close() throws IOException {
    syncTask.stop();
    endRepeats();
    rollOver();
  }
}
