package io.spike.dev;

import io.spike.cli.AdminCommands;
import io.spike.cli.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last build step: writes the files that the launcher reads. {@code java} names the build's JVM,
 * {@code lean.classpath} lists the jars of short-lived CLI commands, {@code spike.aot} is their AOT cache,
 * {@code admin.commands} lists the commands that need all jars, and {@code built}, written last, marks completion and the build time.
 */
public final class FinishDistribution {

  /** The artifacts in the first line of {@code lean.classpath}, in order. */
  private static final List<String> CLI_ARTIFACTS = List.of("spike-cli", "spike-cli-framework", "spike-client",
      "spike-identity",
      "spike-api", "jackson-core", "slf4j-api", "snakeyaml-engine", "re2j", "spike-importers", "spike-console",
      // Help and completion include their commands.
      "spike-cli-admin", "spike-dev");

  /**
   * The second line of {@code lean.classpath}, which only {@code login} and {@code secret diff} get. Every jar on the
   * class path slows a command down, because the JVM opens them all when it looks for service providers.
   */
  private static final List<String> EXTRA_ARTIFACTS = List.of("oauth2-oidc-sdk", "nimbus-jose-jwt", "content-type",
      "lang-tag", "json-smart", "accessors-smart", "asm", "java-diff-utils");

  private static final String NO_CACHES = "--no-caches";
  private static final String DEFER_CACHES = "--defer-caches";

  private FinishDistribution() {}

  /**
   * A failed training run is only a warning, because commands work without an AOT cache, just more slowly.
   *
   * @param args the distribution directory, with a complete {@code lib}; then {@code --no-caches} to skip the caches,
   *     or {@code --defer-caches} to leave them to the launcher's next run
   */
  public static void main(String[] args) throws IOException, InterruptedException, ExecutionException {
    System.setProperty("logback.configurationFile", Spike.LOGBACK_CONFIG);
    Logger log = LoggerFactory.getLogger(FinishDistribution.class);
    Path dist = Path.of(args[0]).toAbsolutePath().normalize();
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Files.writeString(dist.resolve("java"), java + "\n");
    Files.writeString(dist.resolve("lean.classpath"),
        classPath(CLI_ARTIFACTS, dist) + "\n" + classPath(EXTRA_ARTIFACTS, dist) + "\n");
    Files.write(dist.resolve("admin.commands"), AdminCommands.prefixes());
    Path pending = dist.resolve("caches-pending");
    Files.deleteIfExists(pending);
    if (List.of(args).contains(DEFER_CACHES))
      Files.createFile(pending);
    else if (!List.of(args).contains(NO_CACHES))
      train(java, dist, log);
    Files.writeString(dist.resolve("built"), "");
    // The Workload API's threads would delay the build by seconds.
    System.exit(0);
  }

  /** Trains both caches concurrently, because each run leaves a processor idle for much of its time. */
  private static void train(Path java, Path dist, Logger log)
      throws InterruptedException, ExecutionException {
    FutureTask<?> cliTraining = new FutureTask<>(() -> {
      AotTraining.run(java, dist);
      return null;
    });
    Thread.ofPlatform().start(cliTraining);
    try {
      ServerTraining.run(java, dist);
    } catch (IOException e) {
      log.warn("servers will start without an AOT cache: {}", e.getMessage());
    }
    try {
      cliTraining.get();
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof IOException cause))
        throw e;
      log.warn("commands will start without an AOT cache: {}", cause.getMessage());
    }
  }

  private static String classPath(List<String> artifacts, Path dist) throws IOException {
    StringJoiner jars = new StringJoiner(":");
    for (String artifact : artifacts) {
      jars.add(dist.relativize(findJar(artifact, dist.resolve("lib"))).toString());
    }
    return jars.toString();
  }

  private static Path findJar(String artifact, Path lib) throws IOException {
    try (Stream<Path> files = Files.list(lib)) {
      List<Path> matches = files.filter(file -> file.getFileName().toString().matches(artifact + "-[0-9].*")).toList();
      if (matches.size() != 1)
        throw new IllegalStateException("the distribution has " + matches.size() + " jars of " + artifact);
      return matches.getFirst();
    }
  }
}
