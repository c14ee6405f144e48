package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryBackupTargetTest {

  @Test
  void putListGetAndDelete(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("made"), "backup");
    DirectoryTarget target = new DirectoryTarget(Files.createDirectory(directory.resolve("kept")));
    target.put("ab-1", file);
    target.put("cd-1", file);
    assertThat(target.list("ab-")).containsExactly("ab-1");
    try (var kept = target.get("ab-1")) {
      assertThat(kept.readAllBytes()).isEqualTo("backup".getBytes(StandardCharsets.UTF_8));
    }
    target.delete("ab-1");
    assertThat(target.list("ab-")).isEmpty();
  }

  /** Operators see this message under 'Backup' in the status. */
  @Test
  void missingDirectoryIsNamedInError(@TempDir Path directory) {
    Path away = directory.resolve("away");
    assertThatThrownBy(() -> new DirectoryTarget(away).list(""))
        .hasMessage("backup directory " + away + " does not exist");
  }

  @Test
  void hangingCallCanBeInterrupted(@TempDir Path mount) throws Exception {
    // Opening a named pipe hangs in the kernel, and ignores interrupts, as a call to a dead NFS server does.
    Path pipe = mount.resolve("backup");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    var read = new FutureTask<>(() -> new DirectoryTarget(mount).getBytes("backup", 1, Duration.ZERO));
    Thread caller = Thread.ofPlatform().daemon().start(read);
    try {
      assertThat(caller.join(Duration.ofMillis(200))).isFalse();
      caller.interrupt();
      assertThatThrownBy(() -> read.get(10, TimeUnit.SECONDS)).hasCauseInstanceOf(InterruptedIOException.class);
    } finally {
      FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE).close();
    }
  }

  @Test
  void unmountedMountPointIsRefused(@TempDir Path root) throws Exception {
    Path point = Files.createDirectory(root.toRealPath().resolve("my disk"));
    Path target = Files.createDirectory(point.resolve("backups"));
    String escaped = point.toString().replace(" ", "\\040");
    Path fstab = Files.writeString(root.resolve("fstab"), """
        /dev/sda1 / ext4 defaults 0 1
        /dev/sda2 none swap sw 0 0
        devtmpfs /dev devtmpfs defaults
        #nas:/old %1$s nfs defaults
        /srv %1$s none ro,bind
        """.formatted(escaped));
    Mount.requireMounted(fstab, target);
    Mount.requireMounted(fstab, Path.of("/dev"));

    Files.writeString(fstab, "nas:/spike\t" + escaped + "/ nfs nofail 0 0\n");
    assertThatThrownBy(() -> Mount.requireMounted(fstab, target))
        .hasMessage(point + " is in " + fstab + ", but is not mounted");
    Mount.requireMounted(fstab, Files.createDirectory(root.resolve("my disk2")));
  }
}
