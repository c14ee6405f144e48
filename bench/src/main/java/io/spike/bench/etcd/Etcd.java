package io.spike.bench.etcd;

import io.spike.bench.command.Programs;
import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Three etcd processes on loopback with default settings: fsync on, TLS for clients, no TLS between peers. Thread-safe.
 */
public final class Etcd implements AutoCloseable {

  private static final int NODES = 3;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
  private static final String PROGRAM = "etcd";
  /** Otherwise etcd rejects writes after 2 GiB. */
  private static final String NO_QUOTA = "--quota-backend-bytes=-1";

  private final Path program;
  private final Path directory;
  private final int connections;
  /** The client ports of all nodes, then their peer ports. */
  private final List<Integer> portNumbers;
  private final HeldPorts reservedPorts = new HeldPorts();
  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final List<EtcdClient> clients = new ArrayList<>();
  private final Thread shutdownHook = new Thread(() -> processes.forEach(Process::destroyForcibly), "stop-etcd");

  private Etcd(Path program, Path directory, int connections) throws IOException {
    this.program = program;
    this.connections = connections;
    this.portNumbers = reservedPorts.next(2 * NODES);
    this.directory = directory;
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** The etcd binary, if on {@code PATH}. */
  public static Optional<Path> findProgram() {
    return Programs.onPath(PROGRAM);
  }

  /**
   * Starts a cluster and waits for a leader.
   *
   * @param program from {@link #findProgram}
   * @param directory an existing directory for data and logs; the caller removes it
   * @param connections per node
   * @throws IOException if it does not start
   */
  public static Etcd start(Path program, Path directory, int connections) throws IOException, InterruptedException {
    Etcd etcd = new Etcd(program, directory, connections);
    boolean succeeded = false;
    try {
      etcd.launch();
      etcd.awaitLeader();
      succeeded = true;
      return etcd;
    } finally {
      if (!succeeded) {
        etcd.close();
      }
    }
  }

  /** Starts the processes, also after {@link #stop}. */
  public void launch() throws IOException {
    List<String> peers = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      peers.add("etcd-" + node + "=http://127.0.0.1:" + portNumbers.get(NODES + node));
    }
    for (int node = 0; node < NODES; node++) {
      String client = "https://127.0.0.1:" + portNumbers.get(node);
      String peer = "http://127.0.0.1:" + portNumbers.get(NODES + node);
      String name = "etcd-" + node;
      ProcessBuilder builder = new ProcessBuilder(program.toString(), "--name", name, "--data-dir",
          directory.resolve(name).toString(), "--listen-client-urls", client, "--advertise-client-urls", client,
          "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster",
          String.join(",", peers), "--initial-cluster-token", directory.getFileName().toString(), "--auto-tls",
          NO_QUOTA, "--logger", "zap", "--log-level", "error");
      builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD_"));
      processes
          .add(builder.redirectErrorStream(true).redirectOutput(directory.resolve(name + ".log").toFile()).start());
      clients.add(new EtcdClient("127.0.0.1", portNumbers.get(node), connections));
    }
  }

  /** A client for the current leader, owned by this cluster. */
  public EtcdClient awaitLeader() throws IOException, InterruptedException {
    long end = System.nanoTime() + START_TIMEOUT.toNanos();
    while (System.nanoTime() < end) {
      for (EtcdClient client : clients) {
        if (client.isLeader()) {
          return client;
        }
      }
      for (Process process : processes) {
        if (process.waitFor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new IOException("etcd exited with status " + process.exitValue() + "; its logs are in " + directory);
        }
      }
    }
    throw new IOException("etcd has no leader after " + START_TIMEOUT.toSeconds() + " s; its logs are in " + directory);
  }

  public Stream<ProcessHandle> processes() {
    return processes.stream().map(Process::toHandle);
  }

  /** Disconnects and stops the processes, killing them after a timeout. */
  public void stop() {
    clients.forEach(EtcdClient::close);
    processes.forEach(Process::destroy);
    try {
      for (Process process : processes) {
        if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
          process.destroyForcibly().waitFor();
        }
      }
    } catch (InterruptedException _) {
      processes.forEach(Process::destroyForcibly);
      Thread.currentThread().interrupt();
    }
    clients.clear();
    processes.clear();
  }

  @Override
  public void close() {
    stop();
    reservedPorts.close();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
  }
}
