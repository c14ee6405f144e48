package io.spike.store.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogState;
import io.spike.store.log.StoredEntry;
import io.spike.store.projection.ProjectionProgress.State;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Optional projections that are slow, fail or are rebuilt while writes continue. */
@Timeout(60)
class ProjectionsTest {

  @TempDir
  Path directory;
  private StoreFixture f;

  /** Records the sequences that it receives, after running the {@code before} hook. */
  private static class RecordingProjection implements Projection {

    private final String name;
    private final List<Long> sequences = new ArrayList<>();
    int rebuilt;

    RecordingProjection(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public synchronized long position() {
      return sequences.isEmpty() ? 0 : sequences.getLast();
    }

    @Override
    public synchronized void rebuild(LogState now) {
      sequences.clear();
      rebuilt++;
    }

    void before(StoredEntry next) {}

    @Override
    public void apply(List<? extends StoredEntry> entries) {
      for (StoredEntry each : entries) {
        before(each);
        synchronized (this) {
          sequences.add(each.header().sequence());
          notifyAll();
        }
      }
    }

    synchronized void await(long position, int rebuilds) throws InterruptedException {
      while (position() < position || rebuilt < rebuilds) {
        wait();
      }
    }

    synchronized List<Long> sequences() {
      return List.copyOf(sequences);
    }
  }

  @BeforeEach
  void start() {
    f = StoreFixture.initialized(directory.resolve("a"));
  }

  @AfterEach
  void close() {
    f.close();
  }

  private ProjectionProgress progress(String name) {
    return f.store.projections().progress().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  private long newest() {
    return f.store.state().sequence();
  }

  private void assertComplete(RecordingProjection projection) throws InterruptedException {
    projection.await(newest(), 0);
    assertThat(projection.sequences()).containsExactlyElementsOf(LongStream.rangeClosed(1, newest()).boxed().toList());
  }

  @Test
  void slowProjectionBlocksNothingAndReportsLag() throws InterruptedException {
    CountDownLatch busy = new CountDownLatch(1);
    CountDownLatch go = new CountDownLatch(1);
    RecordingProjection slow = new RecordingProjection("slow") {
      @Override
      void before(StoredEntry next) {
        busy.countDown();
        uninterruptibly(go);
      }
    };
    RecordingProjection quick = new RecordingProjection("quick");
    f.store.projections().add(slow);
    f.store.projections().add(quick);
    busy.await();
    for (int i = 0; i < 50; i++) {
      f.put(0, "p" + i, "{}");
    }
    assertThat(f.store.secrets().paths("p", f.store.state())).hasSize(50);
    assertComplete(quick);
    assertThat(progress("slow")).isEqualTo(new ProjectionProgress("slow", State.BUILDING, 0, newest(), ""));
    go.countDown();
    assertComplete(slow);
  }

  @Test
  void failedProjectionReportsFaultAndResumes() throws InterruptedException {
    List<ProjectionProgress> seen = new ArrayList<>();
    RecordingProjection failing = new RecordingProjection("failing") {
      private int attempts;

      @Override
      void before(StoredEntry next) {
        if (next.header().sequence() == 3) {
          attempts++;
          seen.add(progress("failing"));
          if (attempts == 1) {
            throw new IllegalStateException("an index is full");
          } else if (attempts == 2) {
            throw new StackOverflowError();
          }
        }
      }
    };
    RecordingProjection other = new RecordingProjection("other");
    f.put(0, "a", "{}");
    f.store.projections().add(other);
    f.store.projections().add(failing);
    f.put(0, "b", "{}");
    assertComplete(other);
    assertComplete(failing);
    assertThat(seen).extracting(ProjectionProgress::state).containsExactly(State.BUILDING, State.FAILED, State.FAILED);
    assertThat(seen).extracting(ProjectionProgress::error).containsExactly("",
        "java.lang.IllegalStateException: an index is full", "java.lang.StackOverflowError");
  }

  @Test
  void rebuildDuringWritesCatchesUp() throws InterruptedException {
    RecordingProjection projection = new RecordingProjection("index");
    f.store.projections().add(projection);
    for (int i = 1; i <= 200; i++) {
      f.put(0, "p" + i % 7, "{}");
      if (i % 50 == 0) {
        f.store.projections().rebuild("index");
        projection.await(1, i / 50);
      }
    }
    assertComplete(projection);
    assertThat(projection.rebuilt).isEqualTo(4);
  }

  @Test
  void projectionNeedingKeysWaitsForUnseal() throws InterruptedException {
    CountDownLatch refused = new CountDownLatch(1);
    List<String> paths = new ArrayList<>();
    List<State> seen = new ArrayList<>();
    f.put(0, "a", "{}");
    f.store.sealManager().seal();
    RecordingProjection reader = new RecordingProjection("reader") {
      @Override
      void before(StoredEntry next) {
        if (refused.getCount() == 0) {
          seen.add(progress("reader").state());
        }
        try {
          f.store.history().descriptor(next.header().sequence()).ifPresent(opened -> paths.add(opened.path()));
        } catch (SealedException e) {
          refused.countDown();
          throw e;
        }
      }
    };
    f.store.projections().add(reader);
    refused.await();
    f.unseal(f.store);
    assertComplete(reader);
    assertThat(paths).contains("a");
    assertThat(seen.getFirst()).isEqualTo(State.SEALED);
  }

  @Test
  void snapshotInstallRebuildsProjectionOnlyIfLogDiffers() throws InterruptedException, IOException {
    RecordingProjection projection = new RecordingProjection("index");
    f.put(0, "a", "{}");
    f.store.projections().add(projection);
    assertComplete(projection);
    f.store.replica().copyTo(directory.resolve("same"));
    f.store.replica().replaceWith(directory.resolve("same"));
    f.unseal(f.store);
    f.put(0, "b", "{}");
    assertComplete(projection);
    assertThat(projection.rebuilt).isZero();

    try (StoreFixture other = StoreFixture.initialized(directory.resolve("b"))) {
      for (int i = 0; i < 20; i++) {
        other.put(0, "p" + i, "{}");
      }
      other.store.replica().copyTo(directory.resolve("other"));
    }
    f.store.sealManager().seal();
    f.store.replica().replaceWith(directory.resolve("other"));
    projection.await(newest(), 1);
    assertComplete(projection);
  }

  @Test
  void duplicateNameIsRejected() {
    f.store.projections().add(new RecordingProjection("index"));
    assertThatThrownBy(() -> f.store.projections().add(new RecordingProjection("index")))
        .isInstanceOf(IllegalArgumentException.class).hasMessage("projection index is already registered");
  }

  private static void uninterruptibly(CountDownLatch latch) {
    try {
      if (!latch.await(60, TimeUnit.SECONDS)) {
        throw new IllegalStateException("the latch was not released");
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
