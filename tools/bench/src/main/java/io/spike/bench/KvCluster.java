package io.spike.bench;

import java.io.IOException;
import java.util.stream.Stream;

/**
 * One of the key-value stores that {@code bench.sh vault} compares: SPIKE or Vault. It can be
 * stopped and started, and keeps its data between starts.
 */
interface KvCluster extends AutoCloseable {

  /** Operations on numbered keys. Thread-safe. */
  interface Client {

    /** Sends one request of a workload that the cluster {@link KvCluster#supports}; throws unless the response is right. */
    void send(KvWorkload workload, int key) throws IOException;

    /** Closes idle connections; later operations reconnect. */
    void disconnect();
  }

  /** The column heading. */
  String name();

  int nodes();

  /** Whether it gets faster during its first minutes of load, as a JVM does. */
  default boolean needsWarmUp() {
    return false;
  }

  boolean supports(KvWorkload workload);

  /** Starts the nodes and waits until they serve. */
  void start() throws BenchException, IOException, InterruptedException;

  /** The client for the current start. */
  Client client();

  void stop() throws BenchException, InterruptedException;

  Stream<ProcessHandle> processes();

  @Override
  void close() throws BenchException;
}
