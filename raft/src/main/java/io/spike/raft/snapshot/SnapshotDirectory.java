package io.spike.raft.snapshot;

import io.spike.store.files.FileTrees;
import io.spike.store.log.Replica;
import io.spike.store.log.Replica.RaftPosition;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's snapshots, each named {@code snapshot.<term>_<index>}. A snapshot appears atomically and durably, by a
 * rename. Thread-safe.
 */
public final class SnapshotDirectory implements StateMachineStorage {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);
  /** Prefix of snapshots in the scratch directory that are waiting to be deleted. */
  private static final String RETIRED_PREFIX = "retired.";
  private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
  /** A snapshot that a peer has read from within this time is not deleted. */
  private static final long IN_USE_NANOS = TimeUnit.SECONDS.toNanos(60);
  /**
   * The shorter grace period that applies while destroyed secret values are being erased from disk, which a node may
   * have to finish before it serves. The peer keeps what it has fetched.
   */
  private static final long IN_USE_DURING_ERASURE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Path directory;
  private final Path temporary;
  private final LongSupplier nanoTime;
  private final Map<RaftPosition, Long> lastUse = new ConcurrentHashMap<>();
  private final ReentrantLock deleteLock = new ReentrantLock();
  private volatile RaftPosition newest = RaftPosition.NONE;
  private volatile boolean hasRetired;
  /** Guarded by this. */
  private int retiredCount;

  /** Scans for existing snapshots; neither directory need exist. */
  public SnapshotDirectory(Path directory, Path temporary) throws IOException {
    this(directory, temporary, System::nanoTime);
  }

  SnapshotDirectory(Path directory, Path temporary, LongSupplier nanoTime) throws IOException {
    this.nanoTime = nanoTime;
    this.directory = directory;
    this.temporary = temporary;
    refresh();
  }

  /** The newest snapshot as of the last scan; {@link RaftPosition#NONE} for none. */
  public RaftPosition newest() {
    return newest;
  }

  /** Rescans the disk and returns the newest snapshot. */
  public RaftPosition refresh() throws IOException {
    List<RaftPosition> all = list();
    newest = all.isEmpty() ? RaftPosition.NONE : all.getLast();
    return newest;
  }

  /** The path of the snapshot at that position, whether or not it exists. */
  public Path path(RaftPosition position) {
    return directory.resolve("snapshot." + position.term() + "_" + position.index());
  }

  /** Keeps the snapshot from being deleted for a while. */
  void markInUse(RaftPosition position) {
    lastUse.put(position, nanoTime.getAsLong());
  }

  /** Snapshots the replica's current state, unless the newest snapshot already covers it. */
  public RaftPosition takeSnapshot(Replica replica) throws IOException {
    RaftPosition applied = replica.appliedPosition();
    if (applied.index() < 0 || applied.index() <= newest.index()) {
      return newest;
    }
    Path temporaryCopy = temporary.resolve("copy");
    Files.createDirectories(temporary);
    FileTrees.delete(temporaryCopy);
    RaftPosition covered = replica.copyTo(temporaryCopy);
    FileTrees.forceAll(temporaryCopy);
    moveIntoPlace(temporaryCopy, covered);
    return refresh();
  }

  /** Moves a complete, durable directory in as the snapshot of {@code position}. */
  void moveIntoPlace(Path complete, RaftPosition position) throws IOException {
    Files.createDirectories(directory);
    Path target = path(position);
    if (Files.exists(target)) {
      // The same position has the same content on every node.
      FileTrees.delete(complete);
      return;
    }
    Files.move(complete, target, StandardCopyOption.ATOMIC_MOVE);
    FileTrees.force(directory);
  }

  /** Deletes all but the newest snapshot; false if another one remains because a peer is reading it. */
  boolean deleteAllButNewest() throws IOException {
    retire(1, IN_USE_DURING_ERASURE_NANOS);
    deleteRetired();
    return list().size() <= 1;
  }

  /** Whether there is something for {@link #deleteRetired}. */
  boolean hasRetired() {
    return hasRetired;
  }

  /** Deletes the files of retired snapshots, which may take a while. */
  void deleteRetired() throws IOException {
    deleteLock.lock();
    try {
      hasRetired = false;
      if (Files.isDirectory(temporary)) {
        try (DirectoryStream<Path> old = Files.newDirectoryStream(temporary, RETIRED_PREFIX + "*")) {
          for (Path snapshot : old) {
            FileTrees.delete(snapshot);
          }
        }
      }
    } finally {
      deleteLock.unlock();
    }
  }

  /** Oldest first. */
  public List<RaftPosition> list() throws IOException {
    List<RaftPosition> found = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
        for (Path entry : entries) {
          Matcher name = NAME.matcher(entry.getFileName().toString());
          if (name.matches()) {
            found.add(new RaftPosition(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
          }
        }
      }
    }
    found.sort(Comparator.comparingLong(RaftPosition::index).thenComparingLong(RaftPosition::term));
    return found;
  }

  @Override
  public void init(RaftStorage storage) {
    // The constructor has already scanned the directory.
  }

  /**
   * The newest snapshot's position, without its files: Ratis sends none, since a node fetches snapshots through our own
   * service. Never touches the disk and never throws. Ratis 3.3.0 calls this on every append, and a follower that gets
   * an exception there counts the append as in progress forever and takes part in no more elections ({@code
   * StuckFollowerDetector}).
   */
  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    RaftPosition position = newest;
    return position.index() < 0
        ? null
        : new FileListSnapshotInfo(List.of(), TermIndex.valueOf(position.term(), position.index()));
  }

  @Override
  public void format() {
    // Ratis clears the directory itself.
  }

  /** Runs on the apply thread, so it only retires old snapshots; {@link #deleteRetired} deletes their files. */
  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
    retire(Math.max(1, policy.getNumSnapshotsRetained()), IN_USE_NANOS);
  }

  private synchronized void retire(int kept, long inUseNanos) throws IOException {
    List<RaftPosition> all = list();
    long now = nanoTime.getAsLong();
    for (RaftPosition position : all.subList(0, Math.max(0, all.size() - kept))) {
      Long used = lastUse.get(position);
      if (used == null || now - used > inUseNanos) {
        Files.createDirectories(temporary);
        Files.move(path(position), temporary.resolve(RETIRED_PREFIX + retiredCount++), StandardCopyOption.ATOMIC_MOVE);
        lastUse.remove(position);
        hasRetired = true;
        LOG.debug("retired snapshot {}", path(position));
      }
    }
  }

  @Override
  public File getSnapshotDir() {
    return directory.toFile();
  }

  @Override
  public File getTmpDir() {
    return temporary.toFile();
  }
}
