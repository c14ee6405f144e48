package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.PayloadType;
import io.spike.store.log.EventLogReplay;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scan of the log finds and prunes values that have been unreadable for the history retention period. */
class PrunableValuesTest {

  private static final long DAY = 24L * 60 * 60 * 1_000_000_000;

  @TempDir
  Path directory;

  @Test
  void prunesOnlyValuesDeletedOrEvictedLongerThanRetention() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      long dropped = put(f, pepsi, "db");
      long hidden = put(f, pepsi, "db");
      long undeleted = put(f, pepsi, "db");
      long live = LongStream.range(0, 8).map(_ -> put(f, pepsi, "db")).max().orElseThrow();
      long other = put(f, 0, "db");
      long deletedAgain = put(f, 0, "db");
      f.accept(f.encrypt(pepsi, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(2L, 3L)))));
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(1L, 2L)))));
      f.clock += DAY;
      f.accept(f.encrypt(pepsi, Mutation.of("db", new SecretCommand.UndeleteVersions(List.of(3L)))));
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(2L)))));
      f.clock += PruneDecider.HISTORY_PERIOD_NANOS - DAY;
      long recent = put(f, 0, "db");
      long then = f.store.state().sequence();
      f.prune();
      assertThat(withValue(f, dropped, hidden, other)).isEmpty();
      assertThat(withValue(f, undeleted, live, deletedAgain, recent)).containsExactly(undeleted, live, deletedAgain,
          recent);
      assertThat(f.store.log().entry(then + 1).orElseThrow().event())
          .isEqualTo(new SecretEvent.SecretPruned(List.of(1L), List.of(other)));
      assertThat(f.store.log().entry(then + 2).orElseThrow().event())
          .isEqualTo(new SecretEvent.SecretPruned(List.of(2L), List.of(dropped, hidden)));
      long end = f.store.state().sequence();
      assertThat(end).isEqualTo(then + 2);
      f.prune();
      assertThat(f.store.state().sequence()).as("nothing is left to prune").isEqualTo(end);
      assertThat(EventLogReplay.replay(f.store.log(), end, directory.resolve("replay")).root())
          .isEqualTo(f.store.state().root());
    }
  }

  @Test
  void pointInTimeReadOfPrunedVersionHasNoValue() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      long then = put(f, 0, "db");
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(1L)))));
      f.clock += PruneDecider.HISTORY_PERIOD_NANOS;
      put(f, 0, "other");
      assertThat(f.store.history().asOf(then).version(0, "db", 0).flatMap(f.store.secrets()::value)).isPresent();
      f.prune();
      assertThat(f.store.history().asOf(then).version(0, "db", 0)).as("the version was readable at that position")
          .isPresent();
      assertThat(f.store.history().asOf(then).version(0, "db", 0).flatMap(f.store.secrets()::value)).isEmpty();
    }
  }

  @Test
  void batchedLogScanFindsEachPrunableValueExactlyOnce() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      List<Long> dropped = new ArrayList<>();
      for (int i = 0; i < 1200; i++) {
        dropped.add(put(f, 0, "db"));
      }
      dropped.subList(dropped.size() - 10, dropped.size()).clear();
      f.clock += PruneDecider.HISTORY_PERIOD_NANOS;
      put(f, 0, "other");
      long end = f.store.prunableValues().newestPrunableSequence(f.store.state());
      assertThat(end).isEqualTo(f.store.state().sequence() - 1);
      List<Long> found = new ArrayList<>();
      int steps = 0;
      for (long at = 0; at < end; steps++) {
        PrunableValues.ScanResult step = f.store.prunableValues().scan(at, end, 500);
        step.mutations().values().forEach(
            mutations -> mutations
                .forEach(mutation -> found.addAll(((SecretCommand.PruneVersions) mutation.command()).entries())));
        at = step.upTo();
      }
      assertThat(steps).isEqualTo(3);
      assertThat(found).isEqualTo(dropped);
    }
  }

  private static long put(StoreFixture f, int tenant, String path) {
    f.put(tenant, path, "{}");
    return f.store.state().sequence();
  }

  private static List<Long> withValue(StoreFixture f, long... entries) {
    return LongStream.of(entries).filter(entry -> f.store.log().hasPayload(entry, PayloadType.VALUE)).boxed().toList();
  }
}
