package io.spike.bench.replay;

import io.spike.bench.alone.InProcessStore;
import io.spike.store.EventStore;
import io.spike.store.Past;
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
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One phase of {@code spike bench replay}, in a separate process so that its memory can be measured. Prints {@code name
 * value} lines. Arguments: phase, directory, number of secrets, size of a value.
 */
public final class ReplayPhase {

  private static final String STORE = "store";
  private static final int HELD_BACK = 32;
  private static final int READS = 20_000;

  private ReplayPhase() {}

  /** Runs a phase and exits; an exception prints its trace and exits with 1, which the parent reports. */
  public static void main(String[] args) throws IOException {
    java.util.logging.LogManager.getLogManager().reset();
    Path directory = Path.of(args[1]);
    Path file = directory.resolve("raft.log");
    switch (args[0]) {
      case "write" ->
        RaftLog.write(file, directory.resolve("scratch"), Integer.parseInt(args[2]), Integer.parseInt(args[3]));
      case "raft" -> raft(file, directory, Math.min(HELD_BACK, Integer.parseInt(args[2]) / 128));
      case "entries" -> entries(directory);
      case "unseal" -> unseal(directory, Integer.parseInt(args[2]));
      default -> throw new IllegalArgumentException("unknown phase '" + args[0] + "'");
    }
  }

  /** Validates and applies each proposal of the Raft log, as a node with an empty store does. Then takes a snapshot. */
  private static void raft(Path file, Path directory, int heldBack) throws IOException {
    try (LogStore store = LogStore.open(directory.resolve(STORE))) {
      long[] index = {0};
      long cpu = cpu();
      long begun = System.nanoTime();
      Deque<byte[]> last = new ArrayDeque<>();
      RaftLog.read(file, batch -> {
        last.add(batch);
        if (last.size() > heldBack) {
          store.apply(new RaftPosition(1, index[0]++), last.remove());
        }
      });
      print("raft-nanos", System.nanoTime() - begun);
      print("raft-cpu-nanos", cpu() - cpu);
      print("raft-entries", store.state().sequence());

      begun = System.nanoTime();
      store.prepareCopy();
      print("prepare-nanos", System.nanoTime() - begun);
      // Writes that arrive while a snapshot is prepared.
      for (byte[] batch : last) {
        store.apply(new RaftPosition(1, index[0]++), batch);
      }
      long entries = store.state().sequence();
      print("entries", entries);
      print("root", HexFormat.of().formatHex(store.state().root()));
      begun = System.nanoTime();
      store.copyTo(directory.resolve("snapshot"));
      print("snapshot-nanos", System.nanoTime() - begun);
    }
    print("store-bytes", bytes(directory.resolve(STORE)));
    print("raft-bytes", Files.size(file));
  }

  /** Rebuilds the state from the stored events alone, without proposals or payloads. */
  private static void entries(Path directory) throws IOException {
    try (LogStore store = LogStore.open(directory.resolve(STORE))) {
      LogState live = store.state();
      long cpu = cpu();
      long begun = System.nanoTime();
      LogState replayed = EventLogReplay.replay(store, live.sequence(), directory.resolve("replayed"));
      print("entries-nanos", System.nanoTime() - begun);
      print("entries-cpu-nanos", cpu() - cpu);
      if (!Arrays.equals(live.root(), replayed.root())) {
        throw new IllegalStateException("replaying the event log produced a different state root");
      }
    }
  }

  /** Measures opening and unsealing the store, and the memory that it uses. */
  private static void unseal(Path directory, int secrets) throws IOException {
    long begun = System.nanoTime();
    try (EventStore store = EventStore.open(directory.resolve(STORE))) {
      print("open-nanos", System.nanoTime() - begun);
      long heap = heap();
      begun = System.nanoTime();
      if (!store.unsealing().unseal(InProcessStore.rootKey())) {
        throw new IllegalStateException("cannot unseal the store with its own root key");
      }
      print("unseal-nanos", System.nanoTime() - begun);
      if (store.secrets().paths("", store.state()).size() != secrets) {
        throw new IllegalStateException("the unsealed store is missing some paths");
      }
      print("index-bytes", heap() - heap);
      print("rss-bytes", resident("VmRSS:"));
      print("peak-bytes", resident("VmHWM:"));
      reads(store, secrets);
    }
  }

  /** A way to read a value. */
  @FunctionalInterface
  private interface Read {
    Optional<byte[]> of(int secret);
  }

  /** Compares current reads with reads up to 1000 entries back: by position, by time, and of since-changed secrets. */
  private static void reads(EventStore store, int secrets) {
    int recent = Math.min(1000, secrets / 4);
    int changed = RaftLog.changed(secrets);
    Past past = store.history().asOf(store.state().sequence() - recent);
    long instant = store.state().logTime() - RaftLog.time(recent);
    Read live = i -> store.secrets().find(i % RaftLog.TENANTS, RaftLog.path(i)).flatMap(s -> s.live(0))
        .flatMap(store.secrets()::value);
    Read position = i -> past.version(i % RaftLog.TENANTS, RaftLog.path(i), 0).flatMap(store.secrets()::value);
    Read when = i -> store.history().asOf(store.history().sequenceAt(instant, store.state()))
        .version(i % RaftLog.TENANTS, RaftLog.path(i), 0).flatMap(store.secrets()::value);
    compare("position", live, position, changed, secrets - recent);
    compare("instant", live, when, changed, secrets - recent);
    compare("changed", live, position, 0, changed);
    compare("changed-instant", live, when, 0, changed);
    SplittableRandom random = new SplittableRandom(2);
    long half = Math.max(1, RaftLog.time(secrets / 2));
    Read any = i -> store.history().asOf(store.history().sequenceAt(instant - random.nextLong(half), store.state()))
        .version(i % RaftLog.TENANTS, RaftLog.path(i), 0).flatMap(store.secrets()::value);
    compare("any-instant", live, any, 0, changed);
  }

  /** The first half is warm-up. The order alternates, because the second read of a secret hits the cache. */
  private static void compare(String name, Read live, Read past, int from, int to) {
    SplittableRandom random = new SplittableRandom(1);
    long[] spent = {0, 0};
    for (int i = 0; i < 2 * READS; i++) {
      int secret = from + random.nextInt(to - from);
      for (int turn = 0; turn < 2; turn++) {
        int which = (i + turn) % 2;
        long begun = System.nanoTime();
        Optional<byte[]> value = (which == 0 ? live : past).of(secret);
        spent[which] += i < READS ? 0 : System.nanoTime() - begun;
        if (value.isEmpty()) {
          throw new IllegalStateException("a secret is missing");
        }
      }
    }
    print(name + "-live-nanos", spent[0] / READS);
    print(name + "-past-nanos", spent[1] / READS);
  }

  private static long cpu() {
    return ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private static long heap() {
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static long resident(String field) throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream().filter(line -> line.startsWith(field))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", ""))).findFirst().orElse(0);
  }

  private static long bytes(Path tree) throws IOException {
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
