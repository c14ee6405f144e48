package io.spike.dev;

import io.spike.dev.HealthProbe.Health;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevSocket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Executes the requests (ps, stop, start, add, kill, as) that other {@code spike dev} commands send to the control
 * socket of a running development cluster. Thread-safe.
 */
final class ControlRequestHandler implements ControlServer.Handler {

  private final DevCluster cluster;

  ControlRequestHandler(DevCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public List<List<String>> handle(List<String> words, ControlServer.ClientConnection connection) throws DevException {
    return switch (words.getFirst()) {
      case "ps" -> listProcesses();
      case "stop" -> stop(cluster.child(argument(words)));
      case "start" -> start(cluster.child(argument(words)));
      case "add" -> add();
      case "kill" -> kill(cluster.child(argument(words)));
      case "as" -> openSocketAs(argument(words), connection);
      default -> throw new DevException("unknown control request '" + words.getFirst() + "'");
    };
  }

  private List<List<String>> listProcesses() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("dev", "workload-api", Long.toString(ProcessHandle.current().pid()),
        cluster.identities().endpoint(), cluster.directory().root().toString()));
    for (ChildProcess child : cluster.children()) {
      ChildProcess.LaunchSpec spec = child.spec();
      rows.add(List.of(spec.name(), role(child), Long.toString(child.pid()), spec.address(),
          Objects.toString(spec.data(), "-")));
    }
    return rows;
  }

  private String role(ChildProcess child) {
    if (!child.isRunning())
      return "stopped";
    if (child.spec().data() == null)
      return "keeper";
    return cluster.health(child).map(ControlRequestHandler::role).orElse("starting");
  }

  private static String role(Health health) {
    if (!health.response().initialized())
      return "uninitialized";
    return health.response().sealed() ? "sealed" : health.response().role().wire();
  }

  private List<List<String>> stop(ChildProcess child) throws DevException {
    cluster.beforeStop(child);
    child.requestStop();
    child.awaitStopped();
    return List.of(List.of("stopped", child.spec().name()));
  }

  private List<List<String>> add() throws DevException {
    try {
      return List.of(List.of("started", cluster.addNode().spec().name()));
    } catch (IOException e) {
      throw new DevException("cannot save the new node's configuration: " + e.getMessage(), e);
    }
  }

  private List<List<String>> kill(ChildProcess child) throws DevException {
    cluster.beforeStop(child);
    child.kill();
    return List.of(List.of("killed", child.spec().name()));
  }

  private List<List<String>> start(ChildProcess child) throws DevException {
    cluster.start(child);
    return List.of(List.of("started", child.spec().name()));
  }

  private List<List<String>> openSocketAs(String id, ControlServer.ClientConnection connection) throws DevException {
    DevSocket socket = cluster.identities().openSocketFor(parse(id));
    connection.onDisconnect(socket::close);
    return List.of(List.of(socket.endpoint()));
  }

  private static SpiffeId parse(String id) throws DevException {
    try {
      return SpiffeId.parse(id);
    } catch (IllegalArgumentException e) {
      throw new DevException(String.valueOf(e.getMessage()), e);
    }
  }

  private static String argument(List<String> words) throws DevException {
    if (words.size() != 2)
      throw new DevException("'" + words.getFirst() + "' takes one argument");
    return words.get(1);
  }
}
