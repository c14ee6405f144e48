package io.spike.raft.snapshot;

import io.spike.raft.marker.Inheritance;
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
 * Brings a snapshot of a peer onto this disk. What was fetched stays in the scratch directory when the connection breaks,
 * and the next attempt goes on behind it, as far as the snapshot that it finds has the same files; files that an own snapshot has with
 * the same size and checksum are linked, not fetched. One fetch at a time.
 *
 * <p>A file appears under its name by a rename, and is never written again: it may be shared with an own snapshot, and the live store.
 */
public final class SnapshotFetcher {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);
  private static final int ATTEMPTS = 5;
  private static final int PIECE_ATTEMPTS = 5;
  /** Reading a large store for its checksums may take a while; a peer that has ended is noticed long before. */
  private static final Duration LIST_LIMIT = Duration.ofMinutes(15);
  private static final Duration PIECE_LIMIT = Duration.ofSeconds(20);
  /** Names of all that a fetch leaves in the scratch directory. */
  private static final String REMAINS = "install.*";
  /** Whole files of the snapshot that is being fetched. */
  private static final String WHOLE = "install.files";
  /** Start of the name of the one file that is not whole yet; its size and checksum follow. */
  private static final String PART = "install.part.";

  private final SnapshotDirectory snapshots;
  private final Path temporary;
  private final long bytesPerSecond;
  private final Inheritance inheritance;
  private final Function<String, PeerChannel> connect;

  /**
   * @param temporary scratch directory on the same file system as the snapshots
   * @param inheritance is told before anything is fetched
   * @param connect opens a channel of its own, so that bulk data is not in front of questions
   */
  public SnapshotFetcher(SnapshotDirectory snapshots, Path temporary, long bytesPerSecond, Inheritance inheritance,
      Function<String, PeerChannel> connect) {
    this.snapshots = snapshots;
    this.temporary = temporary;
    this.bytesPerSecond = bytesPerSecond;
    this.inheritance = inheritance;
    this.connect = connect;
  }

  /**
   * Fetches and keeps a snapshot; blocks.
   *
   * @param moreThan it must cover a greater Raft index
   * @param peers in the order in which to ask, the leader first
   * @return what it covers
   */
  public RaftPosition fetch(long moreThan, List<String> peers) throws IOException {
    IOException failure = new IOException("there is no peer to ask");
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      for (String peer : peers) {
        try (PeerChannel channel = connect.apply(peer)) {
          return fetchFrom(channel, moreThan);
        } catch (IOException | StatusRuntimeException | IllegalArgumentException e) {
          failure = new IOException("node " + peer + ": " + e.getMessage(), e);
          LOG.info("snapshot beyond Raft index {} not fetched: {}", moreThan, failure.getMessage());
        }
        if (Thread.interrupted()) {
          throw new IOException("given up, since another node leads or this one closes");
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200L << attempt));
    }
    throw failure;
  }

  private RaftPosition fetchFrom(PeerChannel channel, long moreThan) throws IOException {
    Manifest manifest = Manifest.decode(ClientCalls.blockingUnaryCall(channel.forCall(), Grpc.NEWEST,
        CallOptions.DEFAULT.withDeadlineAfter(LIST_LIMIT), SnapshotService.askNewest(moreThan)));
    RaftPosition at = manifest.at();
    if (at.index() <= moreThan) {
      throw new IOException("its snapshot covers " + at.index() + ", not more than " + moreThan);
    }
    if (Files.exists(snapshots.path(at))) {
      return at;
    }
    inheritance.begin("a snapshot came from another node, which may not have erased what was destroyed");
    Path target = temporary.resolve(WHOLE);
    Files.createDirectories(target);
    dropOthers(manifest, target);
    Pace pace = new Pace(bytesPerSecond);
    for (Manifest.Entry file : manifest.files()) {
      fetchFile(channel, at, file, target, pace);
    }
    FileTrees.forceAll(target);
    snapshots.adopt(target, at);
    LOG.info("fetched snapshot {}: {} files, {} bytes over the network", snapshots.path(at), manifest.files().size(),
        pace.bytes);
    return at;
  }

  /** Deletes what attempts that came to nothing have left. Not while one is under way. */
  public void dropRemains() throws IOException {
    dropBut(Set.of());
  }

  /** An earlier attempt may have found another snapshot: what this one does not have would only fill the disk. */
  private void dropOthers(Manifest manifest, Path target) throws IOException {
    Set<Path> wanted = manifest.files().stream().map(file -> target.resolve(file.name())).collect(Collectors.toSet());
    List<Path> there;
    try (Stream<Path> found = Files.walk(target)) {
      there = found.filter(Files::isRegularFile).toList();
    }
    for (Path file : there) {
      if (!wanted.contains(file)) {
        Files.delete(file);
      }
    }
    dropBut(Stream.concat(Stream.of(target), manifest.files().stream().map(this::part)).collect(Collectors.toSet()));
  }

  private void dropBut(Set<Path> kept) throws IOException {
    if (!Files.isDirectory(temporary)) {
      return;
    }
    try (DirectoryStream<Path> remains = Files.newDirectoryStream(temporary, REMAINS)) {
      for (Path one : remains) {
        if (!kept.contains(one)) {
          FileTrees.delete(one);
        }
      }
    }
  }

  /** Where a file is until it is whole; its content names it, so that no other one's start is taken for its own. */
  private Path part(Manifest.Entry file) {
    return temporary.resolve(PART + file.size() + "." + HexFormat.of().toHexDigits(file.checksum()));
  }

  private void fetchFile(PeerChannel channel, RaftPosition at, Manifest.Entry file, Path target, Pace pace)
      throws IOException {
    Path place = target.resolve(file.name());
    Files.createDirectories(Optional.ofNullable(place.getParent()).orElse(target));
    if (file.matches(place)) {
      return;
    }
    Files.deleteIfExists(place);
    for (Path own : ownCopies(file.name())) {
      if (file.matches(own)) {
        Files.createLink(place, own);
        return;
      }
    }
    Path part = part(file);
    try (FileChannel out = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (out.size() >= file.size()) {
        // All of it is there and does not match: from the start.
        out.truncate(0);
      }
      long offset = out.size();
      while (offset < file.size()) {
        byte[] piece = piece(channel, SnapshotService.askRead(at, file.name(), offset, SnapshotService.MAX_PIECE));
        if (piece.length == 0) {
          throw new IOException("snapshot file " + file.name() + " ends at " + offset + " instead of " + file.size());
        }
        ByteBuffer bytes = ByteBuffer.wrap(piece);
        while (bytes.hasRemaining()) {
          offset += out.write(bytes, offset);
        }
        pace.took(piece.length);
      }
    }
    if (!file.matches(part)) {
      Files.delete(part);
      throw new IOException("snapshot file " + file.name() + " arrived with a wrong checksum");
    }
    Files.move(part, place, StandardCopyOption.ATOMIC_MOVE);
  }

  private List<Path> ownCopies(String name) throws IOException {
    List<Path> copies = new ArrayList<>();
    for (RaftPosition own : snapshots.list()) {
      copies.add(snapshots.path(own).resolve(name));
    }
    return copies;
  }

  /** Asks this peer again before another one is asked, whose snapshot has other files: all would begin anew. */
  private static byte[] piece(PeerChannel channel, byte[] question) {
    for (int attempt = 1;; attempt++) {
      try {
        return ClientCalls.blockingUnaryCall(channel.forCall(), Grpc.READ,
            CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(PIECE_LIMIT), question);
      } catch (StatusRuntimeException e) {
        if (attempt == PIECE_ATTEMPTS || Thread.currentThread().isInterrupted()
            || e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
          throw e;
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100L << attempt));
    }
  }

  /** Keeps the average rate below a limit. */
  private static final class Pace {
    private final long bytesPerSecond;
    private final long start = System.nanoTime();
    private long bytes;

    Pace(long bytesPerSecond) {
      this.bytesPerSecond = bytesPerSecond;
    }

    void took(int more) {
      bytes += more;
      long due = (long) (bytes * 1e9 / bytesPerSecond);
      LockSupport.parkNanos(due - (System.nanoTime() - start));
    }
  }
}
