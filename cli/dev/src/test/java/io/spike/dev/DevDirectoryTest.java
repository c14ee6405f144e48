package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DevDirectoryTest {

  @TempDir
  private Path parent;

  @Test
  void unrelatedDirectoryIsRejectedAndUnchanged() throws Exception {
    Path theirs = Files.createDirectory(parent.resolve("theirs"));
    Path file = Files.writeString(theirs.resolve("important"), "x");
    for (boolean fresh : new boolean[]{false, true}) {
      assertThatThrownBy(() -> DevDirectory.open(theirs, fresh)).isInstanceOf(DevException.class)
          .hasMessageContaining(theirs + " is not empty and is not a development cluster's data directory");
    }
    assertThat(theirs).isDirectoryContaining(entry -> entry.equals(file)).isDirectoryNotContaining("glob:**/lock");
  }

  @Test
  void regularFileIsRejected() throws Exception {
    Path file = Files.writeString(parent.resolve("file"), "x");
    assertThatThrownBy(() -> DevDirectory.open(file, false)).hasMessage(file + " is not a directory");
  }

  @Test
  void newDirectoryIsOwnerOnly() throws Exception {
    try (DevDirectory directory = DevDirectory.open(parent.resolve("new"), false)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.root()))).isEqualTo("rwx------");
    }
  }

  @Test
  void freshOptionDeletesDataOfPreviousCluster() throws Exception {
    Path root = parent.resolve("used");
    try (DevDirectory directory = DevDirectory.open(root, false)) {
      Files.writeString(root.resolve(ClusterLayout.FILE), "");
      Files.createDirectories(directory.dataOf("nexus-1").resolve("store"));
      Files.writeString(directory.dataOf("nexus-1").resolve("store").resolve("file"), "x");
    }
    try (DevDirectory directory = DevDirectory.open(root, false)) {
      assertThat(directory.hasCluster()).isTrue();
    }
    try (DevDirectory directory = DevDirectory.open(root, true)) {
      assertThat(directory.hasCluster()).isFalse();
      assertThat(directory.dataOf("nexus-1")).doesNotExist();
    }
  }

  @Test
  void openDirectoryIsLocked() throws Exception {
    Path root = parent.resolve("busy");
    try (DevDirectory _ = DevDirectory.open(root, false)) {
      // Within one JVM, the JDK itself rejects the second lock.
      assertThatThrownBy(() -> DevDirectory.open(root, false))
          .isInstanceOf(java.nio.channels.OverlappingFileLockException.class);
    }
  }

  @Test
  void longPathUsesTemporarySocketDirectory() throws Exception {
    Path socket;
    try (DevDirectory directory = DevDirectory.open(parent.resolve("x".repeat(100)), false)) {
      socket = directory.socket("control.sock");
      assertThat(socket.toString().length()).isLessThan(100);
      Files.writeString(socket, "");
    }
    assertThat(socket.getParent()).doesNotExist();
  }
}
