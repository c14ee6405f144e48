package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.MetaFiles;
import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages one Ratis file while its node is down: the vote, the member list or a closed log segment. Either the damage
 * is detected and the file is named, so that the node can be replaced with the leader's approval, or it is harmless:
 * term, vote, members and all entries are unchanged. {@code RaftLogIntegrityTest} covers a torn tail of the open segment.
 *
 * <p>A failure message includes the seed; rerun it with {@code -Dspike.damage.seed}.
 */
@Tag("faults")
class DamagedRaftFilesIT {

  private static final int VARIANTS = Integer.getInteger("spike.damage.bits", 3);
  private static final long SEED = Long.getLong("spike.damage.seed", 1);
  private static final int REQUESTS = 60;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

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
    },
    /** One range holds random bytes. */
    OVERWRITTEN {
      @Override
      byte[] of(byte[] file, Random random) {
        byte[] other = file.clone();
        byte[] noise = new byte[1 + random.nextInt(64)];
        random.nextBytes(noise);
        int from = random.nextInt(file.length);
        System.arraycopy(noise, 0, other, from, Math.min(noise.length, file.length - from));
        return other;
      }
    };

    abstract byte[] of(byte[] file, Random random);

    /** The number of random variants to test. */
    int variants() {
      return this == TRUNCATED || this == EMPTY ? 1 : VARIANTS;
    }
  }

  /** The state that a node would load from a Raft directory. */
  private record Contents(MetaFiles.Vote vote, Map<Long, String> entries) {

    static Contents of(Path log, long last) throws IOException {
      Map<Long, String> entries = new TreeMap<>();
      for (long index = LogCheck.firstIndex(log); index <= last; index++) {
        Optional<byte[]> entry = LogCheck.readEntry(log, index);
        entries.put(index, entry.map(HexFormat.of()::formatHex).orElse("none"));
      }
      return new Contents(MetaFiles.readVote(log.resolve("raft-meta")).orElseThrow(), entries);
    }
  }

  /**
   * @param purged whether the membership entries were purged from the log by a snapshot
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("nightly")
  void corruptRaftFileIsReportedOrLeavesRaftStateIntact(boolean purged, @TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory.resolve("cluster"),
        settings -> settings.withSnapshots(1 << 30, 1_000_000, 0).withSegmentBytes(64 << 10))) {
      String name = cluster.follower();
      if (purged) {
        fill(cluster, name, 0);
        cluster.node(name).files().triggerSnapshot().join();
        Awaitility.await().atMost(TIMEOUT).until(() -> cluster.node(name).files().firstLogIndex() > REQUESTS / 2);
      }
      fill(cluster, name, purged ? REQUESTS : 0);
      RaftPosition applied = cluster.replica(name).appliedPosition();
      long last = applied.index();
      cluster.kill(name);
      Path intact = Optional.ofNullable(cluster.log(name).getParent()).orElseThrow();
      Contents before = Contents.of(intact.resolve("current"), last);
      assertThat(before.entries()).doesNotContainValue("none");
      byte[] members = MetaFiles.readConfiguration(intact.resolve("current")).orElseThrow();
      assertThat(LogCheck.findDamage(intact.resolve("current"))).isEmpty();

      int found = 0;
      List<String> files = files(intact.resolve("current"));
      assertThat(files).hasSizeGreaterThan(4);
      for (String file : files) {
        for (Damage damage : EnumSet.allOf(Damage.class)) {
          for (int i = 0; i < damage.variants(); i++) {
            long seed = SEED + i;
            Path victim = directory.resolve("victim");
            FileTrees.delete(victim);
            Path log = copy(intact, victim);
            byte[] whole = Files.readAllBytes(log.resolve(file));
            byte[] damaged = damage.of(whole, new Random(seed * 31 + file.hashCode()));
            Files.write(log.resolve(file), damaged);
            String description = file + " " + damage + " by seed " + seed;
            Optional<String> outcome = outcome(log, applied);
            assertThat(log.resolve(file)).as(description).hasBinaryContent(damaged);
            if (outcome.isPresent()) {
              found++;
              assertThat(outcome.get()).as(description).contains(log.resolve(file).toString()).doesNotContain("\n");
            } else {
              Contents after = Contents.of(log, last);
              byte[] membersAfter = MetaFiles.readConfiguration(log).orElseThrow();
              // Ratis takes a later configuration from the log.
              boolean isSuperseded = !purged && MetaFiles.configurationIndex(membersAfter).orElseThrow() < MetaFiles
                  .configurationIndex(members).orElseThrow();
              assertThat(isSuperseded || MetaFiles.haveSameMembers(membersAfter, members)).as(description).isTrue();
              assertThat(after.entries()).as(description).isEqualTo(before.entries());
              // A term later than the original is safe.
              assertThat(after.vote().term() > before.vote().term() || after.vote().equals(before.vote()))
                  .as(description)
                  .isTrue();
            }
          }
        }
      }
      System.out.println(found + " damages of " + files + " found, seeds from " + SEED);
      assertThat(found).isGreaterThan(3 * files.size());
    }
  }

  /** The reason why the node would request replacement, or empty if it would start. */
  private static Optional<String> outcome(Path log, RaftPosition applied) throws IOException {
    Optional<String> damage = LogCheck.findDamage(log);
    if (damage.isPresent()) {
      return damage;
    }
    try {
      LogCheck.checkAndRepair(log, applied, RaftPosition.NONE);
      return Optional.empty();
    } catch (DamagedException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Test
  void nodeWithCorruptVoteFileIsReplacedWithoutDataLoss(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      fill(cluster, name, 0);
      cluster.kill(name);
      Path meta = cluster.log(name).resolve("raft-meta");
      MetaFiles.Vote vote = MetaFiles.readVote(meta).orElseThrow();
      // The file is still well-formed, but the node has lost a vote.
      Files.writeString(meta, "term=" + (vote.term() - 1) + "\nvotedFor=" + vote.votedFor() + "\n");
      cluster.startHealing(name);
      cluster.awaitEqual(REQUESTS);
      assertThat(cluster.read(name)).isEqualTo(REQUESTS);
      assertThat(directory.resolve(name).resolve("raft.replaced/current/raft-meta"))
          .content().contains("term=" + (vote.term() - 1));
      Awaitility.await().atMost(TIMEOUT)
          .until(() -> cluster.node(name).voters().current().contains(name + ".1"));
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static void fill(TestCluster cluster, String node, int from) {
    for (int i = from; i < from + REQUESTS; i++) {
      // Sequential writes produce enough entries and segments.
      cluster.submit(node, "r" + i, 5_000).join();
    }
    cluster.awaitEqual(from + REQUESTS);
    cluster.node(node).confirmRead(TestCluster.soon()).join();
  }

  private static Path copy(Path group, Path target) throws IOException {
    Files.createDirectories(target);
    try (Stream<Path> files = Files.list(group)) {
      for (Path file : (Iterable<Path>) files.filter(Files::isRegularFile)::iterator) {
        Files.copy(file, target.resolve(file.getFileName().toString()));
      }
    }
    FileTrees.copy(group.resolve("current"), target.resolve("current"), _ -> false);
    return target.resolve("current");
  }

  /** All files except the open segment. */
  private static List<String> files(Path log) throws IOException {
    try (Stream<Path> files = Files.list(log)) {
      return files.map(file -> file.getFileName().toString())
          .filter(file -> file.startsWith("raft-meta") || file.matches("log_\\d+-\\d+")).sorted().toList();
    }
  }
}
