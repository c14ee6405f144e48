package io.spike.store.projection;

import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RecursiveTask;
import java.util.stream.IntStream;

/**
 * One sorted segment of the in-memory {@link PathIndex}: an ordering of the secret paths in several {@link PathRun}s,
 * which are merged without copying their text. Immutable.
 */
final class SortedPaths {

  private static final int INDEX_BITS = Integer.numberOfTrailingZeros(PathRun.MAX_PATHS);
  /** Smaller inputs are merged on one core. */
  private static final int PARALLEL_THRESHOLD = 1 << 14;

  private final PathRun[] runs;
  /** Positions in sorted order: the run's number, and the index within it in the low {@link #INDEX_BITS} bits. */
  private final int[] order;

  private SortedPaths(PathRun[] runs, int[] order) {
    this.runs = runs;
    this.order = order;
  }

  /** All paths of {@code runs}, of which there is at least one, merged on all cores. */
  static SortedPaths of(PathRun[] runs) {
    return new SortedPaths(runs, new Merge(runs, 0, runs.length).invoke());
  }

  /** Merges both on the calling thread. */
  SortedPaths mergeWith(SortedPaths other) {
    PathRun[] all = Arrays.copyOf(runs, runs.length + other.runs.length);
    System.arraycopy(other.runs, 0, all, runs.length, other.runs.length);
    int[] shifted = other.order.clone();
    for (int i = 0; i < shifted.length; i++) {
      shifted[i] += runs.length << INDEX_BITS;
    }
    int[] merged = new int[order.length + shifted.length];
    mergeFromStart(all, order, shifted, merged, merged.length);
    return new SortedPaths(all, merged);
  }

  /** All but those that begin with {@code prefix}, whose text is overwritten. */
  SortedPaths without(String prefix) {
    int from = lowerBound(prefix);
    int to = from;
    while (to < order.length && path(to).startsWith(prefix)) {
      to++;
    }
    int[] remaining = new int[order.length - (to - from)];
    System.arraycopy(order, 0, remaining, 0, from);
    System.arraycopy(order, to, remaining, from, order.length - to);
    for (int i = from; i < to; i++) {
      runs[order[i] >>> INDEX_BITS].wipe(order[i] & PathRun.MAX_PATHS - 1);
    }
    return new SortedPaths(runs, remaining);
  }

  int size() {
    return order.length;
  }

  /** All from the first that is not before {@code start}. */
  Iterator<SecretPath> from(String start) {
    return IntStream.range(lowerBound(start), order.length).mapToObj(i -> new SecretPath(path(i), firstSequence(i)))
        .iterator();
  }

  int lowerBound(String start) {
    int low = 0;
    int high = order.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (path(middle).compareTo(start) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private String path(int index) {
    return runs[order[index] >>> INDEX_BITS].path(order[index] & PathRun.MAX_PATHS - 1);
  }

  private long firstSequence(int index) {
    return runs[order[index] >>> INDEX_BITS].firstSequence(order[index] & PathRun.MAX_PATHS - 1);
  }

  private static int compare(PathRun[] runs, int a, int b) {
    return runs[a >>> INDEX_BITS].compare(a & PathRun.MAX_PATHS - 1, runs[b >>> INDEX_BITS], b & PathRun.MAX_PATHS - 1);
  }

  private static final class Merge extends RecursiveTask<int[]> {

    private static final long serialVersionUID = 1;
    private final transient PathRun[] runs;
    private final int from;
    private final int to;

    Merge(PathRun[] runs, int from, int to) {
      this.runs = runs;
      this.from = from;
      this.to = to;
    }

    @Override
    protected int[] compute() {
      if (to - from == 1) {
        int[] order = new int[runs[from].size()];
        for (int i = 0; i < order.length; i++) {
          order[i] = from << INDEX_BITS | i;
        }
        return order;
      }
      int middle = (from + to) >>> 1;
      ForkJoinTask<int[]> second = new Merge(runs, middle, to).fork();
      int[] first = new Merge(runs, from, middle).compute();
      return merge(runs, first, second.join());
    }
  }

  /** One core merges from the start and another from the end, until they meet. */
  private static int[] merge(PathRun[] runs, int[] a, int[] b) {
    int[] all = new int[a.length + b.length];
    if (all.length < PARALLEL_THRESHOLD) {
      mergeFromStart(runs, a, b, all, all.length);
      return all;
    }
    int middle = all.length / 2;
    ForkJoinTask<?> end = new RecursiveAction() {
      private static final long serialVersionUID = 1;

      @Override
      protected void compute() {
        mergeFromEnd(runs, a, b, all, middle);
      }
    }.fork();
    mergeFromStart(runs, a, b, all, middle);
    end.join();
    return all;
  }

  private static void mergeFromStart(PathRun[] runs, int[] a, int[] b, int[] all, int to) {
    int i = 0;
    int j = 0;
    for (int k = 0; k < to; k++) {
      all[k] = j == b.length || i < a.length && compare(runs, a[i], b[j]) <= 0 ? a[i++] : b[j++];
    }
  }

  private static void mergeFromEnd(PathRun[] runs, int[] a, int[] b, int[] all, int from) {
    int i = a.length;
    int j = b.length;
    for (int k = all.length - 1; k >= from; k--) {
      all[k] = i == 0 || j > 0 && compare(runs, a[i - 1], b[j - 1]) <= 0 ? b[--j] : a[--i];
    }
  }
}
