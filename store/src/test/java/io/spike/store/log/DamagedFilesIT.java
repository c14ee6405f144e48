package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.spike.store.EventStore;
import io.spike.store.entry.PayloadType;
import io.spike.store.files.FileTrees;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Damages one file of a closed store. The store must either fail and name the file, or return a state that it once had.
 * An older state is safe, because the Raft log or a snapshot brings it up to date.
 */
@Tag("faults")
class DamagedFilesIT {

  private static final int VARIANTS = Integer.getInteger("spike.damage.bits", 3);

  @TempDir
  Path directory;

  enum Damage {
    /** Only the first half remains. */
    TRUNCATED {
      @Override
      byte[] of(byte[] file, Random random) {
        return Arrays.copyOf(file, file.length / 2);
      }
    },
    /** The last bytes are missing. */
    CUT_SHORT {
      @Override
      byte[] of(byte[] file, Random random) {
        return Arrays.copyOf(file, file.length - 1 - random.nextInt(Math.min(60, file.length)));
      }
    },
    EMPTY {
      @Override
      byte[] of(byte[] file, Random random) {
        return new byte[0];
      }
    },
    /** One range never reached the disk. */
    TORN {
      @Override
      byte[] of(byte[] file, Random random) {
        byte[] torn = file.clone();
        int from = random.nextInt(file.length);
        Arrays.fill(torn, from, Math.min(file.length, from + 512), (byte) 0);
        return torn;
      }
    },
    BIT_FLIPPED {
      @Override
      byte[] of(byte[] file, Random random) {
        byte[] flipped = file.clone();
        flipped[random.nextInt(file.length)] ^= (byte) (1 << random.nextInt(8));
        return flipped;
      }
    };

    abstract byte[] of(byte[] file, Random random);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("nightly")
  void corruptFileIsReportedOrStoreOpensInValidState(Damage damage) throws IOException {
    Path intact = directory.resolve("sound");
    Map<Long, String> states = history(intact);
    Random random = new Random(damage.ordinal());
    int refused = 0;
    for (String name : files(intact, "CURRENT", "MANIFEST-", "OPTIONS-", ".sst")) {
      for (int i = 0; i < (damage == Damage.TRUNCATED || damage == Damage.EMPTY ? 1 : VARIANTS); i++) {
        Path victim = directory.resolve("victim");
        FileTrees.delete(victim);
        FileTrees.copy(intact, victim, _ -> false);
        byte[] before = Files.readAllBytes(victim.resolve(name));
        byte[] after = damage.of(before, random);
        Files.write(victim.resolve(name), after);
        String outcome = read(victim, states);
        if (!outcome.isEmpty()) {
          refused++;
          assertThat(outcome).as(name + " " + damage).startsWith("store " + victim).contains(name)
              .doesNotContain("\n");
        }
        assertThat(outcome.isEmpty() && !name.startsWith("OPTIONS") && damage == Damage.EMPTY)
            .as("an empty %s is accepted", name).isFalse();
      }
    }
    assertThat(refused).isGreaterThan(2);
  }

  @Test
  void missingFileIsReportedAndNotRecreated() throws IOException {
    Path intact = directory.resolve("sound");
    history(intact);
    for (String name : files(intact, "CURRENT", "MANIFEST-", ".sst")) {
      Path victim = directory.resolve("victim");
      FileTrees.delete(victim);
      FileTrees.copy(intact, victim, _ -> false);
      Files.delete(victim.resolve(name));
      List<String> left = files(victim, "CURRENT", "MANIFEST-", ".sst");
      IOException refused = catchThrowableOfType(IOException.class, () -> EventStore.open(victim));
      assertThat(refused).as(name).hasMessageStartingWith("store " + victim + " cannot be opened: ");
      assertThat(refused.getMessage()).contains(name);
      assertThat(files(victim, "CURRENT", "MANIFEST-", ".sst")).isEqualTo(left);
    }
  }

  /** Fills a store and returns a digest of each state that it flushed, by Raft index. */
  private static Map<Long, String> history(Path path) throws IOException {
    Map<Long, String> states = new TreeMap<>(Map.of(-1L, ""));
    try (StoreFixture f = StoreFixture.initialized(path)) {
      // Too few rounds to trigger compaction, so every file in the directory is needed.
      for (int round = 0; round < 2; round++) {
        for (int i = 0; i < 25; i++) {
          f.put(0, "p" + i, "{\"value\":\"" + "x".repeat(100) + round + "\"}");
        }
        f.accept(f.encrypt(0, Mutation.of("p1", new SecretCommand.DestroyVersions(List.of()))));
        Path copy = path.resolveSibling("copy-" + round);
        f.store.replica().copyTo(copy);
        states.put(f.store.state().raftPosition().index(), digest(f.store.log()));
      }
    }
    return states;
  }

  /** Opens and reads the whole store. Returns the error, or an empty string if the store has an earlier valid state. */
  private static String read(Path victim, Map<Long, String> states) {
    try (EventStore store = EventStore.open(victim)) {
      long index = store.state().raftPosition().index();
      String found = index < 0 ? "" : digest(store.log());
      assertThat(states).as("state of " + victim).containsEntry(index, found);
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    } catch (UncheckedIOException e) {
      return String.valueOf(Objects.requireNonNull(e.getCause()).getMessage());
    }
  }

  private static String digest(LogStore log) {
    MessageDigest sum = sha256();
    LogState state = log.state();
    sum.update(state.root());
    for (long sequence = 1; sequence <= state.sequence(); sequence++) {
      sum.update(log.entryBytes(sequence).orElseThrow());
      for (PayloadType part : PayloadType.values()) {
        log.payload(sequence, part).ifPresent(sum::update);
      }
    }
    for (int share = 0; share < LogStore.PARTITIONS; share++) {
      log.forEachFirstEntry(0, share, sequence -> sum.update(Long.toString(sequence).getBytes(StandardCharsets.UTF_8)));
    }
    sum.update(log.tree().root(state.sequence()));
    return HexFormat.of().formatHex(sum.digest());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<String> files(Path store, String... kinds) throws IOException {
    try (Stream<Path> all = Files.list(store)) {
      return all.map(path -> path.getFileName().toString())
          .filter(name -> Stream.of(kinds).anyMatch(kind -> name.startsWith(kind) || name.endsWith(kind))).sorted()
          .toList();
    }
  }
}
