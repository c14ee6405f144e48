package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryClusterTest {

  private static final int INTERRUPTED = 130;

  /** A benchmark that exits, as on a signal, while it waits for its cluster. */
  static final class Interrupted {
    private Interrupted() {}

    static void main(String[] arguments) throws InterruptedException {
      Path launcher = Path.of(arguments[0]);
      Thread benchmark = Thread.ofPlatform()
          .start(new FutureTask<>(() -> TemporaryCluster.start(launcher, Path.of(arguments[1]))));
      while (!Files.exists(Path.of(launcher + ".started")) || benchmark.getState() != Thread.State.TIMED_WAITING) {
        if (benchmark.join(Duration.ofMillis(10))) {
          return;
        }
      }
      System.exit(INTERRUPTED);
    }
  }

  @Test
  void interruptedBenchmarkRemovesItsCluster(@TempDir Path directory) throws Exception {
    Path clusters = Files.createDirectory(directory.resolve("clusters"));
    Path launcher = Files.writeString(directory.resolve("spike"), """
        #!/bin/sh
        mkdir "$3" && : > "$0.started" && exec sleep 120
        """);
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    Process benchmark = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), Interrupted.class.getName(), launcher.toString(), clusters.toString())
        .redirectErrorStream(true).start();
    String output = new String(benchmark.getInputStream().readAllBytes(), UTF_8);
    assertThat(benchmark.waitFor()).as(output).isEqualTo(INTERRUPTED);
    assertThat(clusters).isEmptyDirectory();
  }

  @Test
  void environmentKeepsJvmOptionsAndDropsClusterSettings() {
    Map<String, String> environment = new HashMap<>(Map.of("PATH", "/bin", "SPIKE_JVM_OPTIONS", "-XX:NewRatio=3",
        "SPIKE_ADDR", "https://elsewhere:8553", "SPIFFE_ENDPOINT_SOCKET", "unix:///elsewhere", "SPIKE_BUILD", "x"));
    TemporaryCluster.isolateEnvironment(environment);
    assertThat(environment)
        .isEqualTo(Map.of("PATH", "/bin", "SPIKE_JVM_OPTIONS", "-XX:NewRatio=3", "SPIKE_BUILD", "never"));
  }
}
