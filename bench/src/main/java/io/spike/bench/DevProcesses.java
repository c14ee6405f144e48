package io.spike.bench;

import io.spike.dev.ControlClient;
import io.spike.dev.DevException;
import io.spike.cli.DevFile;
import java.io.IOException;
import java.util.List;

/** Has the processes of a development cluster stopped, killed and started. */
record DevProcesses(DevFile dev) {

  private static final String NONE = "-";
  private static final int COLUMNS = 5;

  /** A Nexus node, as {@code spike dev ps} tells of it; {@code pid} is 0 while it does not run. */
  record Node(String name, String role, long pid) {

    boolean isStopped() {
      return role.equals("stopped");
    }
  }

  /** Does what {@code spike dev WHAT NAME} does, and gives the name of the node that it was done to. */
  String ask(String what, String name) throws BenchException {
    return request(what, name).getFirst().getLast();
  }

  /** All Nexus nodes. */
  List<Node> nodes() throws BenchException {
    // Keepers have no data, and the process that started all has no part in the cluster.
    return request("ps").stream().skip(1).filter(row -> row.size() == COLUMNS && !row.getLast().equals(NONE))
        .map(row -> new Node(row.getFirst(), row.get(1), Long.parseLong(row.get(2)))).toList();
  }

  private List<List<String>> request(String... words) throws BenchException {
    try {
      return ControlClient.ask(dev, words);
    } catch (IOException | DevException e) {
      throw new BenchException("'spike dev " + String.join(" ", words) + "' failed: " + e.getMessage(), e);
    }
  }
}
