package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A quick case of scripts/test/machines.sh: real servers run with the generated files, but without systemd. */
@Tag("packaging")
@EnabledOnOs(OS.LINUX)
class InitIT {

  /** No other test uses this address, so its fixed ports are free. */
  private static final String HOST = "127.90.0.1";

  private final Path home;
  private final List<Process> servers = new ArrayList<>();

  InitIT(@TempDir Path home) {
    this.home = home;
  }

  @Test
  void lostMachineIsRestoredAndNeverBootstrapped() throws Exception {
    Files.createDirectory(home.resolve("backups"));
    spike("init --dir ~/first --host " + HOST
        + " --backup ~/backups --admin kim --port-offset 1100").orFail();
    startEmptyMachine("first");
    Spike.Result finished = spike("init finish --dir ~/first");
    assertThat(finished.out()).as(finished.err()).contains("Bootstrapped", "backup-on-data-disk",
        "Accepted  no-redundancy\n");
    assertThat(finished.status()).isEqualTo(10);
    assertThat(finished.err()).doesNotContain("is unusable");
    Path partialCopy = Files.createDirectory(home.resolve("first/shards/epoch-0")).resolve("spike.recovery.1.txt");
    for (String text : List.of("", "spike:1:0a1b")) {
      Files.writeString(partialCopy, text);
      assertThat(spike("init finish --dir ~/first").err()).contains(partialCopy + " is unusable")
          .doesNotContain("0a1b");
    }
    Files.delete(partialCopy);
    assertThat(spike("init finish --dir ~/first").out()).contains("epoch-1").doesNotContain("epoch-0");
    spike("secret put shop/db password=first-password").orFail();
    Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> spike("status").out().contains("no later changes"));

    startEmptyMachine("first");
    assertThat(spike("init finish --dir ~/first").err()).contains("it had data before");
    Files.writeString(home.resolve("first/state.json"), "{\"clusterId\": \"\", \"members\": 0}");
    assertThat(spike("init finish --dir ~/first").err()).contains("has backups of an earlier cluster");

    spike("init --dir ~/second --restore ~/first/recovery-kit --ca-keys ~/first/ca-keys").orFail();
    startEmptyMachine("second");
    Spike.Result restored = spike(
        "init finish --dir ~/second --shard ~/first/shards/epoch-1/spike.recovery.1.txt -- --temp-dir ~/");
    assertThat(spike("secret get shop/db password").out()).as(restored.err()).contains("first-password");
    assertThat(restored.out()).contains("Delete any copies of shards and CA keys", "\nAfter a restore, keep the old");
  }

  private Spike.Result spike(String line) {
    return Spike.run(Map.of("SPIKE_CONFIG", home.resolve("config.json").toString(), "SPIKE_CONTEXT", "kim-" + HOST),
        Stream.of(line.split(" ")).map(word -> word.replace("~", home.toString())).toArray(String[]::new));
  }

  private void startEmptyMachine(String setup) throws IOException {
    stopServers();
    Path files = home.resolve(setup + "/hosts/" + HOST);
    Path disk = Files.createTempDirectory(home, "disk");
    Files.createDirectory(disk.resolve("spike-keeper"));
    Files.writeString(files.resolve("keeper/sealer.key"), Base64.getEncoder().encodeToString(new byte[32]));
    for (String server : List.of("keeper", "nexus")) {
      Path settings = Files.writeString(disk.resolve(server + ".env"),
          Files.readString(files.resolve(server + "/settings.env"))
              .replace("=/var/lib", "=" + disk).replace("/etc/spike", files.toString()));
      servers.add(Spike.command(server, "--config", settings.toString()).redirectErrorStream(true)
          .redirectOutput(Path.of("target", "init-" + server + ".log").toFile()).start());
    }
  }

  @AfterEach
  void stopServers() {
    servers.forEach(server -> server.destroyForcibly().onExit().join());
    servers.clear();
  }
}
