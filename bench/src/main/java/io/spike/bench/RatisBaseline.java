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

  private final RatisBaselineMode mode;
  private final Path directory;
  private final int proposalBytes;
  private volatile @Nullable RunningRatis running;

  private RatisBaseline(RatisBaselineMode mode, Path directory, int proposalBytes) {
    this.mode = mode;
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
  static SystemUnderTest of(RatisBaselineMode mode, Path directory, int proposalBytes) {
    RatisBaseline baseline = new RatisBaseline(mode, directory, proposalBytes);
    return new SystemUnderTest(mode.key(), mode.title(), baseline::write, Stream::empty, directory, baseline::open,
        mode.key());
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
      throw new BenchException(mode.title() + " cannot be measured in " + directory + ": " + e.getMessage(), e);
    } finally {
      if (!succeeded)
        ports.close();
    }
  }

  private void write() throws BenchException {
    RunningRatis current = Objects.requireNonNull(running);
    RatisBaselineMode.Writer writer = mode == RatisBaselineMode.BATCHED ? current.batcher : current.ratis::write;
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
      throw new BenchException(mode.title() + " cannot be stopped: " + e.getMessage(), e);
    }
  }
}
