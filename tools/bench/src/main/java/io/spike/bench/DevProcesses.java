package io.spike.bench;

import io.spike.dev.ControlClient;
import io.spike.dev.DevException;
import io.spike.cli.context.DevFile;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

/** Stops, kills and starts the processes of a local development cluster, by sending commands to {@code spike dev}. */
record DevProcesses(DevFile dev) {

  private static final String NO_DATA_DIRECTORY = "-";
  private static final int COLUMNS = 5;

  /** A Nexus node as listed by {@code spike dev ps}; {@code pid} is 0 if it is not running. */
  record Node(String name, String role, long pid) {

    boolean isStopped() {
      return role.equals("stopped");
    }
  }

  /** Runs {@code spike dev COMMAND NAME} and returns the name of the affected node. */
  String run(String command, String name) throws BenchException {
    return request(command, name).getFirst().getLast();
  }

  /** Runs {@code spike dev COMMAND} for all Nexus nodes at once. */
  void runOnAllNodes(String command) throws BenchException, InterruptedException {
    Tasks.runConcurrently(nodes().stream().<Callable<String>>map(node -> () -> run(command, node.name())).toList());
  }

  List<Node> nodes() throws BenchException {
    // Keepers have no data, and the parent process is not part of the cluster.
    return request("ps").stream().skip(1)
        .filter(row -> row.size() == COLUMNS && !row.getLast().equals(NO_DATA_DIRECTORY))
        .map(row -> new Node(row.getFirst(), row.get(1), Long.parseLong(row.get(2)))).toList();
  }

  private List<List<String>> request(String... arguments) throws BenchException {
    try {
      return ControlClient.requestOnce(dev, arguments);
    } catch (IOException | DevException e) {
      throw new BenchException("'spike dev " + String.join(" ", arguments) + "' failed: " + e.getMessage(), e);
    }
  }
}
