package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.chaos.load.PutLoad;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A node whose files were corrupted while it was stopped recovers without an operator. */
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "takes minutes: part of scripts/nightly.sh")
@Tag("nightly")
class FileCorruptionIT {

  private static final int CALLERS = 4;
  private static final int FLIP_INTERVAL_BYTES = 512;

  @TempDir
  private Path directory = Path.of("");

  @Test
  void nodeRepairsCorruptFilesAtStartup() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"));
        ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
      PutLoad load = PutLoad.start(client.spike(), "chaos/damage/", CALLERS, Duration.ofMillis(150));
      try (load) {
        await().atMost(Duration.ofSeconds(60)).until(() -> load.count() > 200);
        String name = HealthChecks.follower(client.spike());
        Path data = cluster.directory().resolve(name);

        Duration log = corruptAndRecover(cluster, client, load, name,
            "is rejoining with an empty store as generation 1",
            file -> file.getFileName().toString().startsWith("log_"), data.resolve("raft"));
        assertThat(data.resolve("raft.replaced")).isDirectory();
        assertThat(data.resolve("raft").resolve("owner")).content().contains("generation 1");

        Duration store = corruptAndRecover(cluster, client, load, name, "rebuilding the store from",
            file -> file.toString().endsWith(".sst"), data.resolve("store"));
        assertThat(data.resolve("store.damaged")).isDirectory();
        Evidence.report(
            "bits flipped in the Raft log and then the store of %s: it recovered after"
                + " %d ms and %d ms, %d puts acknowledged meanwhile, none lost",
            name, log.toMillis(), store.toMillis(),
            load.count());
      }
      assertThat(load.failures()).isEmpty();
      load.verify();
    }
  }

  private static Duration corruptAndRecover(ProcessCluster cluster, ProcessCluster.Client client, PutLoad load,
      String name,
      String expectedLog,
      Predicate<Path> damaged, Path root) throws Exception {
    cluster.stop(name);
    List<Path> files = files(root, damaged);
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      flipBits(file);
    }
    int logged = cluster.log(name).length();
    long from = System.nanoTime();
    cluster.start(name);
    HealthChecks.awaitHealthy(client.spike());
    Duration recovery = Duration.ofNanos(System.nanoTime() - from);
    assertThat(cluster.log(name).substring(logged)).contains(expectedLog);
    long before = load.count();
    await().atMost(Duration.ofSeconds(60)).until(() -> load.count() > before + 50);
    try (ProcessCluster.Client singleNode = cluster.client(name)) {
      load.verify(singleNode.spike());
    }
    return recovery;
  }

  private static List<Path> files(Path root, Predicate<Path> filter) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile).filter(filter).toList();
    }
  }

  private static void flipBits(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    for (int at = 20; at < bytes.length; at += FLIP_INTERVAL_BYTES) {
      bytes[at] ^= 0x10;
    }
    Files.write(file, bytes);
  }
}
