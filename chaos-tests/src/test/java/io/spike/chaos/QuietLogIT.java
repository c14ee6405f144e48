package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A node logs that its peers are unreachable, and then stays quiet for the rest of the outage. */
@Tag("faults")
class QuietLogIT {

  /** Long enough for every component to log the outage; Ratis reports a slow follower after ten seconds. */
  private static final Duration NOTICED = Duration.ofSeconds(15);
  private static final Duration LATER = Duration.ofSeconds(15);
  private static final int FEW = 8;
  /** Messages that a busy machine causes: pauses, and leader changes after timeouts. */
  private static final Pattern BUSY = Pattern
      .compile("JvmPauseMonitor|^GC pool|: leader is |Lost leadership|caughtUp=");

  @Test
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "waits for a minute: part of scripts/nightly.sh")
  void unreachablePeersAreNotLoggedRepeatedly(@TempDir Path directory) throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"))) {
      assertThat(logAfterStopping(cluster, "keeper-3", "nexus-3")).as("with a majority").hasSizeLessThan(FEW);
      assertThat(logAfterStopping(cluster, "nexus-2")).as("alone").hasSizeLessThan(FEW)
          .filteredOn(line -> line.contains("no leader for an extended period")).hasSize(1);
    }
  }

  /** Stops these processes, returns what nexus-1 logs about it, and checks that it logs nothing later. */
  private static List<String> logAfterStopping(ProcessCluster cluster, String... others) throws Exception {
    int before = logLines(cluster).size();
    for (String other : others) {
      cluster.stop(other);
    }
    Thread.sleep(NOTICED);
    List<String> noticed = logLines(cluster).stream().skip(before).toList();
    Thread.sleep(LATER);
    assertThat(logLines(cluster).stream().skip(before + noticed.size())).as("later").isEmpty();
    return noticed;
  }

  private static List<String> logLines(ProcessCluster cluster) throws IOException {
    return cluster.log("nexus-1").lines().filter(line -> !BUSY.matcher(line).find()).toList();
  }
}
