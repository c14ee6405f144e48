package io.spike.nexus.inspect.value;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** A range of UTF-8 plaintext. Patterns can match it without a copy that could not be wiped. */
final class Slice implements CharSequence {

  private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long LOW_BITS = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  final byte[] bytes;
  final int from;
  final int to;

  Slice(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  Slice(byte[] bytes, int from, int to) {
    this.bytes = bytes;
    this.from = from;
    this.to = to;
  }

  /** By indexes into {@link #bytes}, as in all methods that {@link CharSequence} does not define. */
  Slice range(int start, int end) {
    return new Slice(bytes, start, end);
  }

  /** 0 outside the slice. */
  int at(int index) {
    return index < from || index >= to ? 0 : bytes[index] & 0xff;
  }

  boolean hasAt(int index, String ascii) {
    for (int i = 0; i < ascii.length(); i++) {
      if (at(index + i) != ascii.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** {@link #to} if there is none. */
  int indexOf(String ascii, int start) {
    char first = ascii.charAt(0);
    int index = indexOf(first, Math.max(start, from));
    while (index < to && !hasAt(index, ascii)) {
      index = indexOf(first, index + 1);
    }
    return index;
  }

  /** Compares eight bytes at a time. */
  private int indexOf(char ascii, int start) {
    int index = start;
    for (; index + Long.BYTES <= to; index += Long.BYTES) {
      long difference = longAt(bytes, index) ^ (ascii * LOW_BITS);
      long zeroBytes = (difference - LOW_BITS) & ~difference & HIGH_BITS;
      if (zeroBytes != 0) {
        return index + Long.numberOfTrailingZeros(zeroBytes) / Byte.SIZE;
      }
    }
    while (index < to && bytes[index] != ascii) {
      index++;
    }
    return Math.min(index, to);
  }

  /** Little-endian. */
  static long longAt(byte[] bytes, int index) {
    return (long) LONGS.get(bytes, index);
  }

  boolean contains(String ascii) {
    return indexOf(ascii, from) < to;
  }

  /** The first index from {@code start} on whose byte is not in the set. */
  int skip(ByteSet set, int start) {
    return set.indexOf(false, bytes, start, to);
  }

  /** The first index from {@code start} on whose byte is in the set; {@link #to} if there is none. */
  int find(ByteSet set, int start) {
    return set.indexOf(true, bytes, start, to);
  }

  boolean hasAny(ByteSet set) {
    return find(set, from) < to;
  }

  Slice strip(ByteSet set) {
    int start = skip(set, from);
    int end = to;
    while (end > start && set.has(at(end - 1))) {
      end--;
    }
    return range(start, end);
  }

  @Override
  public int length() {
    return to - from;
  }

  @Override
  public char charAt(int index) {
    return (char) at(from + index);
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return range(from + start, from + end);
  }

  /** Omits the content. */
  @Override
  public String toString() {
    return "Slice[" + length() + " bytes]";
  }
}
