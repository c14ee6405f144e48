package io.spike.store.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test pauses the first read of one tenant, and acts as the apply thread meanwhile. */
class TenantLoaderTest {

  private static final int SLOW = 1;
  private static final int OTHER = 2;

  private final List<String> projection = new CopyOnWriteArrayList<>();
  private final AtomicInteger reads = new AtomicInteger();
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
  private LogStore log;
  private KeyRing keys;
  private TenantAvailability availability;
  private TenantLoader loader;
  private CompletableFuture<?> loading;

  @BeforeEach
  void startLoad(@TempDir Path directory) throws IOException {
    log = LogStore.open(directory);
    keys = new KeyRing(log, RootKeys.of(new RootKey(Crypto.randomKey(), Crypto.random(16), 1)), new TenantHeldKeys(),
        new SkippedEntries());
    availability = new TenantAvailability(log, keys);
    loader = new TenantLoader("test", availability, _ -> {
      int read = reads.incrementAndGet();
      if (started.complete(true)) {
        resumed.join();
      }
      return () -> projection.add("read " + read);
    });
    loader.defer(SLOW);
    loader.defer(OTHER);
    loader.update(SLOW, () -> projection.add("already in the rows"));
    loading = CompletableFuture.runAsync(() -> loader.load(SLOW), work -> Thread.ofVirtual().start(work));
    started.join();
  }

  @AfterEach
  void close() {
    keys.close();
    log.close();
  }

  private void finishLoad() {
    resumed.complete(true);
    loading.join();
  }

  @Test
  void changesDuringLoadAreReplayedInOrder() {
    loader.update(SLOW, () -> projection.add("first"));
    loader.update(SLOW, () -> projection.add("second"));
    assertThat(projection).isEmpty();
    finishLoad();
    loader.update(SLOW, () -> projection.add("third"));
    loader.load(SLOW);

    assertThat(projection).containsExactly("read 1", "first", "second", "third");
  }

  @Test
  void slowLoadDoesNotBlockOtherTenants() {
    loader.load(OTHER);
    assertThat(projection).containsExactly("read 2");
    finishLoad();
  }

  @Test
  void loadIsRepeatedIfTenantWasSealedAndUnsealed() {
    availability.beginTransition(SLOW);
    loader.reset(SLOW, true, projection::clear);
    availability.endTransition(SLOW);
    finishLoad();

    assertThat(projection).containsExactly("read 2");
  }

  @Test
  void loadIsDiscardedWhileKeysAreBeingWiped() {
    availability.beginTransition(SLOW);
    finishLoad();

    assertThat(projection).isEmpty();
  }

  @Test
  void loadFailsIfStoreWasSealed() {
    keys.close();

    assertThatThrownBy(this::finishLoad).hasCauseInstanceOf(SealedException.class);
    assertThat(projection).isEmpty();
  }

  @Test
  void failedLoadIsRepeatedByNextReader() {
    resumed.completeExceptionally(new IllegalStateException("broken on purpose"));
    assertThatThrownBy(loading::join).hasCauseInstanceOf(SealedException.class);
    loader.update(SLOW, () -> projection.add("in the rows by the next load"));
    loader.load(SLOW);

    assertThat(projection).containsExactly("read 2");
  }

  @Test
  void readAcrossTransitionFails() {
    finishLoad();

    assertThatThrownBy(() -> availability.read(SLOW, () -> {
      availability.beginTransition(SLOW);
      availability.endTransition(SLOW);
      return projection;
    })).isInstanceOf(SealedException.class);
  }
}
