package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.bench.etcd.Etcd;
import io.spike.bench.etcd.EtcdClient;
import io.spike.dev.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Three etcd nodes, which neither encrypt, authorize nor audit. Puts and linearizable gets go to the leader over gRPC.
 * Requests are thread-safe.
 */
final class EtcdKvCluster implements KvCluster, KvCluster.Client {

  private static final String NAME = "etcd";
  /** Only our client needs JIT warm-up; etcd is native. */
  private static final String WARM_UP_KEY = "grpc";

  private final Path directory;
  private final Etcd etcd;
  /** The value that {@link KvClient} writes. */
  private final byte[] fixedValue;
  private volatile EtcdClient leader;

  private EtcdKvCluster(Path directory, Etcd etcd, EtcdClient leader, int valueBytes) {
    this.directory = directory;
    this.etcd = etcd;
    this.leader = leader;
    this.fixedValue = "x".repeat(valueBytes).getBytes(UTF_8);
  }

  /**
   * Returns a running cluster.
   *
   * @param parent of its data directory, on the same disk as our cluster
   * @param connections per node
   */
  static EtcdKvCluster create(Path parent, int valueBytes, int connections)
      throws BenchException, InterruptedException {
    Path program = Etcd.findProgram()
        .orElseThrow(() -> new BenchException("--etcd requires etcd on PATH (Debian package: etcd-server)"));
    try {
      Path directory = Files.createTempDirectory(parent, "etcd-");
      Etcd etcd = Etcd.start(program, directory, connections);
      try {
        return new EtcdKvCluster(directory, etcd, etcd.awaitLeader(), valueBytes);
      } catch (IOException | InterruptedException | RuntimeException e) {
        etcd.close();
        throw e;
      }
    } catch (IOException e) {
      throw new BenchException("etcd cannot be measured in " + parent + ": " + e.getMessage(), e);
    }
  }

  /** The equivalent of a scenario: writes put random values under new keys, and reads get the preloaded keys. */
  SystemUnderTest prepare(Scenario scenario, int secrets, Consumer<String> progress)
      throws BenchException, InterruptedException {
    AtomicLong written = new AtomicLong();
    LoadGenerator.Operation write = () -> leader.put(encode(written.getAndIncrement()), randomValue());
    if (scenario.needsSecrets())
      Workload.preload(secrets, written::get, write, progress);
    long readable = written.get();
    LoadGenerator.Operation read = () -> read(ThreadLocalRandom.current().nextLong(readable));
    return switch (scenario) {
      case READ -> subject("linearizable gets from its leader", read);
      case MIX -> subject("nine linearizable gets for each put, leader", Workload.mixed(read, write));
      default -> subject("puts to its leader, fsync", write);
    };
  }

  private SystemUnderTest subject(String description, LoadGenerator.Operation operation) {
    return new SystemUnderTest(NAME, "etcd, " + description + ", TLS", operation, etcd::processes, directory)
        .withWarmUpKey(WARM_UP_KEY);
  }

  private byte[] randomValue() {
    byte[] value = new byte[fixedValue.length];
    ThreadLocalRandom.current().nextBytes(value);
    return value;
  }

  private void read(long key) throws IOException {
    if (leader.get(encode(key)).length != fixedValue.length)
      throw new IOException("etcd returned a different value than was written");
  }

  private static byte[] encode(long key) {
    return ("bench/" + key).getBytes(UTF_8);
  }

  @Override
  public void send(KvWorkload workload, int key) throws IOException {
    switch (workload) {
      case PUT, SINGLE_PUT -> leader.put(encode(key), fixedValue);
      case GET, SINGLE_GET -> read(key);
      default -> throw new UnsupportedOperationException("etcd is not measured with " + workload);
    }
  }

  @Override
  public void disconnect() {
    // The connection belongs to the cluster, which closes it when it stops.
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int nodes() {
    return 3;
  }

  @Override
  public boolean supports(KvWorkload workload) {
    return switch (workload) {
      case PUT, SINGLE_PUT, GET, SINGLE_GET -> true;
      default -> false;
    };
  }

  @Override
  public void start() throws IOException, InterruptedException {
    etcd.launch();
    leader = etcd.awaitLeader();
  }

  @Override
  public Client client() {
    return this;
  }

  @Override
  public void stop() {
    etcd.stop();
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return etcd.processes();
  }

  @Override
  public void close() throws BenchException {
    try {
      etcd.close();
      Trees.delete(directory);
    } catch (IOException e) {
      throw new BenchException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
    }
  }
}
