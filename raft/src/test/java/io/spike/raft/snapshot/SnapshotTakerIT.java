package io.spike.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.FileReplica;
import io.spike.raft.RaftFiles;
import io.spike.raft.TestCluster;
import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.read.AppliedWaiters;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("faults")
class SnapshotTakerIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long EVERY_BYTES = 10_000;
  private static final long EVERY_ENTRIES = 5;

  /** A replica without Ratis. Its own apply thread takes one snapshot for each released permit. */
  private static final class StandaloneNode implements SnapshotTaker.Group, AutoCloseable {
    private final ExecutorService applyThread = Executors.newSingleThreadExecutor(
        Thread.ofPlatform().daemon().name("applies").factory());
    private final Semaphore permits = new Semaphore(0);
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong index = new AtomicLong();
    private final FileReplica replica;
    private final SnapshotDirectory snapshots;
    private final SnapshotTaker taker;
    private volatile boolean installing;
    private volatile boolean earlierTimerFires;

    StandaloneNode(Path directory) throws IOException {
      RaftSettings settings = RaftSettings
          .of(UUID.randomUUID(), "a", List.of(new Member("a", "127.0.0.1:1")), directory.resolve("raft"))
          .withSnapshots(EVERY_BYTES, EVERY_ENTRIES, 0);
      Executor executor = task -> Thread.ofVirtual().start(task);
      replica = new FileReplica(directory.resolve("live"));
      snapshots = new SnapshotDirectory(directory.resolve("sm"), directory.resolve("tmp"));
      taker = new SnapshotTaker(settings, replica, snapshots, new AppliedWaiters(replica, executor, () -> {}), this,
          bytes::get,
          executor);
    }

    /** Applies this many entries, as Ratis does. */
    void apply(int entries) {
      applyAsync(entries).join();
    }

    /** Queues the entries behind the apply thread's pending work. */
    CompletableFuture<Void> applyAsync(int entries) {
      return CompletableFuture.runAsync(() -> {
        for (int i = 0; i < entries; i++) {
          long at = index.getAndIncrement();
          byte[] batch = BatchFrame.encode(at, List.of(("r" + at).getBytes(StandardCharsets.UTF_8)));
          try {
            replica.apply(new RaftPosition(1, at), batch);
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        }
      }, applyThread);
    }

    @Override
    public CompletableFuture<Long> snapshot(Duration limit) {
      requests.incrementAndGet();
      if (earlierTimerFires) {
        earlierTimerFires = false;
        return CompletableFuture.failedFuture(new TimeoutIOException("not taken within 60000ms"));
      }
      return CompletableFuture.supplyAsync(() -> {
        permits.acquireUninterruptibly();
        try {
          return snapshots.takeSnapshot(replica).index();
        } catch (IOException e) {
          throw new CompletionException(e);
        }
      }, applyThread);
    }

    @Override
    public long lastStartedIndex() {
      return replica.appliedPosition().index();
    }

    @Override
    public boolean isReadyLeader() {
      return true;
    }

    @Override
    public void appendEmptyEntry() {
      apply(1);
    }

    @Override
    public boolean isInstallingSnapshot() {
      return installing;
    }

    @Override
    public void close() {
      taker.close();
      permits.release(1000);
      // Wait for pending writes before the directory is deleted.
      applyThread.close();
      replica.close();
    }
  }

  @Test
  void preparationDoesNotBlockApplyThread(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply(1);
      node.permits.release();
      // Entries applied during preparation are included in the snapshot.
      node.replica.onPrepare(() -> node.apply(2));
      assertThat(node.taker.takeSnapshot().join()).isEqualTo(2);
      assertThat(node.snapshots.newest().index()).isEqualTo(2);
      assertThat(node.replica.checkpointSteps()).containsExactly("prepare on raft-snapshots-a",
          "checkpoint on applies");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void snapshotIsTakenEvenIfPreparationFails(boolean diskFailure, @TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply(3);
      node.permits.release();
      node.replica.onPrepare(() -> {
        if (diskFailure) {
          throw new IOException("no space left");
        }
        throw new IllegalStateException("closed");
      });
      assertThat(node.taker.takeSnapshot().join()).isEqualTo(2);
    }
  }

  @Test
  void preparationIsSkippedWithoutNewEntries(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply(1);
      node.permits.release(2);
      node.taker.takeSnapshot().join();
      assertThat(node.taker.takeSnapshot().join()).isZero();
      assertThat(node.replica.checkpointSteps()).hasSize(2);
    }
  }

  @Test
  void concurrentRequestsGetSeparateSequentialSnapshots(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply(1);
      CompletableFuture<Long> first = node.taker.takeSnapshot();
      CompletableFuture<Long> second = node.taker.takeSnapshot();
      Awaitility.await().atMost(TIMEOUT).until(() -> node.requests.get() == 1);
      node.replica.onPrepare(() -> node.apply(1));
      CompletableFuture<Void> more = node.applyAsync(1);
      node.permits.release();
      assertThat(first.join()).isZero();
      more.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
      node.permits.release();
      assertThat(second.join()).isPositive();
      assertThat(node.requests.get()).isEqualTo(2);
    }
  }

  @Test
  void reachingByteOrEntryThresholdTriggersExactlyOneSnapshot(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply((int) EVERY_ENTRIES - 1);
      node.taker.takeIfDue();
      node.bytes.set(EVERY_BYTES - 1);
      node.taker.takeIfDue();
      assertThat(node.requests.get()).isZero();

      node.apply(1);
      node.installing = true;
      node.taker.takeIfDue();
      assertThat(node.requests.get()).isZero();
      node.installing = false;
      node.taker.takeIfDue();
      node.taker.takeIfDue();
      node.permits.release();
      Awaitility.await().atMost(TIMEOUT).until(() -> node.snapshots.newest().index() == EVERY_ENTRIES - 1);
      // Requests are served in order, so a duplicate would have been counted by now.
      node.permits.release();
      node.taker.takeSnapshot().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
      assertThat(node.requests.get()).isEqualTo(2);

      node.bytes.set(EVERY_BYTES);
      node.apply(1);
      // watch() has no effect until the previous request has completed.
      Awaitility.await().atMost(TIMEOUT).until(() -> {
        node.taker.takeIfDue();
        return node.requests.get() == 3;
      });
      node.permits.release();
      Awaitility.await().atMost(TIMEOUT).until(() -> node.snapshots.newest().index() == EVERY_ENTRIES);
    }
  }

  @Test
  void requestForSnapshotBeyondIndexAdvancesLogAndTakesSnapshot(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply(1);
      node.permits.release();
      node.taker.takeSnapshotAfter(3);
      assertThat(node.snapshots.newest().index()).isGreaterThan(3);
      assertThat(node.replica.checkpointSteps()).first().asString().startsWith("prepare on ");
    }
  }

  @Test
  void snapshotFailedByStaleRatisTimeoutIsRetried(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply(3);
      node.permits.release();
      node.earlierTimerFires = true;
      assertThat(node.taker.takeSnapshot()).succeedsWithin(TIMEOUT).isEqualTo(2L);
      assertThat(node.requests).hasValue(2);
    }
  }

  @Test
  void closeFailsPendingRequests(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.apply(1);
      List<CompletableFuture<Long>> waiting = List.of(node.taker.takeSnapshot(), node.taker.takeSnapshot(),
          node.taker.takeSnapshot());
      Awaitility.await().atMost(TIMEOUT).until(() -> node.requests.get() == 1);
      node.taker.close();
      for (CompletableFuture<Long> request : waiting) {
        assertThatThrownBy(request::join).hasCauseInstanceOf(UnavailableException.class)
            .hasMessageContaining("this node is shutting down");
      }
      assertThatThrownBy(() -> node.taker.takeSnapshot().join()).hasMessageContaining("this node is shutting down");
      assertThatThrownBy(node.taker::replaceSnapshots).isInstanceOf(IOException.class)
          .hasMessageContaining("this node is shutting down");
    }
  }

  @Test
  void oldSnapshotsAreHiddenThenDeletedInBackground(@TempDir Path directory) throws IOException {
    try (StandaloneNode node = new StandaloneNode(directory)) {
      node.permits.release(3);
      for (int i = 0; i < 3; i++) {
        node.apply(1);
        node.taker.takeSnapshot().join();
      }
      Path scratch = directory.resolve("tmp");
      node.snapshots.cleanupOldSnapshots(keep(2));
      assertThat(node.snapshots.list()).hasSize(2);
      assertThat(scratch).isDirectoryContaining("glob:**retired.*");
      node.taker.takeIfDue();
      Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> assertThat(scratch).isEmptyDirectory());
      assertThat(node.snapshots.deleteAllButNewest()).isTrue();
      assertThat(node.snapshots.list()).singleElement().extracting(RaftPosition::index).isEqualTo(2L);
      assertThat(scratch).isEmptyDirectory();
    }
  }

  /** Ratis calls this on every append, while another thread may be deleting the files. */
  @Test
  void getLatestSnapshotDoesNotReadFiles(@TempDir Path directory) throws IOException {
    SnapshotDirectory snapshots = new SnapshotDirectory(directory.resolve("sm"), directory.resolve("tmp"));
    assertThat(snapshots.getLatestSnapshot()).isNull();
    Path complete = Files.createDirectories(directory.resolve("complete"));
    snapshots.moveIntoPlace(complete, new RaftPosition(2, 7));
    snapshots.refresh();
    Files.delete(snapshots.path(new RaftPosition(2, 7)));
    SnapshotInfo newest = Objects.requireNonNull(snapshots.getLatestSnapshot());
    assertThat(newest.getTermIndex()).isEqualTo(TermIndex.valueOf(2, 7));
  }

  private static SnapshotRetentionPolicy keep(int number) {
    return new SnapshotRetentionPolicy() {
      @Override
      public int getNumSnapshotsRetained() {
        return number;
      }
    };
  }

  @Test
  void snapshotIsPreparedInBackgroundAndTakenOnApplyThread(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, TestCluster::stableLeader)) {
      String name = cluster.leader();
      cluster.write(name, "something to cover");
      int before = cluster.replica(name).checkpointSteps().size();
      long covered = cluster.node(name).files().triggerSnapshot().join();
      assertThat(covered).isEqualTo(cluster.node(name).status().appliedIndex());
      List<String> steps = cluster.replica(name).checkpointSteps();
      assertThat(steps.subList(before, steps.size())).hasSize(2).first().asString()
          .isEqualTo("prepare on raft-snapshots-" + name);
      assertThat(steps.getLast()).startsWith("checkpoint on ").contains("StateMachineUpdater");
    }
  }

  @Test
  void snapshotCoversAcknowledgedWriteStillBeingApplied(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, TestCluster::stableLeader)) {
      String leader = cluster.leader();
      RaftFiles files = cluster.node(leader).files();
      CompletableFuture<Boolean> storeWrite;
      long before;
      int attempt = 0;
      // Occasionally Ratis applies an entry before it knows the request, and then acknowledges it only afterwards.
      do {
        cluster.replica(leader).afterDecision(() -> {});
        cluster.write(leader, "before-" + attempt);
        cluster.read(leader);
        before = files.triggerSnapshot().join();
        storeWrite = new CompletableFuture<Boolean>().completeOnTimeout(true, 4, TimeUnit.SECONDS);
        cluster.replica(leader).afterDecision(storeWrite::join);
        cluster.write(leader, "acknowledged-" + attempt);
      } while (storeWrite.isDone() && ++attempt < 5);

      CompletableFuture<Long> snapshot = files.triggerSnapshot();
      assertThat(snapshot.copy()).failsWithin(Duration.ofMillis(200)).withThrowableOfType(TimeoutException.class);
      storeWrite.complete(true);
      assertThat(snapshot.join()).isGreaterThan(before);
    }
  }
}
