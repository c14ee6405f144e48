package io.spike.api.platform;

import java.io.IOException;
import java.util.Optional;

/** The operating system. Production servers need Linux; the CLI and {@code spike dev} do not. */
public sealed interface Platform permits LinuxPlatform, PortablePlatform {

  /** Set to {@code portable}, this variable selects the code for other systems on Linux too, to test it. */
  String VARIABLE = "SPIKE_PLATFORM";

  Platform CURRENT = "Linux".equals(System.getProperty("os.name")) && !"portable".equals(System.getenv(VARIABLE))
      ? new LinuxPlatform()
      : new PortablePlatform();

  /** Whether epoll, {@code /proc} and Linux's own system calls are available. */
  boolean isLinux();

  /** The effective user ID of this process. */
  int userId() throws IOException;

  /** The arguments of this process with unspecified separators; empty if unknown. */
  String commandLine();

  /** Changes whenever the machine restarts, and is usable in a file name. */
  Optional<String> bootId() throws IOException;

  String hostName() throws IOException;
}
