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
 * Records that wait on this node's disk for their entry in the log. An appended one survives the end of the process at once,
 * and that of the machine after 50 ms: nobody waits for a disk. Thread-safe.
 *
 * <p>What has no room is refused, never dropped. So that a node which is cut off for long does not take the room that its
 * replica needs, the journal has a limit of its own.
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
  private final Queue<Arrived> arrived = new ConcurrentLinkedQueue<>();
  private final ReentrantLock lock = new ReentrantLock();
  /** These are guarded by the lock; oldest first, the one that is written last. */
  private final Deque<JournalFile> files = new ArrayDeque<>();
  private final Map<Integer, Numbers> numbers = new HashMap<>();
  private @Nullable JournalFile written;
  private long nextFile;
  private long bytes;
  private boolean refuses;

  private static final class Numbers {
    private final long start;
    private long last;

    private Numbers(long start) {
      this.start = start;
    }
  }

  /** A record on its way into a file. What became of it is written and read under the lock. */
  private static final class Arrived {
    private final int tenant;
    private final byte[] encrypted;
    private final long most;
    private @Nullable Waiting kept;
    private String refusal = "";

    private Arrived(int tenant, byte[] encrypted, long most) {
      this.tenant = tenant;
      this.encrypted = encrypted;
      this.most = most;
    }
  }

  /**
   * What waits.
   *
   * @param bytes in all
   * @param age of the oldest record
   */
  public record Backlog(long bytes, Duration age) {

    /** Nothing does. */
    public static final Backlog NONE = new Backlog(0, Duration.ZERO);
  }

  private Journal(Path directory, InstantSource clock, IntToLongFunction recorded, long maxBytes) throws IOException {
    this.directory = directory;
    this.clock = clock;
    this.recorded = recorded;
    this.maxBytes = maxBytes;
    Files.createDirectories(directory);
    List<Path> left = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, FILES)) {
      found.forEach(left::add);
    }
    Collections.sort(left);
    long newest = 0;
    for (Path path : left) {
      JournalFile file = JournalFile.left(path);
      newest = file.read().stream().mapToLong(Waiting::start).reduce(newest, Math::max);
      files.add(file);
      bytes += file.bytes();
      nextFile = Long.parseLong(path.getFileName().toString().replaceFirst("\\..*", "")) + 1;
    }
    this.start = Math.max(Clocks.nanos(clock), newest + 1);
    this.syncing = PeriodicTask.every("journal-sync", SYNC_EVERY, this::sync).asHeavy().start();
  }

  /**
   * Opens or creates the one in {@code directory}.
   *
   * @param recorded the newest start of this node of which the log has records of a tenant, 0 for none; asked once for each
   *     tenant, when its first record comes, by a node that is current
   */
  public static Journal open(Path directory, InstantSource clock, IntToLongFunction recorded) throws IOException {
    return open(directory, clock, recorded, MAX_BYTES);
  }

  static Journal open(Path directory, InstantSource clock, IntToLongFunction recorded, long maxBytes)
      throws IOException {
    return new Journal(directory, clock, recorded, maxBytes);
  }

  /**
   * Numbers an encrypted record and keeps it. Whoever comes while another one writes has its record written with the next ones, at once.
   *
   * @throws Failure not ready, when there is no room; nothing was kept then
   */
  public Waiting append(int tenant, byte[] encrypted) throws Failure {
    return append(new Arrived(tenant, encrypted, maxBytes));
  }

  /** The same for one that says what was lost: there must be room for it, however full the journal is. */
  void appendAnyway(int tenant, byte[] encrypted) throws Failure {
    append(new Arrived(tenant, encrypted, Long.MAX_VALUE));
  }

  private Waiting append(Arrived record) throws Failure {
    arrived.add(record);
    lock.lock();
    try {
      if (record.kept == null && record.refusal.isEmpty()) {
        write();
      }
    } finally {
      lock.unlock();
    }
    Waiting kept = record.kept;
    if (kept == null) {
      throw Failure.notReady(Reason.OVERLOADED, "this node has no room to record what it answers");
    }
    return kept;
  }

  /** All that have arrived, with one write. */
  private void write() {
    List<Arrived> all = new ArrayList<>();
    List<Waiting> records = new ArrayList<>();
    long more = 0;
    for (Arrived each; (each = arrived.poll()) != null;) {
      // A clock that was set back must not put this start before one that the log knows.
      Numbers ofTenant = numbers.computeIfAbsent(each.tenant,
          number -> new Numbers(Math.max(start, recorded.applyAsLong(number) + 1)));
      Waiting record = new Waiting(each.tenant, ofTenant.start, ofTenant.last + 1, each.encrypted);
      if (bytes + more + JournalFile.size(record) > each.most) {
        each.refusal = "it holds " + bytes + " bytes that are not in the log yet";
        refuses(each.refusal);
      } else {
        ofTenant.last++;
        more += JournalFile.size(record);
        all.add(each);
        records.add(record);
      }
    }
    try {
      if (!records.isEmpty()) {
        file().append(records);
      }
      bytes += more;
      for (int i = 0; i < all.size(); i++) {
        all.get(i).kept = records.get(i);
      }
      if (!records.isEmpty()) {
        refuses("");
      }
    } catch (IOException e) {
      for (Arrived each : all) {
        Objects.requireNonNull(numbers.get(each.tenant)).last--;
        each.refusal = String.valueOf(e.getMessage());
      }
      refuses(String.valueOf(e.getMessage()));
    }
  }

  /** Tells once that records are refused, and once that they are not any more: thousands may be, of a disk that is full. */
  private void refuses(String why) {
    if (refuses == why.isEmpty()) {
      refuses = !why.isEmpty();
      if (refuses) {
        LOG.error("journal {} takes no records, and what asks for one is answered 503: {}", directory, why);
      } else {
        LOG.info("journal {} takes records again", directory);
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

  /** All files that there are, oldest first; none of them grows any more. */
  List<JournalFile> ended() throws IOException {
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

  /** Forgets a file that has ended: the log has what it held. */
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

  /** Has a file that has ended hold these of its records alone: the log has the others. */
  void keep(JournalFile file, List<Waiting> records) throws IOException {
    long before = file.bytes();
    file.keep(records);
    lock.lock();
    try {
      bytes += file.bytes() - before;
    } finally {
      lock.unlock();
    }
  }

  /** What waits now. */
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

  /** One file that fails holds up no other. */
  private void sync() throws IOException {
    IOException failure = null;
    for (JournalFile file : all()) {
      try {
        file.sync();
      } catch (IOException e) {
        failure = new IOException(directory + " may not survive a crash of this machine: " + e.getMessage(), e);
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

  /** Leaves what waits for the next start. */
  @Override
  public void close() throws IOException {
    syncing.stop();
    ended();
  }
}
