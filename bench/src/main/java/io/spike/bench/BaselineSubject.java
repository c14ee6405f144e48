package io.spike.bench;

import io.spike.dev.Trees;
import io.spike.identity.dev.HeldPorts;
import io.spike.bench.alone.UnbatchedRatis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Three plain Ratis servers in this process, on the same disk and CPUs as the cluster. They run only during their own
 * rounds, because their heap would cause GC pauses in the load generator.
 */
final class BaselineSubject {

  private static final int NODES = 3;

  private final Baseline kind;
  private final Path directory;
  private final int bytes;
  private volatile @Nullable Running running;

  private BaselineSubject(Baseline kind, Path directory, int bytes) {
    this.kind = kind;
    this.directory = directory;
    this.bytes = bytes;
  }

  private record Running(Path logs, HeldPorts ports, UnbatchedRatis ratis, WriteBatcher batcher) {}

  /**
   * Creates the subject.
   *
   * @param directory on the cluster's file system; holds the Raft logs during a round
   * @param bytes size of a proposal
   */
  static Subject of(Baseline kind, Path directory, int bytes) {
    BaselineSubject baseline = new BaselineSubject(kind, directory, bytes);
    return new Subject(kind.key(), kind.title(), baseline::write, Stream::empty, directory, baseline::open, kind.key());
  }

  private Subject.Handle open() throws BenchException {
    HeldPorts ports = new HeldPorts();
    boolean done = false;
    try {
      Path logs = Files.createTempDirectory(directory, "baseline-");
      UnbatchedRatis ratis = UnbatchedRatis.start(logs, ports.next(NODES));
      Running started = new Running(logs, ports, ratis, new WriteBatcher(ratis::write));
      running = started;
      done = true;
      return () -> close(started);
    } catch (IOException e) {
      throw new BenchException(kind.title() + " cannot be measured in " + directory + ": " + e.getMessage(), e);
    } finally {
      if (!done)
        ports.close();
    }
  }

  private void write() throws BenchException {
    Running now = Objects.requireNonNull(running);
    Baseline.Writer writer = kind == Baseline.BATCHED ? now.batcher : now.ratis::write;
    if (!writer.write(new byte[bytes]))
      throw new BenchException("Ratis rejected the write");
  }

  private void close(Running started) throws BenchException {
    running = null;
    try (HeldPorts _ = started.ports) {
      started.batcher.close();
      started.ratis.close();
      Trees.delete(started.logs);
    } catch (IOException e) {
      throw new BenchException(kind.title() + " cannot be stopped: " + e.getMessage(), e);
    }
  }
}
