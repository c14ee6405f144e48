package io.spike.bench.replay;

import io.spike.bench.alone.InProcessStore;
import io.spike.store.EventStore;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One phase of {@code bench.sh replay}, in a separate process so that its memory can be measured. Prints {@code name
 * value} lines. Arguments: phase, directory, number of secrets, size of a value.
 */
public final class ReplayPhase {

  private static final String STORE = "store";
  private static final int BATCHES_DURING_SNAPSHOT = 32;

  private ReplayPhase() {}

  /** Runs a phase and exits; an exception prints its trace and exits with 1, which the parent reports. */
  public static void main(String[] args) throws IOException {
    java.util.logging.LogManager.getLogManager().reset();
    Path directory = Path.of(args[1]);
    Path file = directory.resolve("raft.log");
    switch (args[0]) {
      case "write" ->
        SyntheticRaftLog.write(file, directory.resolve("scratch"), Integer.parseInt(args[2]),
            Integer.parseInt(args[3]));
      case "raft" -> replayRaftLog(file, directory, Math.min(BATCHES_DURING_SNAPSHOT, Integer.parseInt(args[2]) / 128));
      case "entries" -> replayEventLog(directory);
      case "unseal" -> measureUnseal(directory, Integer.parseInt(args[2]));
      default -> throw new IllegalArgumentException("unknown phase '" + args[0] + "'");
    }
  }

  /**
   * Validates and applies each proposal of the Raft log, as a node with an empty store does. Then takes a snapshot.
   *
   * @param deferredBatchCount how many Raft entries to hold back, as the writes that arrive during the snapshot
   */
  private static void replayRaftLog(Path file, Path directory, int deferredBatchCount) throws IOException {
    try (LogStore store = LogStore.open(directory.resolve(STORE))) {
      long[] index = {0};
      long cpu = cpuNanos();
      long startNanos = System.nanoTime();
      Deque<byte[]> deferredBatches = new ArrayDeque<>();
      SyntheticRaftLog.read(file, batch -> {
        deferredBatches.add(batch);
        if (deferredBatches.size() > deferredBatchCount) {
          store.apply(new RaftPosition(1, index[0]++), deferredBatches.remove());
        }
      });
      print("raft-nanos", System.nanoTime() - startNanos);
      print("raft-cpu-nanos", cpuNanos() - cpu);
      print("raft-entries", store.state().sequence());

      startNanos = System.nanoTime();
      store.prepareCopy();
      print("prepare-nanos", System.nanoTime() - startNanos);
      // Writes that arrive while a snapshot is prepared.
      for (byte[] batch : deferredBatches) {
        store.apply(new RaftPosition(1, index[0]++), batch);
      }
      long entries = store.state().sequence();
      print("entries", entries);
      print("root", HexFormat.of().formatHex(store.state().root()));
      startNanos = System.nanoTime();
      store.copyTo(directory.resolve("snapshot"));
      print("snapshot-nanos", System.nanoTime() - startNanos);
    }
    print("store-bytes", directoryBytes(directory.resolve(STORE)));
    print("raft-bytes", Files.size(file));
  }

  /** Rebuilds the state from the stored events alone, without proposals or payloads. */
  private static void replayEventLog(Path directory) throws IOException {
    try (LogStore store = LogStore.open(directory.resolve(STORE))) {
      LogState live = store.state();
      long cpu = cpuNanos();
      long startNanos = System.nanoTime();
      LogState replayed = EventLogReplay.replay(store, live.sequence(), directory.resolve("replayed"));
      print("entries-nanos", System.nanoTime() - startNanos);
      print("entries-cpu-nanos", cpuNanos() - cpu);
      if (!Arrays.equals(live.root(), replayed.root())) {
        throw new IllegalStateException("replaying the event log produced a different state root");
      }
    }
  }

  /** Measures opening and unsealing the store, and the memory that it uses. */
  private static void measureUnseal(Path directory, int secrets) throws IOException {
    long startNanos = System.nanoTime();
    try (EventStore store = EventStore.open(directory.resolve(STORE))) {
      print("open-nanos", System.nanoTime() - startNanos);
      long heap = usedHeapBytes();
      startNanos = System.nanoTime();
      if (!store.sealManager().unseal(InProcessStore.rootKey())) {
        throw new IllegalStateException("cannot unseal the store with its own root key");
      }
      // Tenants are loaded on first use. This loads them all.
      boolean isEmpty = store.secrets().firstPath("", "", store.state()).isEmpty();
      print("unseal-nanos", System.nanoTime() - startNanos);
      if (isEmpty || store.secrets().paths("", store.state()).size() != secrets) {
        throw new IllegalStateException("the unsealed store is missing some paths");
      }
      print("index-bytes", usedHeapBytes() - heap);
      print("rss-bytes", procStatusBytes("VmRSS:"));
      print("peak-bytes", procStatusBytes("VmHWM:"));
    }
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private static long usedHeapBytes() {
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static long procStatusBytes(String field) throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream().filter(line -> line.startsWith(field))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", ""))).findFirst().orElse(0);
  }

  private static long directoryBytes(Path tree) throws IOException {
    try (Stream<Path> files = Files.walk(tree)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static void print(String name, Object value) {
    System.out.println(name + " " + value);
  }

  static double seconds(long nanos) {
    return (double) nanos / TimeUnit.SECONDS.toNanos(1);
  }
}
