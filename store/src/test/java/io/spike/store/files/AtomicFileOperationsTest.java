package io.spike.store.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileOperationsTest {

  @TempDir
  private Path root = Path.of("");
  private Path live = Path.of("");
  private Path old = Path.of("");
  private Path next = Path.of("");

  @BeforeEach
  void setUp() {
    live = root.resolve("store");
    old = root.resolve("store.old");
    next = FileTrees.replacementPath(live);
  }

  @Test
  void writeReplacesFileAndRemovesTempFileLeftByCrash() throws IOException {
    Path file = root.resolve("owner");
    Files.writeString(root.resolve("owner.new"), "half of what a process wrote that was killed");
    FileTrees.write(file, new byte[]{1, 2});
    FileTrees.write(file, new byte[]{3});
    assertThat(file).hasBinaryContent(new byte[]{3});
    assertThat(root.resolve("owner.new")).doesNotExist();
  }

  @Test
  void directorySwapKeepsOnlyNewDirectory() throws IOException {
    createTree(live, "before");
    createTree(next, "after");
    FileTrees.exchange(live, () -> {});
    assertOnlyLiveRemains("after");
  }

  @Test
  void crashWhileWritingNewDirectoryKeepsOldOne() throws IOException {
    createTree(live, "before");
    createTree(next, "half");
    FileTrees.recoverExchange(live);
    assertOnlyLiveRemains("before");
  }

  @Test
  void crashBetweenSwapRenamesKeepsNewDirectory() throws IOException {
    createTree(old, "before");
    createTree(next, "after");
    FileTrees.recoverExchange(live);
    assertOnlyLiveRemains("after");
  }

  @Test
  void recoveryRestoresOldDirectoryIfNoOtherExists() throws IOException {
    createTree(old, "before");
    FileTrees.recoverExchange(live);
    assertOnlyLiveRemains("before");
  }

  @Test
  void crashBeforeDeletingOldDirectoryKeepsNewOne() throws IOException {
    createTree(live, "after");
    createTree(old, "before");
    FileTrees.recoverExchange(live);
    assertOnlyLiveRemains("after");
  }

  @Test
  void recoveryDeletesHalfWrittenDirectoryEvenIfNoOtherExists() throws IOException {
    createTree(next, "half");
    FileTrees.recoverExchange(live);
    try (Stream<Path> files = Files.list(root)) {
      assertThat(files).isEmpty();
    }
  }

  @Test
  void copyHardLinksOnlyImmutableFiles() throws IOException {
    createTree(live, "same");
    Files.writeString(live.resolve("shared.sst"), "bytes");
    FileTrees.copy(live, next, file -> file.toString().endsWith(".sst"));
    assertThat(Files.getAttribute(next.resolve("shared.sst"), "unix:nlink")).isEqualTo(2);
    assertThat(Files.getAttribute(next.resolve("file"), "unix:nlink")).isEqualTo(1);
    assertThat(next.resolve("file")).hasContent("same");
  }

  private static void createTree(Path directory, String content) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("file"), content);
  }

  private void assertOnlyLiveRemains(String content) throws IOException {
    assertThat(live.resolve("file")).hasContent(content);
    try (Stream<Path> files = Files.list(root)) {
      assertThat(files).containsExactly(live);
    }
  }
}
