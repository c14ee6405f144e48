package io.spike.nexus.inspect.value;

/**
 * Splits text into words. A match inside a word would let a caller spell out another secret, letter by letter and
 * without an audited read, so a match always covers whole words.
 */
final class Words {

  static final ByteSet SEPARATORS = ByteSet.WHITESPACE.with("\"'`=:@&;,<>/?#|()[]{}");

  /** As in the shell's default value, <code>${NAME:-value}</code>. */
  private static final ByteSet BEFORE_WORD = SEPARATORS.with("-");

  private Words() {}

  /** The start of the first word from {@code index} on; the end of the text if there is none. */
  static int nextStart(Slice text, int index) {
    int start = text.skip(BEFORE_WORD, index);
    while (start < text.to && isFullStop(text, start)) {
      start = text.skip(BEFORE_WORD, start + 1);
    }
    return start;
  }

  static int end(Slice text, int start) {
    int end = text.find(SEPARATORS, start);
    return end - 1 > start && isFullStop(text, end - 1) ? end - 1 : end;
  }

  private static boolean isFullStop(Slice text, int index) {
    return text.at(index) == '.' && SEPARATORS.has(text.at(index + 1));
  }
}
