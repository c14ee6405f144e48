package io.spike.store.projection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Comparator;

/**
 * A sorted run of secret paths in three arrays, so that the garbage collector has nothing to trace and little to copy.
 * Immutable.
 */
final class PathRun {

  /** Maximum paths per run. */
  public static final int MAX_PATHS = 1 << 12;

  private final byte[] text;
  private final int[] ends;
  private final long[] firstSequences;

  private PathRun(byte[] text, int[] ends, long[] firstSequences) {
    this.text = text;
    this.ends = ends;
    this.firstSequences = firstSequences;
  }

  /** Sorts the first {@code count} paths; throws {@link IllegalArgumentException} for more than {@link #MAX_PATHS}. */
  public static PathRun of(SecretPath[] paths, int count) {
    if (count > MAX_PATHS) {
      throw new IllegalArgumentException("a run holds at most " + MAX_PATHS + " paths, not " + count);
    }
    Arrays.sort(paths, 0, count, Comparator.comparing(SecretPath::fullPath));
    byte[][] encoded = new byte[count][];
    int[] ends = new int[count];
    long[] firstSequences = new long[count];
    int length = 0;
    for (int i = 0; i < count; i++) {
      encoded[i] = paths[i].fullPath().getBytes(UTF_8);
      length += encoded[i].length;
      ends[i] = length;
      firstSequences[i] = paths[i].firstSequence();
    }
    byte[] text = new byte[length];
    for (int i = 0; i < count; i++) {
      System.arraycopy(encoded[i], 0, text, ends[i] - encoded[i].length, encoded[i].length);
    }
    return new PathRun(text, ends, firstSequences);
  }

  int size() {
    return ends.length;
  }

  String path(int index) {
    int begin = begin(index);
    return new String(text, begin, ends[index] - begin, UTF_8);
  }

  long firstSequence(int index) {
    return firstSequences[index];
  }

  /** Overwrites a path that is no longer referenced. */
  void wipe(int index) {
    Arrays.fill(text, begin(index), ends[index], (byte) 0);
  }

  private int begin(int index) {
    return index == 0 ? 0 : ends[index - 1];
  }

  /** As {@link String#compareTo} of the two paths. */
  int compare(int index, PathRun other, int otherIndex) {
    int begin = begin(index);
    int otherBegin = other.begin(otherIndex);
    int length = ends[index] - begin;
    int otherLength = other.ends[otherIndex] - otherBegin;
    int mismatch = Arrays.mismatch(text, begin, begin + length, other.text, otherBegin, otherBegin + otherLength);
    return mismatch < 0 || mismatch == length || mismatch == otherLength
        ? Integer.compare(length, otherLength)
        : Integer.compare(rank(text[begin + mismatch]), rank(other.text[otherBegin + mismatch]));
  }

  /**
   * Strings compare in UTF-16 order, in which four-byte UTF-8 sequences sort before U+E000 to U+FFFF (lead bytes EE and
   * EF).
   */
  private static int rank(byte utf8) {
    int unsigned = Byte.toUnsignedInt(utf8);
    return unsigned == 0xEE || unsigned == 0xEF ? unsigned + 0x10 : unsigned;
  }
}
