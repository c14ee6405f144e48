package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What the launcher passes to the JVM, and what reaches the programs that the JVM starts. */
@Tag("packaging")
@ExtendWith(SharedCluster.class)
class LauncherIT {

  private static final Path LAUNCHER = Spike.root().resolve("spike");
  private static final String DIST = "cli/target/dist";
  private static final String SECRET = "launcher/db";
  private static final Map.Entry<String, String> KEY = Map.entry("password", "s3cret");

  @BeforeAll
  static void storeSecret(ProcessCluster cluster) {
    Spike.run(cluster.environment(), "secret", "put", SECRET, KEY.toString()).orFail();
  }

  @Test
  void runAddsNoVariablesOfItsOwn(ProcessCluster cluster) throws Exception {
    EnvironmentCheck.assertRunOnlyAdds(KEY, SECRET, withSettings(Map.of(), cluster), LAUNCHER);
  }

  @Test
  void runKeepsCallersVariables(ProcessCluster cluster) throws Exception {
    EnvironmentCheck.assertRunOnlyAdds(KEY, SECRET, withSettings(EnvironmentCheck.awkwardVariables(), cluster),
        LAUNCHER);
  }

  @Test
  void devAsKeepsCallersVariables(ProcessCluster cluster) throws Exception {
    Map<String, String> variables = EnvironmentCheck.awkwardVariables();
    variables.put("SPIKE_BUILD", "never");
    Map<String, String> received = EnvironmentCheck.programsEnvironment(variables, LAUNCHER, "dev", "--data-dir",
        cluster.directory().toString(), "as", "spiffe://spike.ist/workload/shop");

    received.keySet().removeIf(name -> name.matches("(SPIKE|SPIFFE)_.*") && !variables.containsKey(name));
    assertThat(received).containsExactlyInAnyOrderEntriesOf(variables);
  }

  @Test
  void buildKeepsCallersVariables(ProcessCluster cluster, @TempDir Path checkout) throws Exception {
    Path launcher = copyUnbuilt(checkout);
    writeScript(checkout.resolve("mvn"), "echo '[INFO] Building spike-cli 1 [1/1]' && touch " + DIST + "/built");
    Map<String, String> variables = withSettings(EnvironmentCheck.awkwardVariables(), cluster);
    variables.put("PATH", checkout + ":" + Path.of(System.getProperty("java.home"), "bin") + ":/usr/bin:/bin");

    EnvironmentCheck.assertRunOnlyAdds(KEY, SECRET, variables, launcher);
    assertThat(checkout.resolve(DIST).resolve("built")).exists();
  }

  @Test
  void onlyRunThatStaysGetsOptionsForLittleMemory(@TempDir Path checkout) throws Exception {
    String launcher = copyUnbuilt(checkout).toString();
    writeScript(checkout.resolve("java"), "echo \"$*\"");
    Files.writeString(checkout.resolve(DIST).resolve("java"), checkout.resolve("java") + "\n");
    Files.createFile(checkout.resolve(DIST).resolve("built"));
    Map<String, String> variables = Map.of("JAVA_HOME", "");

    for (String command : List.of("run --watch a -- b", "run a --file=k -- b", "run a --template t")) {
      assertThat(Spike.runScript(variables, launcher, command.split(" ")).orFail().out()).contains("/resident.flags");
    }
    for (String command : List.of("run a -- b --watch", "run a --jwt-file j -- b", "apply --file f")) {
      assertThat(Spike.runScript(variables, launcher, command.split(" ")).orFail().out()).contains("/lean.flags")
          .doesNotContain("/resident.flags");
    }
  }

  private static Map<String, String> withSettings(Map<String, String> variables, ProcessCluster cluster) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(cluster.environment());
    all.put("SPIKE_BUILD", "never");
    return all;
  }

  /** Makes a checkout whose distribution lacks only the mark of a finished build, and returns its launcher. */
  private static Path copyUnbuilt(Path checkout) throws IOException {
    for (String file : List.of("spike", "scripts/find-java.sh", DIST + "/java", DIST + "/lean.flags",
        DIST + "/resident.flags",
        DIST + "/lean.classpath", DIST + "/admin.commands")) {
      Files.createDirectories(checkout.resolve(file).getParent());
      Files.copy(Spike.root().resolve(file), checkout.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
    Files.createSymbolicLink(checkout.resolve(DIST).resolve("lib"), Spike.root().resolve(DIST).resolve("lib"));
    return checkout.resolve("spike");
  }

  private static void writeScript(Path file, String command) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + command + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
