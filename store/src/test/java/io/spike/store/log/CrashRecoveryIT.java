package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.files.FileTrees;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Mutation;
import io.spike.store.rocks.DiskStep;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.CrashImage;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills a replica at every {@link DiskStep}, where it changes its files. Each crash image is reopened and receives the
 * rest of the Raft log, starting from the latest snapshot, as a restarted node does.
 */
@DisplayName("Invariant 4: an acknowledged write is never lost and never applied twice, wherever the store is killed")
@Tag("faults")
class CrashRecoveryIT {

  /** Crash images per step. Opening one takes about 100 ms. */
  private static final int IMAGES = Integer.getInteger("spike.kill.images", 3);
  private static final int ENTRIES = 120;
  private static final long MINUTE = 60L * 1_000_000_000;

  @TempDir
  Path directory;

  /** A crash image, and the last Raft index that the store had received. */
  private record Crash(DiskStep step, Path image, long lastIndex) {}

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2})
  void crashAtAnyDiskOperationRecoversToSameState(long seed) throws IOException {
    Map<Long, byte[]> roots = new HashMap<>(Map.of(-1L, LogState.EMPTY.root()));
    try (StoreFixture live = StoreFixture.initialized(directory.resolve("live"));
        CrashingReplica crashing = new CrashingReplica(directory.resolve("node"), directory.resolve("images"),
            new Random(seed))) {
      live.createTenant("pepsi");
      Random random = new Random(seed);
      for (int i = 0; i < ENTRIES; i++) {
        live.apply(proposals(live, random));
        if (random.nextInt(12) == 0) {
          live.clock += 7 * MINUTE;
        }
      }
      try (EventStore reference = EventStore.open(directory.resolve("reference"))) {
        for (StoreFixture.Applied applied : live.raftLog) {
          reference.replica().apply(applied.at(), applied.batch());
          roots.put(applied.at().index(), reference.state().root());
        }
      }
      crashing.run(live);
      assertThat(crashing.killed).extracting(Crash::step).containsAll(EnumSet.allOf(DiskStep.class));
      for (Crash killed : crashing.killed) {
        assertRecovers(killed, live, roots);
      }
    }
  }

  private static byte[][] proposals(StoreFixture live, Random random) {
    List<byte[]> proposals = new ArrayList<>();
    for (int n = 1 + random.nextInt(4); n > 0; n--) {
      String path = "p" + random.nextInt(8);
      proposals.add(live.encrypt(random.nextInt(2), switch (random.nextInt(6)) {
        case 0 -> Mutation.of(path, new SecretCommand.DeleteVersions(List.of()));
        case 1 -> Mutation.of(path, new SecretCommand.UndeleteVersions(List.of(1L)));
        case 2 -> Mutation.of(path, new SecretCommand.DestroyVersions(List.of()));
        default -> StoreFixture.write(path, "{\"n\":\"" + random.nextLong() + "\"}");
      }));
    }
    return proposals.toArray(byte[][]::new);
  }

  /** Starts as a node does: a snapshot that is ahead of the store replaces it, then the Raft log is applied. */
  private static void assertRecovers(Crash killed, StoreFixture live, Map<Long, byte[]> roots) throws IOException {
    String description = "killed " + killed.step + " in " + killed.image;
    List<Path> snapshots = CrashingReplica.snapshots(killed.image);
    long purged = snapshots.isEmpty() ? -1 : CrashingReplica.index(snapshots.getLast());
    try (EventStore store = EventStore.open(killed.image.resolve("store"))) {
      if (store.state().raftPosition().index() < purged) {
        assertThat(killed.step).as(description).isIn(CrashingReplica.STEPS_BEFORE_SNAPSHOT_INSTALL);
        store.replica().replaceWith(snapshots.getLast());
      }
      long applied = store.state().raftPosition().index();
      assertThat(applied).as(description).isBetween(purged, killed.lastIndex);
      assertThat(store.state().root()).as(description).isEqualTo(roots.get(applied));
      for (StoreFixture.Applied next : live.raftLog.subList((int) applied + 1, live.raftLog.size())) {
        store.replica().apply(next.at(), next.batch());
      }
      assertThat(store.state().root()).as(description).isEqualTo(live.store.state().root());
      assertThat(store.state().position()).as(description).isEqualTo(live.store.state().position());
      assertThat(store.log().tree().root(store.state().sequence())).as(description)
          .isEqualTo(live.store.log().tree().root(store.state().sequence()));
      live.unseal(store);
      for (int tenant : store.state().tenants().keySet()) {
        for (int i = 0; i < 8; i++) {
          assertThat(value(store, tenant, "p" + i)).as(description).isEqualTo(live.value(tenant, "p" + i, 0));
        }
      }
    }
    try (Stream<Path> left = Files.list(killed.image)) {
      assertThat(left.map(path -> path.getFileName().toString())).as(description).isSubsetOf("store", "snapshots",
          "tmp");
    }
  }

  private static String value(EventStore store, int tenant, String path) {
    return store.secrets().find(tenant, path).flatMap(s -> s.live(0)).flatMap(SecretValueAccess.of(store)::value)
        .map(String::new)
        .orElse("");
  }

  @Test
  void sealingAndUnsealingChangeNoFile() {
    List<DiskStep> steps = new ArrayList<>();
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("live"), steps::add)) {
      f.put(0, "a", "{}");
      steps.clear();
      f.store.sealManager().seal();
      f.unseal(f.store);
      assertThat(f.value(0, "a", 0)).isEqualTo("{}");
      assertThat(steps).isEmpty();
    }
  }

  /** A sealed replica with snapshots that saves crash images while it keeps running. */
  private static final class CrashingReplica implements AutoCloseable {

    /** At these steps the store may still be behind the latest snapshot. */
    static final List<DiskStep> STEPS_BEFORE_SNAPSHOT_INSTALL = List.of(DiskStep.SUCCESSOR_READY,
        DiskStep.BEFORE_FLUSH, DiskStep.AFTER_FLUSH);

    private final Path home;
    private final Path images;
    private final Random random;
    private final Map<DiskStep, Integer> seen = new EnumMap<>(DiskStep.class);
    private final List<Crash> killed = new ArrayList<>();
    private EventStore store;
    private long lastIndex = -1;

    CrashingReplica(Path home, Path images, Random random) throws IOException {
      this.home = Files.createDirectories(home);
      this.images = Files.createDirectories(images);
      this.random = random;
      this.store = open();
    }

    private EventStore open() throws IOException {
      return EventStore.open(home.resolve("store"), this::at);
    }

    /** Saves the first occurrence of each step, and a random sample of later ones. */
    private void at(DiskStep step) throws IOException {
      int before = seen.merge(step, 1, Integer::sum) - 1;
      long taken = killed.stream().filter(k -> k.step == step).count();
      if (before == 0 || taken < IMAGES && random.nextInt(step == DiskStep.AFTER_BATCH ? 20 : 3) == 0) {
        Path image = images.resolve(killed.size() + "-" + step);
        CrashImage.take(home, image);
        killed.add(new Crash(step, image, lastIndex));
      }
    }

    /** Applies the Raft log, interleaved with snapshots, compactions, restarts and installs. */
    void run(StoreFixture source) throws IOException {
      int next = 0;
      while (next < source.raftLog.size()) {
        switch (random.nextInt(12)) {
          case 0 -> snapshot();
          case 1 -> store.log().purgeRemoved();
          case 2 -> {
            store.close();
            store = open();
          }
          case 3 -> next = install(source, next);
          default -> {
            StoreFixture.Applied applied = source.raftLog.get(next++);
            lastIndex = applied.at().index();
            store.replica().apply(applied.at(), applied.batch());
          }
        }
      }
    }

    private void snapshot() throws IOException {
      if (lastIndex < 0) {
        return;
      }
      Path fresh = home.resolve("tmp");
      FileTrees.delete(fresh);
      adopt(fresh, store.replica().copyTo(fresh));
    }

    private void adopt(Path fresh, RaftPosition at) throws IOException {
      Path target = Files.createDirectories(home.resolve("snapshots")).resolve(Long.toString(at.index()));
      if (!Files.exists(target)) {
        Files.move(fresh, target);
      }
    }

    /** Skips some entries and installs a snapshot from a peer that has them. */
    private int install(StoreFixture source, int next) throws IOException {
      int to = Math.min(source.raftLog.size(), next + 1 + random.nextInt(6));
      Path other = home.resolveSibling("peer-" + to);
      Path fresh = home.resolve("tmp");
      FileTrees.delete(fresh);
      try (EventStore peer = EventStore.open(other)) {
        for (StoreFixture.Applied applied : source.raftLog.subList(0, to)) {
          peer.replica().apply(applied.at(), applied.batch());
        }
        adopt(fresh, peer.replica().copyTo(fresh));
      }
      FileTrees.delete(other);
      lastIndex = to - 1;
      store.replica().replaceWith(snapshots(home).getLast());
      return to;
    }

    static long index(Path snapshot) {
      return Long.parseLong(snapshot.getFileName().toString());
    }

    /** Oldest first. */
    static List<Path> snapshots(Path home) throws IOException {
      if (!Files.exists(home.resolve("snapshots"))) {
        return List.of();
      }
      try (Stream<Path> all = Files.list(home.resolve("snapshots"))) {
        return all.sorted(Comparator.comparingLong(CrashingReplica::index)).toList();
      }
    }

    @Override
    public void close() {
      store.close();
    }
  }
}
