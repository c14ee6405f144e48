package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.log.LogStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup, its marker and its increments, with the names and bytes that a node of 0.3.0 wrote. */
class TargetGoldenFilesTest {

  @Test
  void releasedChainReplaysToItsSignedStateRoots(@TempDir Path target, @TempDir Path store) throws Exception {
    Path golden = Path.of(Objects.requireNonNull(getClass().getResource("level-6-target")).toURI());
    Files.createDirectory(target.resolve("increments"));
    try (Stream<Path> files = Files.walk(golden)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.write(target.resolve(golden.relativize(file).toString().replace(".hex", "")),
            HexFormat.of().parseHex(Files.readString(file).replaceAll("\\s", "")));
      }
    }

    TargetHistory history = TargetHistory.list(new DirectoryTarget(target), Assertions::fail).getFirst();

    assertThat(history.verified()).hasSize(1);
    assertThat(history.chain()).hasSize(10)
        .allMatch(name -> name.file().equals(history.increments().nameOf(name.first(), name.last(), name.time())));
    try (LogStore log = LogStore.open(store)) {
      ChainReplay replay = new ChainReplay(history.increments(), log, (_, _) -> Optional.empty());
      replay.load(history.backups().getFirst(), download -> download);
      replay.replay(history.chain(), history.end(), _ -> {});

      assertThat(replay.problems()).isEmpty();
      assertThat(log.state().sequence()).isEqualTo(54);
    }
  }
}
