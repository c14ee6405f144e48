package io.spike.bench;

import io.spike.bench.etcd.Etcd;
import io.spike.bench.etcd.EtcdClient;
import io.spike.dev.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** etcd as a comparison: puts and linearizable gets on its leader. Thread-safe. */
final class EtcdSubject implements AutoCloseable {

  /** Its key in reports. */
  static final String KEY = "etcd";

  /** Only our client needs JIT warm-up; etcd is native. */
  private static final String CODE = "grpc";

  private final Path directory;
  private final Etcd etcd;
  private final EtcdClient leader;
  private final int valueBytes;
  private final AtomicLong written = new AtomicLong();
  private volatile long readable;

  private EtcdSubject(Path directory, Etcd etcd, EtcdClient leader, int valueBytes) {
    this.directory = directory;
    this.etcd = etcd;
    this.leader = leader;
    this.valueBytes = valueBytes;
  }

  /**
   * Starts a cluster.
   *
   * @param parent of its data directory, on the same disk as our cluster
   * @param connections per node
   */
  static EtcdSubject start(Path parent, int valueBytes, int connections) throws BenchException, InterruptedException {
    Path program = Etcd.program()
        .orElseThrow(() -> new BenchException("--etcd requires etcd on PATH (Debian package: etcd-server)"));
    try {
      Path directory = Files.createTempDirectory(parent, "etcd-");
      Etcd etcd = Etcd.start(program, directory, connections);
      boolean done = false;
      try {
        EtcdSubject subject = new EtcdSubject(directory, etcd, etcd.leader(), valueBytes);
        done = true;
        return subject;
      } finally {
        if (!done)
          etcd.close();
      }
    } catch (IOException e) {
      throw new BenchException("etcd cannot be measured in " + parent + ": " + e.getMessage(), e);
    }
  }

  Subject subject(Scenario scenario) {
    return switch (scenario) {
      case READ -> subject("linearizable gets from its leader", this::read);
      case MIX -> subject("nine linearizable gets for each put, leader", Workload.mixed(this::read, this::write));
      default -> subject("puts to its leader, fsync", this::write);
    };
  }

  private Subject subject(String what, Load.Operation operation) {
    return new Subject(KEY, "etcd, " + what + ", TLS", operation, etcd::processes, directory).running(CODE);
  }

  /** Makes the keys written so far the read set. No write may be in progress. */
  void settle() {
    readable = written.get();
  }

  void write() throws IOException {
    leader.put(key(written.getAndIncrement()), value());
  }

  /** Reads a key written before {@link #settle}. */
  void read() throws IOException {
    byte[] value = leader.get(key(ThreadLocalRandom.current().nextLong(readable)));
    if (value.length != valueBytes)
      throw new IOException("etcd returned a different value than was written");
  }

  /** The number of writes, including failed ones. */
  long count() {
    return written.get();
  }

  private static byte[] key(long number) {
    return ("bench/" + number).getBytes(StandardCharsets.UTF_8);
  }

  private byte[] value() {
    byte[] value = new byte[valueBytes];
    ThreadLocalRandom.current().nextBytes(value);
    return value;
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
