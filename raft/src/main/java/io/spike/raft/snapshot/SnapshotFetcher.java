package io.spike.raft.snapshot;

import io.spike.raft.marker.ReceivedFilesTracker;
import io.spike.raft.peer.Grpc;
import io.spike.raft.peer.PeerChannel;
import io.spike.store.files.FileTrees;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a peer's snapshot. If the connection breaks, the partial download stays in the scratch directory, and the
 * next attempt resumes it for the files that its snapshot shares. Files that a local snapshot has with the same size
 * and checksum are hard-linked instead of fetched. One fetch at a time.
 *
 * <p>A file gets its final name by a rename and is never written again, since it may be shared with a local snapshot
 * and the live store.
 */
public final class SnapshotFetcher {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);
  private static final int MAX_ATTEMPTS = 5;
  private static final int CHUNK_ATTEMPTS = 5;
  /** Checksumming a large store may take a while; a dead peer is noticed much sooner. */
  private static final Duration MANIFEST_TIMEOUT = Duration.ofMinutes(15);
  private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(20);
  /** Glob for all files that a fetch leaves in the scratch directory. */
  private static final String LEFTOVER_GLOB = "install.*";
  /** Holds the completed files of the snapshot being fetched. */
  private static final String COMPLETED_FILES_DIRECTORY = "install.files";
  /** Name prefix of the one incomplete file; its size and checksum follow. */
  private static final String PARTIAL_FILE_PREFIX = "install.part.";

  private final SnapshotDirectory snapshots;
  private final Path temporary;
  private final long bytesPerSecond;
  private final ReceivedFilesTracker receivedFiles;
  private final Function<String, PeerChannel> channelFactory;
  private final FetchProgress progress = new FetchProgress();

  /**
   * @param temporary scratch directory on the same file system as the snapshots
   * @param receivedFiles notified before anything is fetched
   * @param channelFactory opens a separate channel, so that bulk data does not delay RPCs
   */
  public SnapshotFetcher(SnapshotDirectory snapshots, Path temporary, long bytesPerSecond,
      ReceivedFilesTracker receivedFiles,
      Function<String, PeerChannel> channelFactory) {
    this.snapshots = snapshots;
    this.temporary = temporary;
    this.bytesPerSecond = bytesPerSecond;
    this.receivedFiles = receivedFiles;
    this.channelFactory = channelFactory;
  }

  /**
   * Fetches and stores a snapshot; blocks.
   *
   * @param afterIndex the snapshot must cover a greater Raft index
   * @param peers in the order in which to try them, the leader first
   * @return the position that it covers
   */
  public RaftPosition fetch(long afterIndex, List<String> peers) throws IOException {
    IOException failure = new IOException("no peer is available");
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      for (String peer : peers) {
        try (PeerChannel channel = channelFactory.apply(peer)) {
          progress.onRequest(peer);
          return fetchFrom(channel, afterIndex);
        } catch (IOException | StatusRuntimeException | IllegalArgumentException e) {
          failure = new IOException("node " + peer + ": " + e.getMessage(), e);
          LOG.info("cannot fetch a snapshot newer than Raft index {}: {}", afterIndex, failure.getMessage());
        } finally {
          progress.onEnd();
        }
        if (Thread.interrupted()) {
          throw new IOException("cancelled because the leader changed or this node is shutting down");
        }
      }
      if (attempt + 1 < MAX_ATTEMPTS) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200L << attempt));
      }
    }
    throw failure;
  }

  private RaftPosition fetchFrom(PeerChannel channel, long afterIndex) throws IOException {
    Manifest manifest = Manifest.decode(ClientCalls.blockingUnaryCall(channel.forCall(), Grpc.NEWEST_METHOD,
        CallOptions.DEFAULT.withDeadlineAfter(MANIFEST_TIMEOUT), SnapshotService.newestRequest(afterIndex)));
    RaftPosition position = manifest.position();
    if (position.index() <= afterIndex) {
      throw new IOException(
          "the peer's snapshot at index " + position.index() + " is not newer than index " + afterIndex);
    }
    if (Files.exists(snapshots.path(position))) {
      return position;
    }
    receivedFiles.recordTransfer("a snapshot came from another node and may still contain destroyed values");
    Path target = temporary.resolve(COMPLETED_FILES_DIRECTORY);
    Files.createDirectories(target);
    deleteStaleFiles(manifest, target);
    Throttle throttle = new Throttle(bytesPerSecond);
    progress.onManifest(manifest);
    for (Manifest.Entry file : manifest.files()) {
      fetchFile(channel, position, file, target, throttle);
      progress.onFile(file);
    }
    FileTrees.forceAll(target);
    snapshots.moveIntoPlace(target, position);
    LOG.info("fetched snapshot {}: {} files, {} bytes over the network", snapshots.path(position),
        manifest.files().size(),
        throttle.bytes);
    return position;
  }

  /** How far the current attempt is, as a clause; empty between attempts. Thread-safe. */
  public Optional<String> progress() {
    return progress.describe();
  }

  /** Deletes the leftovers of failed attempts. Do not call during a fetch. */
  public void deleteLeftovers() throws IOException {
    deleteAllExcept(Set.of());
  }

  /**
   * An earlier attempt may have fetched a different snapshot; files that this one lacks would only waste disk space.
   */
  private void deleteStaleFiles(Manifest manifest, Path target) throws IOException {
    Set<Path> expected = manifest.files().stream().map(file -> target.resolve(file.name())).collect(Collectors.toSet());
    List<Path> existing;
    try (Stream<Path> found = Files.walk(target)) {
      existing = found.filter(Files::isRegularFile).toList();
    }
    for (Path file : existing) {
      if (!expected.contains(file)) {
        Files.delete(file);
      }
    }
    deleteAllExcept(
        Stream.concat(Stream.of(target), manifest.files().stream().map(this::partialFile)).collect(Collectors.toSet()));
  }

  private void deleteAllExcept(Set<Path> kept) throws IOException {
    if (!Files.isDirectory(temporary)) {
      return;
    }
    try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(temporary, LEFTOVER_GLOB)) {
      for (Path one : leftovers) {
        if (!kept.contains(one)) {
          FileTrees.delete(one);
        }
      }
    }
  }

  /**
   * The path of an incomplete file. It is named by its content, so that another file's partial download is never
   * resumed.
   */
  private Path partialFile(Manifest.Entry file) {
    return temporary.resolve(PARTIAL_FILE_PREFIX + file.size() + "." + HexFormat.of().toHexDigits(file.checksum()));
  }

  private void fetchFile(PeerChannel channel, RaftPosition position, Manifest.Entry file, Path target,
      Throttle throttle)
      throws IOException {
    Path destination = target.resolve(file.name());
    Files.createDirectories(Optional.ofNullable(destination.getParent()).orElse(target));
    if (file.matches(destination)) {
      return;
    }
    Files.deleteIfExists(destination);
    for (Path local : localCopies(file.name())) {
      if (file.matches(local)) {
        Files.createLink(destination, local);
        return;
      }
    }
    Path partialFile = partialFile(file);
    try (FileChannel out = FileChannel.open(partialFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (out.size() >= file.size()) {
        // Complete but wrong: start over.
        out.truncate(0);
      }
      long offset = out.size();
      while (offset < file.size()) {
        byte[] chunk = fetchChunk(channel,
            SnapshotService.readRequest(position, file.name(), offset, SnapshotService.MAX_CHUNK_BYTES));
        if (chunk.length == 0) {
          throw new IOException("snapshot file " + file.name() + " ends at " + offset + " instead of " + file.size());
        }
        ByteBuffer bytes = ByteBuffer.wrap(chunk);
        while (bytes.hasRemaining()) {
          offset += out.write(bytes, offset);
        }
        progress.onPartialFile(offset);
        throttle.acquire(chunk.length);
      }
    }
    if (!file.matches(partialFile)) {
      Files.delete(partialFile);
      throw new IOException("checksum mismatch in downloaded snapshot file " + file.name());
    }
    Files.move(partialFile, destination, StandardCopyOption.ATOMIC_MOVE);
  }

  private List<Path> localCopies(String name) throws IOException {
    List<Path> copies = new ArrayList<>();
    for (RaftPosition local : snapshots.list()) {
      copies.add(snapshots.path(local).resolve(name));
    }
    return copies;
  }

  /** Retries this peer before trying another, whose snapshot has different files and would restart the download. */
  private static byte[] fetchChunk(PeerChannel channel, byte[] request) {
    for (int attempt = 1;; attempt++) {
      try {
        return ClientCalls.blockingUnaryCall(channel.forCall(), Grpc.READ_METHOD,
            CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(CHUNK_TIMEOUT), request);
      } catch (StatusRuntimeException e) {
        if (attempt == CHUNK_ATTEMPTS || Thread.currentThread().isInterrupted()
            || e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
          throw e;
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100L << attempt));
    }
  }

  /** Keeps the average rate below a limit. */
  private static final class Throttle {
    private final long bytesPerSecond;
    private final long start = System.nanoTime();
    private long bytes;

    Throttle(long bytesPerSecond) {
      this.bytesPerSecond = bytesPerSecond;
    }

    void acquire(int more) {
      bytes += more;
      long due = (long) (bytes * 1e9 / bytesPerSecond);
      LockSupport.parkNanos(due - (System.nanoTime() - start));
    }
  }
}
