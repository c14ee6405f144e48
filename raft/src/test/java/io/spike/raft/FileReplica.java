package io.spike.raft;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.raft.model.ReplicaFiles;
import io.spike.store.files.FileTrees;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica;
import io.spike.store.proto.Batch;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A minimal file-based replica: an append-only list of deduplicated requests. As in the real store, a file never
 * changes once a checkpoint links to it.
 */
public final class FileReplica implements Replica {

  private final Path live;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final List<String> requests = new ArrayList<>();
  private final Map<String, Integer> ordinals = new HashMap<>();
  private final Map<String, Integer> arrivals = new HashMap<>();
  private final List<Integer> batchSizes = new ArrayList<>();
  private volatile RaftPosition applied = RaftPosition.NONE;
  /** The number of requests that readers see: those up to {@code applied}. */
  private int visible;
  private long newestStamp;
  /** Derived from the time of the first request, as the real store's covers the time of its first entry. */
  private volatile @Nullable String historyId;
  private int segment;
  private @Nullable DataOutputStream out;
  private volatile @Nullable RuntimeException fault;
  private volatile int replacements;
  private volatile Preparation preparation = () -> {};
  private volatile Runnable beforeDecision = () -> {};
  private volatile Runnable afterDecision = () -> {};
  private final List<String> checkpointSteps = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  public FileReplica(Path live) throws IOException {
    this.live = live;
    open();
  }

  /** The files in {@code live}, for a node that recovers on startup. This replica cannot verify them. */
  static ReplicaFiles<FileReplica> files(Path live) {
    return new ReplicaFiles<>() {
      @Override
      public Path directory() {
        return live;
      }

      @Override
      public FileReplica open() throws IOException {
        return new FileReplica(live);
      }

      @Override
      public Replica replica(FileReplica opened) {
        return opened;
      }

      @Override
      public void verify(Path checkpoint, Path scratch) {
        // There is nothing to verify against.
      }
    };
  }

  /** Encodes a request: its ID, padded to {@code size} bytes. */
  static byte[] request(String id, int size) {
    StringBuilder text = new StringBuilder(id).append(' ');
    while (text.length() < size) {
      text.append('x');
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private void open() throws IOException {
    Files.createDirectories(live);
    requests.clear();
    ordinals.clear();
    arrivals.clear();
    applied = RaftPosition.NONE;
    historyId = null;
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(live, "part-*")) {
      found.forEach(files::add);
    }
    files.sort(null);
    segment = 0;
    for (Path file : files) {
      segment = Integer.parseInt(file.getFileName().toString().substring("part-".length()));
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
      while (in.available() > 0) {
        RaftPosition at = new RaftPosition(in.readLong(), in.readLong());
        decide(in.readNBytes(in.readInt()));
        applied = at;
      }
    }
    visible = requests.size();
    nextSegment();
  }

  private void nextSegment() throws IOException {
    DataOutputStream old = out;
    if (old != null) {
      old.close();
    }
    segment++;
    out = new DataOutputStream(Files.newOutputStream(live.resolve(String.format("part-%06d", segment))));
  }

  private List<byte[]> decide(byte[] batch) throws InvalidProtocolBufferException {
    List<byte[]> outcomes = new ArrayList<>();
    Batch parsed = Batch.parseFrom(batch);
    batchSizes.add(parsed.getProposalsCount());
    newestStamp = Math.max(newestStamp, parsed.getStamp());
    if (historyId == null && parsed.getProposalsCount() > 0) {
      historyId = Long.toHexString(parsed.getStamp());
    }
    for (var proposal : parsed.getProposalsList()) {
      String id = proposal.toStringUtf8().split(" ", 2)[0];
      arrivals.merge(id, 1, Integer::sum);
      int ordinal = ordinals.computeIfAbsent(id, fresh -> {
        requests.add(fresh);
        return requests.size();
      });
      outcomes.add(String.valueOf(ordinal).getBytes(StandardCharsets.UTF_8));
    }
    return outcomes;
  }

  @Override
  public boolean isEmpty() {
    return size() == 0;
  }

  @Override
  public Optional<String> historyId() {
    return Optional.ofNullable(historyId);
  }

  @Override
  public RaftPosition appliedPosition() {
    return applied;
  }

  @Override
  public byte[] apply(RaftPosition at, byte[] batch, Consumer<byte[]> decided) throws IOException {
    RuntimeException broken = fault;
    if (broken != null) {
      throw broken;
    }
    beforeDecision.run();
    byte[] reply;
    lock.writeLock().lock();
    try {
      if (at.index() <= applied.index()) {
        throw new IllegalStateException(at + " is not behind " + applied);
      }
      DataOutputStream to = out;
      if (to == null) {
        throw new IllegalStateException("closed");
      }
      to.writeLong(at.term());
      to.writeLong(at.index());
      to.writeInt(batch.length);
      to.write(batch);
      reply = BatchFrame.encodeReply(decide(batch));
    } finally {
      lock.writeLock().unlock();
    }
    decided.accept(reply);
    afterDecision.run();
    lock.writeLock().lock();
    try {
      visible = requests.size();
      applied = at;
    } finally {
      lock.writeLock().unlock();
    }
    return reply;
  }

  void beforeDecision(Runnable work) {
    beforeDecision = work;
  }

  /** Sets a hook that runs after a batch's outcome is reported and before readers can see it. */
  public void afterDecision(Runnable work) {
    afterDecision = work;
  }

  @Override
  public void advanceTo(RaftPosition at) {
    lock.writeLock().lock();
    try {
      applied = at;
    } finally {
      lock.writeLock().unlock();
    }
  }

  @Override
  public void prepareCopy() throws IOException {
    checkpointSteps.add("prepare on " + Thread.currentThread().getName());
    preparation.run();
  }

  @Override
  public RaftPosition copyTo(Path directory) throws IOException {
    checkpointSteps.add("checkpoint on " + Thread.currentThread().getName());
    lock.writeLock().lock();
    try {
      DataOutputStream to = out;
      if (to == null) {
        throw new IllegalStateException("closed");
      }
      // An empty batch carries the position past entries that were only passed.
      byte[] empty = BatchFrame.encode(0, List.of());
      to.writeLong(applied.term());
      to.writeLong(applied.index());
      to.writeInt(empty.length);
      to.write(empty);
      nextSegment();
      Files.createDirectory(directory);
      link(live, directory);
      Files.delete(directory.resolve(String.format("part-%06d", segment)));
      return applied;
    } finally {
      lock.writeLock().unlock();
    }
  }

  private static void link(Path from, Path to) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(from)) {
      for (Path file : files) {
        Files.createLink(to.resolve(file.getFileName()), file);
      }
    }
  }

  @Override
  public void replaceWith(Path checkpoint) throws IOException {
    lock.writeLock().lock();
    try {
      DataOutputStream old = out;
      if (old != null) {
        old.close();
      }
      FileTrees.delete(live);
      Files.createDirectories(live);
      link(checkpoint, live);
      open();
      replacements++;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** The distinct IDs applied so far, in order. */
  public List<String> requests() {
    lock.readLock().lock();
    try {
      return List.copyOf(requests.subList(0, visible));
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The number of distinct requests applied, which is the value that test readers read. */
  public int size() {
    lock.readLock().lock();
    try {
      return visible;
    } finally {
      lock.readLock().unlock();
    }
  }

  /** How many times the request appeared in the log. */
  int arrivals(String id) {
    lock.readLock().lock();
    try {
      return arrivals.getOrDefault(id, 0);
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The sizes of the batches that this instance has applied. */
  List<Integer> batchSizes() {
    lock.readLock().lock();
    try {
      return List.copyOf(batchSizes);
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The latest timestamp of all applied batches, in nanoseconds since the epoch. */
  public long newestStamp() {
    lock.readLock().lock();
    try {
      return newestStamp;
    } finally {
      lock.readLock().unlock();
    }
  }

  /** How many times a checkpoint replaced this replica's contents. */
  public int replacements() {
    return replacements;
  }

  boolean isClosed() {
    return closed;
  }

  /** A hook that runs in {@link #prepareCopy}. */
  @FunctionalInterface
  public interface Preparation {
    void run() throws IOException;
  }

  public void onPrepare(Preparation work) {
    preparation = work;
  }

  /** The checkpoint steps that this instance has run, with their thread names. */
  public List<String> checkpointSteps() {
    return List.copyOf(checkpointSteps);
  }

  /** Blocks all reads and writes of data until the result is closed, as if the store hung. */
  Frozen freeze() throws InterruptedException {
    CountDownLatch thawed = new CountDownLatch(1);
    CountDownLatch held = new CountDownLatch(1);
    Thread.ofPlatform().daemon().start(() -> {
      lock.writeLock().lock();
      try {
        held.countDown();
        thawed.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        lock.writeLock().unlock();
      }
    });
    held.await();
    return thawed::countDown;
  }

  /** Closing it resumes the replica. */
  interface Frozen extends AutoCloseable {
    @Override
    void close();
  }

  /** Makes every later apply throw {@code cause}. */
  void failWith(RuntimeException cause) {
    fault = cause;
  }

  @Override
  public void close() {
    lock.writeLock().lock();
    try {
      DataOutputStream old = out;
      if (old != null) {
        old.close();
      }
      out = null;
      closed = true;
    } catch (IOException e) {
      throw new java.io.UncheckedIOException("replica not closed", e);
    } finally {
      lock.writeLock().unlock();
    }
  }
}
