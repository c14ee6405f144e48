package io.spike.api.platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

final class LinuxPlatform implements Platform {

  @Override
  public boolean isLinux() {
    return true;
  }

  @Override
  public int userId() throws IOException {
    return (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
  }

  @Override
  public String commandLine() {
    try {
      return new String(Files.readAllBytes(Path.of("/proc/self/cmdline")), StandardCharsets.UTF_8);
    } catch (IOException ignored) {
      return "";
    }
  }

  @Override
  public Optional<String> bootId() throws IOException {
    Path file = Path.of("/proc/sys/kernel/random/boot_id");
    return Files.isReadable(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
  }

  /** The JDK's own lookup depends on DNS. */
  @Override
  public String hostName() throws IOException {
    return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
  }
}
