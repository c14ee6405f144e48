package io.spike.bench.growth;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A node's size after some reads.
 *
 * @param storeBytes the store's files, which include the segments and tiles
 * @param peakBytes the largest size of store and index before space was reclaimed, since the previous sample
 */
record Sample(long reads, long entries, long checkpoints, long storeBytes, long indexBytes, long segmentBytes,
    long pendingBytes, PermanentRows permanent,
    long peakBytes) {

  long diskBytes() {
    return storeBytes + indexBytes;
  }

  long tileBytes() {
    return permanent.tileBytes();
  }

  /** Segments, unpacked records and the index level off, and would only add noise to a slope. */
  long bytesWithoutRecords() {
    return storeBytes - segmentBytes - pendingBytes;
  }

  /** The least-squares slope of a size, in bytes per read. */
  static double slope(List<Sample> samples, ToLongFunction<Sample> size) {
    double meanReads = samples.stream().mapToLong(Sample::reads).average().orElseThrow();
    return samples.stream().mapToDouble(each -> (each.reads - meanReads) * size.applyAsLong(each)).sum()
        / samples.stream().mapToDouble(each -> Math.pow(each.reads - meanReads, 2)).sum();
  }
}
