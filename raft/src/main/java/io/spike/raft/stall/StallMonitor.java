package io.spike.raft.stall;

import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.Stall;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.ratis.RatisGroup;
import io.spike.store.log.Replica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches this node's storage and CPU time, and decides when the node steps aside and when it returns. It has platform threads of
 * its own, and the deciding one touches neither the disk, nor Ratis' locks, nor the log output. Thread-safe.
 */
public final class StallMonitor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);
  /** Real work gets this many times the probe's timeout, because one operation can be large, such as a snapshot. */
  private static final int WORK_TIMEOUT_FACTOR = 4;
  private static final int TICKS_PER_POLL = 5;
  /** One late response must not bring clients back to a node that still hangs. */
  static final int FAILED_POLLS_UNTIL_RETURN = 3;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final RaftSettings settings;
  private final RatisGroup group;
  private final StallFailover failover;
  private final BooleanSupplier installingSnapshot;
  private final DiskProbe probe;
  private final SpareCarriers carriers = SpareCarriers.PROCESS;
  private final CpuMeter cpu = new CpuMeter();
  private final StarvationWatch starvation;
  private final ProgressWatch disk;
  private final List<ProgressWatch> watches = new CopyOnWriteArrayList<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  /** Copied by the probe's thread, because reading it takes the log's lock. */
  private volatile long lastLogIndex = -1;
  private volatile Optional<Stall> stall = Optional.empty();

  /** This and the following fields are used by the deciding thread only. */
  private @Nullable CompletableFuture<List<ProgressReport>> poll;
  private int ticksUntilPoll;
  /** Positive while this node has stepped aside. */
  private int pollsUntilReturn;

  /** @param scratch a directory on the disk of the Raft log and the replica */
  public StallMonitor(RaftSettings settings, Path scratch, RatisGroup group, Replica replica, StallFailover failover,
      BooleanSupplier installingSnapshot) {
    this.settings = settings;
    this.group = group;
    this.failover = failover;
    this.installingSnapshot = installingSnapshot;
    probe = new DiskProbe(scratch.resolve("disk-probe"));
    disk = new ProgressWatch("the disk", settings.stallTimeout(), this::pendingProbe);
    watches.add(disk);
    starvation = new StarvationWatch(settings.stallTimeout(), System::nanoTime, cpu::capacity,
        (delayedFor, minPercent, onResponse) -> failover.tryStepAside(delayedFor,
            failover.pollPeersWithCpu(minPercent, onResponse).join()));
    watch("the Raft log", () -> nextPendingIndex(group.flushedIndex(), lastLogIndex));
    watch("the store", () -> nextPendingIndex(replica.appliedPosition().index(), group.commitIndex()));
  }

  /** A flush of the Raft log also proves that the disk works. */
  private long pendingProbe() {
    long write = probe.pendingWrite();
    return write < 0 ? ProgressWatch.IDLE : write + group.flushedIndex() + 1;
  }

  private long nextPendingIndex(long finished, long available) {
    return finished < available && !installingSnapshot.getAsBoolean() ? finished + 1 : ProgressWatch.IDLE;
  }

  /** See {@link io.spike.raft.RaftNode#watchProgress}. */
  public BooleanSupplier watch(String component, LongSupplier pendingOperation) {
    ProgressWatch watch = new ProgressWatch(component, settings.stallTimeout().multipliedBy(WORK_TIMEOUT_FACTOR),
        pendingOperation);
    watches.add(watch);
    return watch::isStalled;
  }

  public void onStepAside(Runnable listener) {
    listeners.add(listener);
  }

  /** Call once, after Ratis has started. */
  public void start() {
    repeat("disk-probe", DiskProbe.INTERVAL, () -> {
      probe.write();
      lastLogIndex = group.lastIndex();
    }, probe::close);
    repeat("cpu-probe", StarvationWatch.INTERVAL, () -> {
      // A single node's clients have no other to turn to.
      if (hasPeers()) {
        starvation.sample(cpu.sample());
      }
    }, () -> {});
    repeat("stall-monitor", ProgressWatch.TICK, this::tick, () -> {});
  }

  public Optional<Stall> stall() {
    return stall;
  }

  public boolean isTooSlowToServe() {
    return starvation.isTooSlowToServe() && hasPeers();
  }

  private boolean hasPeers() {
    return group.voters().current().size() > 1;
  }

  /** Whether Raft requests would only queue up for the disk. The probe ends this state without any of them. */
  public boolean isRefusingRaftRequests() {
    return stall.filter(Stall::steppedAside).isPresent() && disk.isStalled();
  }

  /** Handles {@link io.spike.raft.peer.PeerRpc.Kind#PROGRESS}. Blocks briefly. */
  public byte[] handleProgressRequest(byte[] request) {
    if (request.length > 0 && cpu.testCapacityAsync().join() < request[0]) {
      throw new CompletionException(new UnavailableException(Reason.OVERLOADED, "this node lacks CPU time too"));
    }
    if (stall.isPresent() || installingSnapshot.getAsBoolean()) {
      throw new CompletionException(new UnavailableException(Reason.LAGGING, "this node cannot store entries now"));
    }
    return failover.ownReport(watches.stream().map(ProgressWatch::maxRecentWait)
        .reduce(probe.overdue(), BinaryOperator.maxBy(Comparator.naturalOrder()))).encode();
  }

  private void tick() {
    long now = System.nanoTime();
    watches.forEach(watch -> watch.sample(now));
    // A stall that has ended keeps a node aside for a few seconds, but never makes it step aside.
    Optional<Stall> longest = watches.stream().filter(watch -> pollsUntilReturn > 0 || watch.isStalled())
        .flatMap(watch -> watch.recentStall().map(duration -> new Stall(watch.component(), duration, false)).stream())
        .max(Comparator.comparing(Stall::duration));
    if (longest.isPresent()) {
      carriers.request();
      consultPeers(longest.get().duration());
    } else {
      poll = null;
      ticksUntilPoll = 0;
      pollsUntilReturn = 0;
    }
    // Starvation comes first, because it also delays the storage.
    publish(starvation.stall().filter(_ -> hasPeers())
        .or(() -> longest.map(found -> new Stall(found.component(), found.duration(), pollsUntilReturn > 0))));
  }

  private void consultPeers(Duration stalledFor) {
    if (poll == null) {
      if (--ticksUntilPoll <= 0) {
        ticksUntilPoll = TICKS_PER_POLL;
        poll = failover.pollPeers();
      }
    } else if (poll.isDone()) {
      List<ProgressReport> peers = poll.join();
      poll = null;
      pollsUntilReturn = failover.tryStepAside(stalledFor, peers)
          ? FAILED_POLLS_UNTIL_RETURN
          : Math.max(0, pollsUntilReturn - 1);
    }
  }

  private void publish(Optional<Stall> next) {
    boolean changed = !next.map(Stall::steppedAside).equals(stall.map(Stall::steppedAside));
    stall = next;
    if (changed) {
      // The listeners and the log output may block.
      Thread.ofPlatform().daemon().name("stall-report").start(() -> report(next));
    }
  }

  private void report(Optional<Stall> next) {
    if (next.filter(Stall::steppedAside).isPresent()) {
      listeners.forEach(Runnable::run);
    }
    next.ifPresentOrElse(found -> LOG.warn("{}; check {}", found.describe(),
        found.isOfStorage() ? "the volume of " + settings.directory() : "its CPU limit and the load of its machine"),
        () -> LOG.info("node {} is making progress again", settings.self()));
  }

  private void repeat(String name, Duration interval, Runnable step, Runnable cleanUp) {
    threads.add(Thread.ofPlatform().daemon().name(name + "-" + settings.self()).start(() -> {
      try {
        while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
          try {
            step.run();
          } catch (RuntimeException e) {
            // Ratis has closed its log, which SelfCheck reports.
            LOG.debug("{} failed, will retry", name, e);
          }
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        cleanUp.run();
      }
    }));
  }

  /** Does not interrupt the threads: interrupting a hanging write would hang too. */
  @Override
  public void close() {
    closed.countDown();
    try {
      for (Thread thread : threads) {
        thread.join(CLOSE_TIMEOUT.toMillis());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
