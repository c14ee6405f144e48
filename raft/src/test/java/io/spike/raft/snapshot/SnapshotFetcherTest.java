package io.spike.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.marker.ReceivedFilesMarkerTest;
import io.spike.raft.marker.ReceivedFilesTracker;
import io.spike.raft.peer.Grpc;
import io.spike.raft.peer.PeerChannel;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.testkit.BoundarySizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptors;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests one node's fetcher against the snapshots of node "a". */
class SnapshotFetcherTest {

  private static final RaftPosition AT = new RaftPosition(3, 500);
  private static final UUID GROUP = UUID.randomUUID();

  @TempDir
  private Path directory;
  private SnapshotDirectory source;
  private SnapshotDirectory own;
  private ReceivedFilesTracker inheritance;
  private SnapshotFetcher fetcher;
  private Server server;
  private final AtomicInteger lists = new AtomicInteger();
  private final AtomicInteger chunks = new AtomicInteger();
  private int failingChunk = -1;
  private final List<String> progress = new CopyOnWriteArrayList<>();

  /** Counts requests and fails one chunk. */
  private final ServerInterceptor interceptor = new ServerInterceptor() {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
        ServerCallHandler<Q, A> next) {
      fetcher.progress().ifPresent(progress::add);
      boolean list = call.getMethodDescriptor().getFullMethodName().equals(Grpc.NEWEST_METHOD.getFullMethodName());
      if ((list ? lists : chunks).getAndIncrement() == failingChunk && !list) {
        call.close(Status.UNAVAILABLE.withDescription("not now"), new Metadata());
        return new ServerCall.Listener<>() {};
      }
      return next.startCall(call, headers);
    }
  };

  @BeforeEach
  void start() throws IOException {
    source = new SnapshotDirectory(directory.resolve("a/sm"), directory.resolve("a/tmp"));
    own = new SnapshotDirectory(directory.resolve("b/sm"), directory.resolve("b/tmp"));
    inheritance = new ReceivedFilesTracker(
        ReceivedFilesMarkerTest.settings(Files.createDirectories(directory.resolve("b"))));
    server = NettyServerBuilder.forPort(0).addService(ServerInterceptors.intercept(
        new SnapshotService(source, _ -> {}).definition(), interceptor, Grpc.requireTarget(GROUP, "a"))).build()
        .start();
    fetcher = new SnapshotFetcher(own, directory.resolve("b/tmp"), 100 << 20, inheritance,
        peer -> new PeerChannel("127.0.0.1:" + server.getPort(), null, Grpc.addressedTo(GROUP, peer), () -> null));
  }

  @AfterEach
  void stop() {
    server.shutdownNow();
  }

  /** Creates a snapshot with one file at this position. */
  private static Path adopt(SnapshotDirectory snapshots, RaftPosition at, String name, byte[] content)
      throws IOException {
    Path files = snapshots.getTmpDir().toPath().resolve("content");
    Path file = files.resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, content);
    snapshots.moveIntoPlace(files, at);
    snapshots.refresh();
    return snapshots.path(at).resolve(name);
  }

  private static byte[] random(int size) {
    byte[] bytes = new byte[size];
    new Random(7).nextBytes(bytes);
    return bytes;
  }

  private List<String> scratch() throws IOException {
    try (Stream<Path> left = Files.list(directory.resolve("b/tmp"))) {
      return left.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Test
  void deletingOldSnapshotWaitsOnlyBrieflyForStalledDownload() throws IOException {
    AtomicLong now = new AtomicLong();
    SnapshotDirectory snapshots = new SnapshotDirectory(directory.resolve("c/sm"), directory.resolve("c/tmp"),
        now::get);
    RaftPosition served = new RaftPosition(1, 100);
    adopt(snapshots, served, "file", random(10));
    adopt(snapshots, AT, "file", random(20));
    snapshots.markInUse(served);

    assertThat(snapshots.deleteAllButNewest()).isFalse();
    now.set(TimeUnit.SECONDS.toNanos(6));
    assertThat(snapshots.deleteAllButNewest()).isTrue();
  }

  @Test
  void fetchResumesPartialFileAndDeletesLeftovers() throws IOException {
    byte[] big = random(3_500_000);
    Path theirs = adopt(source, AT, "deep/big", big);
    Path scratch = Files.createDirectories(directory.resolve("b/tmp"));
    Files.write(scratch.resolve("install.part.3500000." + String.format("%08x", Manifest.crc(theirs))),
        Arrays.copyOf(big, 3_000_000));
    Files.write(scratch.resolve("install.part.77.00000001"), new byte[50]);
    Files.write(Files.createDirectories(scratch.resolve("install.files")).resolve("other"), new byte[50]);
    Files.write(Files.createDirectories(scratch.resolve("install.3_450")).resolve("big"), new byte[50]);

    assertThat(fetcher.fetch(400, List.of("a"))).isEqualTo(AT);
    assertThat(own.path(AT).resolve("deep/big")).hasBinaryContent(big);
    assertThat(own.path(AT).resolve("other")).doesNotExist();
    assertThat(chunks).as("half a MiB was missing").hasValue(1);
    assertThat(scratch()).isEmpty();
    assertThat(inheritance.lastTransferId()).isNotZero();

    Files.write(scratch.resolve("install.part.77.00000001"), new byte[50]);
    Files.createDirectories(scratch.resolve("install.files"));
    fetcher.deleteLeftovers();
    assertThat(scratch()).isEmpty();
  }

  @Test
  void reportsProgressOnlyWhileFetching() throws IOException {
    adopt(source, AT, "big", random(4 << 20));

    fetcher.fetch(400, List.of("a"));

    assertThat(progress).containsSubsequence("waiting for a to prepare a snapshot",
        "copying a snapshot from a: 0.0 of 4.0 MiB (0%)", "copying a snapshot from a: 2.0 of 4.0 MiB (50%)");
    assertThat(fetcher.progress()).isEmpty();
  }

  @Test
  void fileAlreadyInLocalSnapshotIsHardLinkedInsteadOfDownloaded() throws IOException {
    adopt(source, AT, "same", random(100));
    Path mine = adopt(own, new RaftPosition(2, 100), "same", random(100));
    fetcher.fetch(400, List.of("a"));
    assertThat(Files.isSameFile(mine, own.path(AT).resolve("same"))).isTrue();
    assertThat(chunks).hasValue(0);
  }

  @Test
  void fileSharedWithLiveStoreIsNeverOverwritten() throws IOException {
    byte[] mine = random(100);
    byte[] theirs = random(200);
    Path shared = adopt(own, new RaftPosition(2, 100), "000007.sst", mine);
    adopt(source, AT, "000007.sst", theirs);
    // Left by an interrupted fetch from another peer, whose file matched the local one.
    Files.createLink(Files.createDirectories(directory.resolve("b/tmp/install.files")).resolve("000007.sst"), shared);
    fetcher.fetch(400, List.of("a"));
    assertThat(own.path(AT).resolve("000007.sst")).hasBinaryContent(theirs);
    assertThat(shared).hasBinaryContent(mine);
  }

  @Test
  void failedChunkIsRetriedOnSamePeer() throws IOException {
    adopt(source, AT, "big", random(3_500_000));
    failingChunk = 2;
    fetcher.fetch(400, List.of("a", "b"));
    assertThat(chunks).as("four chunks and one retry").hasValue(5);
    assertThat(lists).hasValue(1);
  }

  @Test
  void requestAddressedToAnotherNodeIsRejected() {
    assertThatThrownBy(() -> fetcher.fetch(400, List.of("b"))).hasMessageContaining("this is node a");
  }

  @Test
  void fileSizesAroundChunkLimitArriveIntact() throws IOException {
    long index = 0;
    for (int size : BoundarySizes.around(1, SnapshotService.MAX_CHUNK_BYTES, 2 * SnapshotService.MAX_CHUNK_BYTES)) {
      RaftPosition at = new RaftPosition(3, ++index);
      adopt(source, at, "file", BoundarySizes.bytes(size));

      assertThat(fetcher.fetch(index - 1, List.of("a"))).isEqualTo(at);

      assertThat(Files.readAllBytes(own.path(at).resolve("file"))).isEqualTo(BoundarySizes.bytes(size));
      own.refresh();
    }
  }
}
