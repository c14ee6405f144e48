package io.spike.raft.snapshot;

import io.spike.raft.peer.Grpc;
import io.spike.store.log.Replica.RaftPosition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves snapshots to peers: the newest snapshot's manifest, then chunks of its files on request. Thread-safe. */
public final class SnapshotService {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotService.class);
  /** Largest chunk in one response. */
  static final int MAX_CHUNK_BYTES = 1 << 20;

  /** Makes a snapshot that covers more than an index, when this node can; may block for seconds. */
  @FunctionalInterface
  public interface Creator {
    void takeSnapshotAfter(long index) throws IOException;
  }

  private final SnapshotDirectory snapshots;
  private final Creator creator;
  private final ReentrantLock lock = new ReentrantLock();
  /** Guarded by lock. */
  private final ChecksumCache checksums = new ChecksumCache();
  /** The manifest last served; guarded by lock. */
  private @Nullable Manifest cachedManifest;

  public SnapshotService(SnapshotDirectory snapshots, Creator creator) {
    this.snapshots = snapshots;
    this.creator = creator;
  }

  /** The service to register on the Raft port. */
  public ServerServiceDefinition definition() {
    return ServerServiceDefinition.builder(Grpc.SNAPSHOTS_SERVICE)
        .addMethod(Grpc.NEWEST_METHOD,
            ServerCalls.asyncUnaryCall((request, response) -> serve(response, () -> handleNewest(request))))
        .addMethod(Grpc.READ_METHOD,
            ServerCalls.asyncUnaryCall((request, response) -> serve(response, () -> handleRead(request))))
        .build();
  }

  /** Encodes a request for the newest snapshot that covers more than {@code index}. */
  public static byte[] newestRequest(long index) {
    return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
  }

  /** Encodes a request for a chunk of a file; the response is shorter only at the end of the file. */
  static byte[] readRequest(RaftPosition at, String name, long offset, int length) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeLong(at.term());
    out.writeLong(at.index());
    out.writeUTF(name);
    out.writeLong(offset);
    out.writeInt(length);
    return bytes.toByteArray();
  }

  private byte[] handleNewest(byte[] request) throws IOException {
    long afterIndex = new DataInputStream(new ByteArrayInputStream(request)).readLong();
    if (snapshots.newest().index() <= afterIndex) {
      creator.takeSnapshotAfter(afterIndex);
    }
    RaftPosition at = snapshots.newest();
    if (at.index() <= afterIndex) {
      throw new IOException(
          "this node's latest snapshot at index " + at.index() + " is not newer than index " + afterIndex);
    }
    snapshots.markInUse(at);
    return manifest(at).encode();
  }

  private Manifest manifest(RaftPosition at) throws IOException {
    lock.lock();
    try {
      if (cachedManifest == null || !cachedManifest.position().equals(at)) {
        checksums.nextSnapshot();
        cachedManifest = Manifest.of(at, snapshots.path(at), file -> {
          // Checksumming a large store takes longer than an unused snapshot is kept.
          snapshots.markInUse(at);
          return checksums.of(file);
        });
      }
      return cachedManifest;
    } finally {
      lock.unlock();
    }
  }

  private byte[] handleRead(byte[] request) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(request));
    RaftPosition at = new RaftPosition(in.readLong(), in.readLong());
    // The constructor rejects names that escape the snapshot directory.
    Manifest.Entry requested = new Manifest.Entry(in.readUTF(), 0, 0);
    long offset = in.readLong();
    int length = Math.clamp(in.readInt(), 0, MAX_CHUNK_BYTES);
    snapshots.markInUse(at);
    Path file = snapshots.path(at).resolve(requested.name());
    ByteBuffer chunk = ByteBuffer.allocate(length);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      int read = 0;
      while (chunk.hasRemaining() && read >= 0) {
        read = channel.read(chunk, offset + chunk.position());
      }
    }
    return Arrays.copyOf(chunk.array(), chunk.position());
  }

  private interface Response {
    byte[] get() throws IOException;
  }

  private static void serve(StreamObserver<byte[]> out, Response response) {
    try {
      byte[] content = response.get();
      out.onNext(content);
      out.onCompleted();
    } catch (IOException | RuntimeException e) {
      LOG.debug("a peer's request for a snapshot failed", e);
      out.onError(Status.UNAVAILABLE.withDescription(String.valueOf(e.getMessage())).asRuntimeException());
    }
  }
}
