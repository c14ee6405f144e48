package io.spike.nexus.journal;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.log.Clocks;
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
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local write-ahead buffer that holds audit records until they are committed to the replicated log. An appended
 * record survives a process crash immediately, and a machine crash after 50 ms; appends do not wait for fsync. Records
 * are numbered per tenant and run, which is one start of the process. Thread-safe.
 *
 * <p>When the journal is full, records are rejected, never dropped. It has its own size limit, so that a long partition
 * cannot use up the space that the replica needs.
 */
public final class Journal implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
  private static final Duration SYNC_EVERY = Duration.ofMillis(50);
  private static final long MAX_BYTES = 1L << 30;
  private static final int FILE_BYTES = 8 << 20;
  private static final String FILES = "*.journal";

  private final Path directory;
  private final InstantSource clock;
  private final long maxBytes;
  private final IntToLongFunction recorded;
  private final long start;
  private final RunningTask syncing;
  private final Queue<PendingAppend> queue = new ConcurrentLinkedQueue<>();
  private final ReentrantLock lock = new ReentrantLock();
  /** Oldest first; the last is being written. This and the following fields are guarded by the lock. */
  private final Deque<JournalFile> files = new ArrayDeque<>();
  private final Map<Integer, Numbers> numbers = new HashMap<>();
  private @Nullable JournalFile written;
  private long nextFile;
  private long bytes;
  private boolean rejecting;

  private static final class Numbers {
    private final long start;
    private long last;

    private Numbers(long start) {
      this.start = start;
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

  private Journal(Path directory, InstantSource clock, IntToLongFunction recorded, long maxBytes) throws IOException {
    this.directory = directory;
    this.clock = clock;
    this.recorded = recorded;
    this.maxBytes = maxBytes;
    Files.createDirectories(directory);
    List<Path> leftovers = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, FILES)) {
      found.forEach(leftovers::add);
    }
    Collections.sort(leftovers);
    long newest = 0;
    for (Path path : leftovers) {
      JournalFile file = JournalFile.openExisting(path);
      newest = file.read().stream().mapToLong(PendingRecord::start).reduce(newest, Math::max);
      files.add(file);
      bytes += file.bytes();
      nextFile = Long.parseLong(path.getFileName().toString().replaceFirst("\\..*", "")) + 1;
    }
    this.start = Math.max(Clocks.nanos(clock), newest + 1);
    this.syncing = PeriodicTask.every("journal-sync", SYNC_EVERY, this::sync).asHeavy().start();
  }

  /**
   * Opens or creates the journal in {@code directory}.
   *
   * @param recorded for a tenant, this node's latest start that has records in the log, or 0. Called once per tenant,
   *     at its first record, when the node is up to date
   */
  public static Journal open(Path directory, InstantSource clock, IntToLongFunction recorded) throws IOException {
    return open(directory, clock, recorded, MAX_BYTES);
  }

  static Journal open(Path directory, InstantSource clock, IntToLongFunction recorded, long maxBytes)
      throws IOException {
    return new Journal(directory, clock, recorded, maxBytes);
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
        write();
      }
    } finally {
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

  /** Writes all waiting records at once. */
  private void write() {
    List<PendingAppend> all = new ArrayList<>();
    List<PendingRecord> records = new ArrayList<>();
    long addedBytes = 0;
    for (PendingAppend each; (each = queue.poll()) != null;) {
      // A clock that was set back must not put this start before one that the log knows.
      Numbers ofTenant = numbers.computeIfAbsent(each.tenant,
          number -> new Numbers(Math.max(start, recorded.applyAsLong(number) + 1)));
      PendingRecord record = new PendingRecord(each.tenant, ofTenant.start, ofTenant.last + 1, each.encrypted);
      if (bytes + addedBytes + JournalFile.size(record) > each.limit) {
        each.refusal = "it is full with " + bytes + " bytes not yet committed to the log";
        setRejection(each.refusal);
      } else {
        ofTenant.last++;
        addedBytes += JournalFile.size(record);
        all.add(each);
        records.add(record);
      }
    }
    try {
      if (!records.isEmpty()) {
        file().append(records);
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
        Objects.requireNonNull(numbers.get(each.tenant)).last--;
        each.refusal = String.valueOf(e.getMessage());
      }
      setRejection(String.valueOf(e.getMessage()));
    }
  }

  /** Logs once when rejections start and once when they stop; a full disk can cause thousands. */
  private void setRejection(String why) {
    if (rejecting == why.isEmpty()) {
      rejecting = !why.isEmpty();
      if (rejecting) {
        LOG.error("journal {} cannot accept records, so audited requests fail with 503: {}", directory, why);
      } else {
        LOG.info("journal {} is accepting records again", directory);
      }
    }
  }

  private JournalFile file() throws IOException {
    JournalFile file = written;
    if (file == null || file.bytes() >= FILE_BYTES) {
      file = JournalFile.create(directory.resolve(String.format("%019d.journal", nextFile)), clock.instant());
      nextFile++;
      files.add(file);
      written = file;
    }
    return file;
  }

  /** Ends the current file and returns all files, oldest first. */
  List<JournalFile> rollOver() throws IOException {
    List<JournalFile> all;
    lock.lock();
    try {
      written = null;
      all = List.copyOf(files);
    } finally {
      lock.unlock();
    }
    for (JournalFile file : all) {
      file.end();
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
    } finally {
      lock.unlock();
    }
  }

  public Backlog backlog() {
    lock.lock();
    try {
      JournalFile oldest = files.peek();
      return oldest == null ? Backlog.NONE : new Backlog(bytes, age(oldest.since()));
    } finally {
      lock.unlock();
    }
  }

  private Duration age(Instant since) {
    Duration age = Duration.between(since, clock.instant());
    return age.isNegative() ? Duration.ZERO : age;
  }

  /** A failure on one file does not block the others. */
  private void sync() throws IOException {
    IOException failure = null;
    for (JournalFile file : all()) {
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

  private List<JournalFile> all() {
    lock.lock();
    try {
      return List.copyOf(files);
    } finally {
      lock.unlock();
    }
  }

  /** Leaves pending records for the next start. */
  @Override
  public void close() throws IOException {
    syncing.stop();
    rollOver();
  }
}
