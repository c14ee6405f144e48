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
 * The baseline for SPIKE's write throughput: three plain Ratis servers in this process, on the same disk and CPUs as
 * the cluster. They run only during their own rounds, because their heap would cause GC pauses in the load generator.
 */
final class RatisBaseline {

  private static final int NODES = 3;

  private final RatisBaselineMode kind;
  private final Path directory;
  private final int proposalBytes;
  private volatile @Nullable RunningRatis running;

  private RatisBaseline(RatisBaselineMode kind, Path directory, int proposalBytes) {
    this.kind = kind;
    this.directory = directory;
    this.proposalBytes = proposalBytes;
  }

  private record RunningRatis(Path logs, HeldPorts ports, UnbatchedRatis ratis, WriteBatcher batcher) {}

  /**
   * Creates the subject.
   *
   * @param directory on the cluster's file system; holds the Raft logs during a round
   * @param proposalBytes size of a proposal
   */
  static SystemUnderTest of(RatisBaselineMode kind, Path directory, int proposalBytes) {
    RatisBaseline baseline = new RatisBaseline(kind, directory, proposalBytes);
    return new SystemUnderTest(kind.key(), kind.title(), baseline::write, Stream::empty, directory, baseline::open,
        kind.key());
  }

  private SystemUnderTest.Handle open() throws BenchException {
    HeldPorts ports = new HeldPorts();
    boolean succeeded = false;
    try {
      Path logs = Files.createTempDirectory(directory, "baseline-");
      UnbatchedRatis ratis = UnbatchedRatis.start(logs, ports.next(NODES));
      RunningRatis started = new RunningRatis(logs, ports, ratis, new WriteBatcher(ratis::write));
      running = started;
      succeeded = true;
      return () -> close(started);
    } catch (IOException e) {
      throw new BenchException(kind.title() + " cannot be measured in " + directory + ": " + e.getMessage(), e);
    } finally {
      if (!succeeded)
        ports.close();
    }
  }

  private void write() throws BenchException {
    RunningRatis current = Objects.requireNonNull(running);
    RatisBaselineMode.Writer writer = kind == RatisBaselineMode.BATCHED ? current.batcher : current.ratis::write;
    if (!writer.write(new byte[proposalBytes]))
      throw new BenchException("Ratis rejected the write");
  }

  private void close(RunningRatis started) throws BenchException {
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
