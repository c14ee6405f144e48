package io.spike.api.platform;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Any Unix system, through the JDK alone. */
final class PortablePlatform implements Platform {

  @Override
  public boolean isLinux() {
    return false;
  }

  @Override
  public int userId() throws IOException {
    Path file = Files.createTempFile("spike-owner-", "");
    try {
      return (int) Files.getAttribute(file, "unix:uid");
    } finally {
      Files.delete(file);
    }
  }

  @Override
  public String commandLine() {
    return ProcessHandle.current().info().commandLine().orElse("");
  }

  /** The start time of the first process. */
  @Override
  public Optional<String> bootId() {
    return ProcessHandle.of(1).flatMap(init -> init.info().startInstant())
        .map(start -> Long.toString(start.toEpochMilli()));
  }

  @Override
  public String hostName() throws IOException {
    return InetAddress.getLocalHost().getHostName();
  }
}
