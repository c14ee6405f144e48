package io.spike.bench;

import java.io.IOException;
import java.util.stream.Stream;

/**
 * One of the key-value stores that {@code spike bench vault} compares: SPIKE, Vault or etcd. It can be
 * stopped and started, and keeps its data between starts.
 */
interface KvCluster extends AutoCloseable {

  /** Operations on numbered keys. Thread-safe. */
  interface Client {

    void put(int key) throws IOException;

    /** Throws unless the response holds the value. */
    void get(int key) throws IOException;

    /** Like {@link #get}, with a full TLS handshake. Called only if the cluster {@link KvCluster#supports} it. */
    void getOverNewConnection(int key) throws IOException;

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

  default boolean supports(KvWorkload workload) {
    return true;
  }

  /** Starts the nodes and waits until they serve. */
  void start() throws BenchException, IOException, InterruptedException;

  /** The client for the current start. */
  Client client();

  void stop() throws BenchException, InterruptedException;

  Stream<ProcessHandle> processes();

  @Override
  void close() throws BenchException;
}
