package io.spike.nexus.inspect.value;

/** A class of ASCII characters. Immutable. */
final class ByteSet {

  static final ByteSet DIGITS = new ByteSet().with("0123456789");
  static final ByteSet LOWER = new ByteSet().with("abcdefghijklmnopqrstuvwxyz");
  static final ByteSet UPPER = new ByteSet().with("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
  static final ByteSet LETTERS = LOWER.with(UPPER);
  static final ByteSet ALPHANUMERIC = LETTERS.with(DIGITS);
  static final ByteSet BLANKS = new ByteSet().with(" \t");
  static final ByteSet WHITESPACE = BLANKS.with("\r\n\0");

  private final boolean[] members = new boolean[256];

  private ByteSet() {}

  static ByteSet of(String characters) {
    return new ByteSet().with(characters);
  }

  ByteSet with(String characters) {
    ByteSet union = with(this);
    characters.chars().forEach(c -> union.members[c] = true);
    return union;
  }

  ByteSet with(ByteSet other) {
    ByteSet union = new ByteSet();
    for (int c = 0; c < members.length; c++) {
      union.members[c] = members[c] || other.members[c];
    }
    return union;
  }

  /** The first index from {@code from} on that is not below {@code to}, or whose byte has this membership. */
  int indexOf(boolean isMember, byte[] bytes, int from, int to) {
    int index = from;
    while (index < to && members[bytes[index] & 0xff] != isMember) {
      index++;
    }
    return index;
  }

  boolean has(int unsignedByte) {
    return members[unsignedByte];
  }
}
