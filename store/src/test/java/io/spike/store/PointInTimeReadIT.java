package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.entry.Entry;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.PastSecret;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An as-of read returns what a live read returned at that position. */
@Tag("faults")
class PointInTimeReadIT {

  @TempDir
  Path directory;

  /** What a reader saw at one position: each secret, each readable version's value, all paths. */
  private record Snapshot(long sequence, long logTime, Map<String, Secret> secrets, Map<String, String> values,
      List<String> paths, boolean pepsi) {}

  private static Mutation write(String path, String json, int maxVersions) {
    return Mutation.of(path, new SecretCommand.WriteSecret(OptionalLong.empty(), maxVersions),
        json.getBytes(StandardCharsets.UTF_8));
  }

  /** Mixes writes, deletes, undeletes, destroys, drops and prunes, some in multi-command proposals. */
  @Test
  void readAtPastPositionReturnsWhatLiveReadReturnedThen() {
    comparePastAndLiveReads(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5, 6, 7, 8})
  @Tag("nightly")
  void moreSeedsAgree(long seed) {
    comparePastAndLiveReads(seed);
  }

  private void comparePastAndLiveReads(long seed) {
    Random random = new Random(seed);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      List<Snapshot> history = new ArrayList<>();
      for (int i = 0; i < 350; i++) {
        if (i == 40) {
          f.createTenant("pepsi");
          history.add(snapshot(f));
        }
        long before = f.store.state().sequence();
        f.prune();
        if (f.store.state().sequence() > before) {
          history.add(snapshot(f));
          before = f.store.state().sequence();
        }
        f.clock += random.nextInt(50) == 0 ? PruneDecider.HISTORY_PERIOD_NANOS : random.nextInt(1000);
        Mutation[] mutations = new Mutation[1 + (random.nextInt(4) == 0 ? random.nextInt(3) : 0)];
        for (int n = 0; n < mutations.length; n++) {
          mutations[n] = mutation(random, i);
        }
        f.apply(f.encrypt(0, "r" + i, mutations));
        if (f.store.state().sequence() > before) {
          history.add(snapshot(f));
        }
      }
      assertThat(history).hasSizeGreaterThan(150);
      Snapshot previous = null;
      for (Snapshot seen : history) {
        assertSame(f, seen, f.store.history().asOf(seen.sequence()));
        assertThat(f.store.history().sequenceAt(seen.logTime(), f.store.state())).isEqualTo(seen.sequence());
        if (previous != null) {
          for (long inside = previous.sequence() + 1; inside < seen.sequence(); inside++) {
            assertSame(f, previous, f.store.history().asOf(inside));
          }
        }
        previous = seen;
      }
    }
  }

  private static Mutation mutation(Random random, int i) {
    int secret = random.nextInt(4);
    String path = "p" + secret;
    List<Long> versions = random.nextInt(4) == 0
        ? List.of()
        : random.longs(1 + random.nextInt(3), 0, 12).boxed().toList();
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> Mutation.of(path, new SecretCommand.DeleteVersions(versions));
      case 3, 4 -> Mutation.of(path, new SecretCommand.UndeleteVersions(versions));
      case 5 -> Mutation.of(path, new SecretCommand.DestroyVersions(versions));
      case 6 -> Mutation.of(path, new SecretCommand.WriteWithMaxVersions(1 + random.nextInt(10)),
          ("{\"i\":\"" + i + "\"}").getBytes(StandardCharsets.UTF_8));
      default -> secret == 1 || random.nextInt(4) == 0
          ? imported(random, path, 1 + i / 35 + random.nextInt(2), 1 + 3 * secret)
          : write(path, "{\"i\":\"" + i + "\"}", 1 + 3 * secret);
    };
  }

  /** Imports with gaps in the version numbers, some of them rejected, and unordered timestamps. */
  private static Mutation imported(Random random, String path, long version, int maxVersions) {
    byte[] json = ("{\"v\":\"" + version + "\"}").getBytes(StandardCharsets.UTF_8);
    return Mutation.of(path, new SecretCommand.ImportSecret(version, 1 + random.nextInt(1_000_000),
        1 + random.nextInt(1_000_000), maxVersions), json);
  }

  private static Snapshot snapshot(StoreFixture f) {
    Map<String, Secret> secrets = new TreeMap<>();
    Map<String, String> values = new TreeMap<>();
    for (int i = 0; i < 4; i++) {
      String path = "p" + i;
      f.store.secrets().find(0, path).ifPresent(secret -> secrets.put(path, secret));
      for (long version = 0; version < 12; version++) {
        values.put(path + "@" + version, f.value(0, path, version));
      }
    }
    return new Snapshot(f.store.state().sequence(), f.store.state().logTime(), secrets, values,
        f.store.secrets().paths("", f.store.state()), f.store.tenants().number("pepsi").isPresent());
  }

  private static void assertSame(StoreFixture f, Snapshot seen, PointInTimeView past) {
    assertThat(past.sequence()).isEqualTo(seen.sequence());
    assertThat(past.paths("")).isEqualTo(seen.paths());
    assertThat(past.tenant("pepsi").isPresent()).isEqualTo(seen.pepsi());
    assertThat(past.tenant("")).isPresent();
    for (int i = 0; i < 4; i++) {
      String path = "p" + i;
      assertThat(past.secret(0, path)).isEqualTo(Optional.ofNullable(seen.secrets().get(path)));
      for (long version = 0; version < 12; version++) {
        String then = seen.values().get(path + "@" + version);
        Optional<Secret.Version> found = past.version(0, path, version);
        Optional<String> value = found.flatMap(SecretValueAccess.of(f.store)::value)
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        if (found.isPresent() && value.isEmpty()) {
          assertThat(then).as("a value destroyed since").isNotEmpty();
        } else {
          assertThat(value.orElse("")).isEqualTo(then);
        }
      }
    }
  }

  @Test
  void readAtPastPositionReportsMaxVersionsOfThatTime() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      for (int max : List.of(10, 2, 5)) {
        f.accept(f.encrypt(0, Mutation.of("a", new SecretCommand.WriteWithMaxVersions(max), new byte[]{'{', '}'})));
      }
      f.accept(f.encrypt(0, Mutation.of("a", new SecretCommand.DeleteVersions(List.of()))));
      long last = f.store.state().sequence();
      assertThat(LongStream.rangeClosed(last - 3, last)
          .map(sequence -> f.store.history().asOf(sequence).secret(0, "a").orElseThrow().maxVersions()))
          .containsExactly(10L, 2L, 5L, 5L);
    }
  }

  @Test
  void timestampResolvesToLatestEntryAtOrBeforeIt() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      List<Long> times = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        f.clock += 1000;
        f.put(0, "a", "{}");
        times.add(f.store.state().logTime());
      }
      long first = f.store.state().sequence() - 39;
      for (int i = 0; i < 40; i++) {
        assertThat(f.store.history().sequenceAt(times.get(i), f.store.state())).isEqualTo(first + i);
        assertThat(f.store.history().sequenceAt(times.get(i) + 500, f.store.state())).isEqualTo(first + i);
        assertThat(f.store.history().sequenceAt(times.get(i) - 1, f.store.state())).isEqualTo(first + i - 1);
      }
      assertThat(f.store.history().sequenceAt(0, f.store.state())).isZero();
      assertThat(f.store.history().sequenceAt(Long.MAX_VALUE, f.store.state())).isEqualTo(first + 39);
    }
  }

  @Test
  void positionOutsideLogIsRejected() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      assertThatThrownBy(() -> f.store.history().asOf(0)).hasMessage("sequence 0 is outside the applied range, 1 to 2");
      assertThatThrownBy(() -> f.store.history().asOf(3)).hasMessage("sequence 3 is outside the applied range, 1 to 2");
    }
  }

  /** Counts log reads, which are the cost of an as-of read: two more than a live read for each later rewrite. */
  @Test
  void recentVersionIsFoundWithoutScanningSecretHistory() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      for (int i = 0; i < 500; i++) {
        f.put(0, "long", "{\"i\":\"" + i + "\"}");
      }
      long then = f.store.state().sequence();
      f.put(0, "long", "{}");
      AtomicInteger reads = new AtomicInteger();
      Secret head = f.store.secrets().find(0, "long").orElseThrow();
      PastSecret past = PastSecret.of(head, then, at -> readCounted(f, at, reads)).orElseThrow();
      assertThat(past.liveVersion(0).orElseThrow().number()).isEqualTo(500);
      assertThat(reads).as("for the current value").hasValue(1);
      assertThat(past.state().versions()).hasSize(10);
      assertThat(reads).as("for the whole state: the retained versions").hasValue(11);
      reads.set(0);
      assertThat(PastSecret.of(head, head.firstSequence() - 1, at -> readCounted(f, at, reads))).isEmpty();
      assertThat(reads).as("for a position before the secret existed").hasValue(0);
    }
  }

  private static Entry readCounted(StoreFixture f, long sequence, AtomicInteger reads) {
    reads.incrementAndGet();
    return f.store.log().entry(sequence).orElseThrow();
  }
}
