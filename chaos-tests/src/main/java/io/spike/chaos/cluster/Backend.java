package io.spike.chaos.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Runs the servers of a fault test, as processes or containers, each with its own address on {@link Network#BRIDGE}.
 * Everything else, including all faults, is the same for every back end.
 */
public interface Backend {

  /**
   * How to start a server.
   *
   * @param launcher the {@code spike} script of the build to run
   * @param role {@code nexus} or {@code keeper}
   * @param directory the only files that the server needs; it must see them under the same path
   * @param log the file to append the server's output to
   */
  record Launch(String name, String address, Path launcher, String role, Map<String, String> environment,
      Path directory, Path log) {}

  /** A started server. */
  interface Instance {

    long pid();

    /** The process that reads the pipe to which the server writes its output. */
    long logReaderPid();

    /** Waits until the server has exited, and returns its exit code. */
    int awaitExit() throws InterruptedException;

    /** Releases the address of a server that has exited. */
    void remove() throws IOException, InterruptedException;
  }

  Instance start(Launch launch) throws IOException, InterruptedException;
}
