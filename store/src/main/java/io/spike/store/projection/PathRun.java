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
  public static final int MAX = 1 << 12;

  private final byte[] text;
  private final int[] ends;
  private final long[] firsts;

  private PathRun(byte[] text, int[] ends, long[] firsts) {
    this.text = text;
    this.ends = ends;
    this.firsts = firsts;
  }

  /** Sorts the first {@code count} paths; throws {@link IllegalArgumentException} for more than {@link #MAX}. */
  public static PathRun of(SecretPath[] paths, int count) {
    if (count > MAX) {
      throw new IllegalArgumentException("a run holds at most " + MAX + " paths, not " + count);
    }
    Arrays.sort(paths, 0, count, Comparator.comparing(SecretPath::full));
    byte[][] encoded = new byte[count][];
    int[] ends = new int[count];
    long[] firsts = new long[count];
    int length = 0;
    for (int i = 0; i < count; i++) {
      encoded[i] = paths[i].full().getBytes(UTF_8);
      length += encoded[i].length;
      ends[i] = length;
      firsts[i] = paths[i].first();
    }
    byte[] text = new byte[length];
    for (int i = 0; i < count; i++) {
      System.arraycopy(encoded[i], 0, text, ends[i] - encoded[i].length, encoded[i].length);
    }
    return new PathRun(text, ends, firsts);
  }

  int size() {
    return ends.length;
  }

  String path(int index) {
    int begin = begin(index);
    return new String(text, begin, ends[index] - begin, UTF_8);
  }

  long first(int index) {
    return firsts[index];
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
    int same = Arrays.mismatch(text, begin, begin + length, other.text, otherBegin, otherBegin + otherLength);
    return same < 0 || same == length || same == otherLength
        ? Integer.compare(length, otherLength)
        : Integer.compare(rank(text[begin + same]), rank(other.text[otherBegin + same]));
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
