package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Tag("packaging")
@ExtendWith(SharedCluster.class)
class ClientPackageIT {

  @Test
  void clientPackageRunsWithoutServerJarsOrLinuxSpecificCode(ProcessCluster cluster, @TempDir Path directory)
      throws Exception {
    Spike.run(Map.of(), "package", "--client", directory.toString()).orFail();
    InstallPage.CLIENT_PACKAGE.assertOutputIn(cluster.directory().resolveSibling("install-client"), directory);
    Path archive = list(directory).getFirst();
    Path destination = Files.createDirectory(directory.resolve("a place"));
    assertThat(new ProcessBuilder("tar", "-C", destination.toString(), "-xzf", archive.toString()).start().waitFor())
        .isZero();
    Path home = list(destination).getFirst();
    assertThat(list(home.resolve("lib"))).map(jar -> jar.getFileName().toString()).isNotEmpty()
        .noneMatch(name -> name.matches(".*(nexus|keeper|store|raft|dev|rocksdb|netty|jetty|linux).*"));
    // Selects the code that runs on other systems.
    Files.writeString(home.resolve("lean.flags"), "-Dos.name=Other\n", StandardOpenOption.APPEND);
    String spike = home.resolve("bin/spike").toString();
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("JAVA_HOME", System.getProperty("java.home"));

    Spike.runScript(environment, spike, "secret", "put", "client-package/db", "password=s3cret").orFail();
    assertThat(Spike.runScript(environment, spike, "run", "--env-names", "client-package/db", "--", "sh", "-c",
        "echo $PASSWORD; exit 7")).isEqualTo(new Spike.Result(7, "s3cret\n", ""));
    assertThat(Spike.runScript(environment, spike, "help").orFail().out()).contains("secret", "operator");
    for (String command : List.of("nexus", "keeper", "sync", "bootstrap", "dev ps", "package",
        "tenant hold-key",
        "operator backup", "operator raft", "operator import-cipher-key")) {
      Spike.Result result = Spike.runScript(environment, spike, command.split(" "));
      assertThat(result.status()).as(command).isEqualTo(1);
      assertThat(result.err()).as(command).contains("is not in the client package");
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
