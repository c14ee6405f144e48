package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretValues;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** No plaintext reaches the disk: not in the store, the Raft log or the operational logs. */
@ExtendWith(SharedCluster.class)
@Tag("core")
class Invariant01CiphertextOnlyIT {

  @Test
  void noFileContainsSecretValueKeyOrPath(ProcessCluster cluster) throws Exception {
    String path = "canary-path-" + UUID.randomUUID();
    String key = "canary-key-" + UUID.randomUUID();
    String value = "canary-value-" + UUID.randomUUID();
    String name;
    try (ProcessCluster.Client client = cluster.client(); SecretValues values = SecretValues.of(Map.of(key, value))) {
      client.spike().put("tenants/canary/" + path, values);
      client.spike().put(path, values);
      client.spike().get(path);
      client.spike().delete(path, List.of());
      // An unauthorized caller requests it too, so that a denial is recorded.
      cluster.spikeAs("spiffe://spike.ist/workload/nobody", "secret", "get", path);
      // A restarted node replays it from its Raft log.
      name = cluster.kill("leader");
      cluster.start(name);
      HealthChecks.awaitHealthy(client.spike());
    }
    // A graceful stop flushes the node's memtables to SST files.
    cluster.stop(name);
    int files;
    try {
      assertThat(tables(cluster.directory().resolve(name))).isPositive();
      files = search(cluster.directory(), (file, content) -> {
        for (String canary : List.of(path, key, value)) {
          for (byte[] form : forms(canary)) {
            assertThat(indexOf(content, form)).as("%s in %s", canary, file).isNegative();
          }
        }
      });
    } finally {
      cluster.start(name);
    }
    try (ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
    }
    assertThat(files).isGreaterThan(10);
    assertThat(cluster.errorOutput()).as("standard error, which must have content to search").isNotEmpty()
        .doesNotContain(path, key, value);
  }

  /** The names of the nodes are in the clear in the Raft log: its first entry lists the members. */
  @Test
  void plaintextScannerFindsStringKnownToBeOnDisk(ProcessCluster cluster) throws IOException {
    List<String> found = new ArrayList<>();
    search(cluster.directory(), (file, content) -> {
      if (indexOf(content, "nexus-1".getBytes(StandardCharsets.UTF_8)) >= 0) {
        found.add(file.getFileName().toString());
      }
    });
    assertThat(found).anyMatch(name -> name.startsWith("log_"));
  }

  private static long tables(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> file.toString().endsWith(".sst")).count();
    }
  }

  /** Visits every file and returns their number. Starts over if a running node deletes or renames one. */
  private static int search(Path directory, BiConsumer<Path, byte[]> visitor) throws IOException {
    while (true) {
      try (Stream<Path> all = Files.walk(directory)) {
        List<Path> files = all.filter(Files::isRegularFile).toList();
        for (Path file : files) {
          visitor.accept(file, Files.readAllBytes(file));
        }
        return files.size();
      } catch (NoSuchFileException _) {
        // Deleted or renamed.
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e;
        }
      }
    }
  }

  /** UTF-8, hex, UTF-16, and Base64 at all three alignments, without characters that depend on adjacent bytes. */
  private static List<byte[]> forms(String canary) {
    byte[] bytes = canary.getBytes(StandardCharsets.UTF_8);
    List<byte[]> forms = new ArrayList<>();
    forms.add(bytes);
    forms.add(HexFormat.of().formatHex(bytes).getBytes(StandardCharsets.US_ASCII));
    forms.add(canary.getBytes(StandardCharsets.UTF_16LE));
    for (int skip = 0; skip < 3; skip++) {
      int length = (bytes.length - skip) / 3 * 3;
      byte[] chunk = new byte[length];
      System.arraycopy(bytes, skip, chunk, 0, length);
      forms.add(Base64.getEncoder().encode(chunk));
    }
    return forms;
  }

  private static int indexOf(byte[] content, byte[] needle) {
    for (int at = 0; at <= content.length - needle.length; at++) {
      int same = 0;
      while (same < needle.length && content[at + same] == needle[same]) {
        same++;
      }
      if (same == needle.length)
        return at;
    }
    return -1;
  }
}
