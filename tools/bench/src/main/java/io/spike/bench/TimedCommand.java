package io.spike.bench;

import io.spike.cli.context.DevFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Times a {@code spike} command against a temporary cluster, including the start of the CLI. */
final class TimedCommand {
  private TimedCommand() {}

  static Duration run(Cluster cluster, String... arguments) throws BenchException, InterruptedException {
    return run(connected(cluster, arguments), "'spike " + String.join(" ", arguments) + "'");
  }

  /** A {@code spike} command that uses the cluster as its superuser. */
  static ProcessBuilder connected(Cluster cluster, String... arguments) throws BenchException {
    DevFile dev = cluster.devFile().orElseThrow();
    ProcessBuilder builder = isolated(cluster.directory(), arguments);
    builder.environment()
        .putAll(Map.of("SPIFFE_ENDPOINT_SOCKET", dev.socket(), "SPIKE_ADDR", String.join(",", dev.addresses())));
    return builder;
  }

  /** Times any program; {@code name} is for error messages. */
  static Duration run(ProcessBuilder builder, String name) throws BenchException, InterruptedException {
    long begin = System.nanoTime();
    try {
      int status = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor();
      if (status != 0)
        throw new BenchException(name + " exited with status " + status);
    } catch (IOException e) {
      throw new BenchException(name + " cannot be run: " + e.getMessage(), e);
    }
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  /** A {@code spike} command without the user's own contexts and tokens, which belong to other clusters. */
  static ProcessBuilder isolated(Path home, String... arguments) throws BenchException {
    ProcessBuilder builder = new ProcessBuilder(Bench.launcher().toString());
    builder.command().addAll(List.of(arguments));
    TemporaryCluster.isolateEnvironment(builder.environment());
    builder.environment().putAll(Map.of("HOME", home.toString(), "XDG_CONFIG_HOME", home.toString()));
    return builder;
  }
}
