package io.spike.bench.growth;

import io.spike.bench.alone.WorkDirectory;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Runs the {@link ReferenceLoad} through several retention periods, with a size limit and then with retention by age, and
 * prints the results. A period is the load that fills the size limit. Single-use and not thread-safe.
 */
public final class AcceleratedRun {

  /** Expiry by age runs twice a day, so a store needs this many periods to reach its plateau. */
  public static final int PERIODS_BEFORE_PLATEAU = 2;

  private static final int RETENTION_DAYS = 2;
  private static final double MIB = 1 << 20;

  private final WorkDirectory workDirectory;
  private final long sizeLimit;
  private final int periods;
  private final PrintWriter out;
  private final Consumer<String> progress;
  private long periodSeconds;

  public AcceleratedRun(WorkDirectory workDirectory, long sizeLimit, int periods, PrintWriter out,
      Consumer<String> progress) {
    this.workDirectory = workDirectory;
    this.sizeLimit = sizeLimit;
    this.periods = periods;
    this.out = out;
    this.progress = progress;
  }

  public void run() throws Exception {
    Path directory = workDirectory.create();
    try {
      List<Sample> bySize = runWithSizeLimit(directory.resolve("by-size"));
      printCostPerRead(bySize.get(0), bySize.get(1));
      printPlateau("size limit", bySize);
      List<Sample> byAge = runWithRetention(directory.resolve("by-age"));
      printPlateau("retention by age", byAge);
      print("the stretched clock writes the entries that record an expiry %d times as often as a real one",
          stretchedSecond().toSeconds());
    } finally {
      workDirectory.delete(directory);
    }
  }

  /** Measures only the cost of a repeated read. */
  public void runPolling() throws Exception {
    Path directory = workDirectory.create();
    try (AcceleratedNode node = new AcceleratedNode(directory.resolve("polling"), sizeLimit, Duration.ofSeconds(1))) {
      node.startPolling();
      Sample empty = node.sample();
      long halfSegment = fill(node);
      runUntil(node, node.seconds() + halfSegment);
      printCostPerRead(empty, node.sample());
    } finally {
      workDirectory.delete(directory);
    }
  }

  /**
   * Stops before anything is removed, so that a sample gives the cost of a read. Returns the seconds of half a segment,
   * which is the average amount of unpacked records.
   */
  private long fill(AcceleratedNode node) throws Exception {
    int segments = 0;
    do {
      runUntilPacked(node);
      segments++;
    } while (node.storage().localBytes() * (segments + 1) / segments < sizeLimit);
    return node.seconds() / segments / 2;
  }

  private List<Sample> runWithSizeLimit(Path directory) throws Exception {
    try (AcceleratedNode node = new AcceleratedNode(directory, sizeLimit, Duration.ofSeconds(1))) {
      List<Sample> samples = new ArrayList<>(List.of(node.sample()));
      long halfSegment = fill(node);
      periodSeconds = node.seconds();
      for (int period = 1; period <= periods; period++) {
        progress.accept("size limit, period " + period + " of " + periods);
        while (node.seconds() < period * periodSeconds) {
          runUntilPacked(node);
        }
        runUntil(node, node.seconds() + halfSegment);
        samples.add(node.sample());
      }
      return samples;
    }
  }

  /** Retention is set in days, so log time is stretched until the load of one period takes that long. */
  private Duration stretchedSecond() {
    return Collections.max(List.of(Duration.ofSeconds(1), Duration.ofDays(RETENTION_DAYS).dividedBy(periodSeconds)));
  }

  private List<Sample> runWithRetention(Path directory) throws Exception {
    try (AcceleratedNode node = new AcceleratedNode(directory, 0, stretchedSecond())) {
      node.setRetention(RETENTION_DAYS);
      List<Sample> samples = new ArrayList<>(List.of(node.sample()));
      for (int period = 1; period <= periods; period++) {
        progress.accept("retention by age, period " + period + " of " + periods);
        runUntil(node, period * periodSeconds);
        samples.add(node.sample());
      }
      return samples;
    }
  }

  private static void runUntilPacked(AcceleratedNode node) throws Exception {
    for (long before = node.storage().packedUpTo(); node.storage().packedUpTo() == before;) {
      node.runSecond();
    }
  }

  private static void runUntil(AcceleratedNode node, long seconds) throws Exception {
    while (node.seconds() < seconds) {
      node.runSecond();
    }
  }

  private void printCostPerRead(Sample empty, Sample full) {
    List<Sample> period = List.of(empty, full);
    print("store: %d reads fill %.0f MiB; %.3f entries per read", full.reads(), sizeLimit / MIB,
        Sample.slope(period, Sample::entries));
    print("bytes per read: %.0f on disk, of which %.0f in segments and %.0f in the index",
        Sample.slope(period, Sample::diskBytes),
        Sample.slope(period, Sample::segmentBytes), Sample.slope(period, Sample::indexBytes));
  }

  private void printPlateau(String title, List<Sample> samples) {
    print("%n%s, MiB:%nperiod      reads   store   index segments  tiles  before reclaiming", title);
    for (int period = 0; period < samples.size(); period++) {
      Sample each = samples.get(period);
      print("%6d %10d %7.1f %7.1f %8.1f %6.1f %18.1f", period, each.reads(), each.storeBytes() / MIB,
          each.indexBytes() / MIB,
          each.segmentBytes() / MIB, each.tileBytes() / MIB, each.peakBytes() / MIB);
    }
    print("checkpoints per minute: %.1f",
        Sample.slope(samples, Sample::checkpoints) * ReferenceLoad.READS_PER_SECOND * 60);
    print("growth per year: %.2f GB on disk, %.2f GB in the store without its audit records",
        gigabytesPerYear(samples, Sample::diskBytes), gigabytesPerYear(samples, Sample::bytesWithoutRecords));
    print("permanent rows per year: %.2f GB of tiles, %.2f GB of other hashes, %.2f GB of entries",
        gigabytesPerYear(samples, Sample::tileBytes), gigabytesPerYear(samples, each -> each.permanent().nodeBytes()),
        gigabytesPerYear(samples, each -> each.permanent().entryBytes()));
  }

  private static double gigabytesPerYear(List<Sample> samples, ToLongFunction<Sample> size) {
    List<Sample> plateau = samples.subList(PERIODS_BEFORE_PLATEAU, samples.size());
    return Sample.slope(plateau, size) * ReferenceLoad.READS_PER_YEAR / 1e9;
  }

  private void print(String format, Object... arguments) {
    out.println(String.format(Locale.ROOT, format, arguments));
  }
}
