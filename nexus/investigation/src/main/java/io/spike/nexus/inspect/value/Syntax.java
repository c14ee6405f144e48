package io.spike.nexus.inspect.value;

/** Finds where names, values and addresses end, by the punctuation that most text formats share. */
final class Syntax {

  static final ByteSet QUOTES = ByteSet.of("\"'`");
  static final ByteSet NAME = ByteSet.ALPHANUMERIC.with("_.-");
  static final ByteSet LINE_END = ByteSet.of("\r\n\0");
  /** These end a word that has no name. A slash does not, because base64 has it. */
  static final ByteSet DELIMITERS = ByteSet.WHITESPACE.with(QUOTES).with(",;&<>(){}[]|?=:");
  static final int MAX_NAME = 128;

  private static final ByteSet FIELD_SEPARATORS = ByteSet.BLANKS.with(",;&");
  private static final ByteSet URL_END = ByteSet.WHITESPACE.with(QUOTES).with("<>");
  private static final ByteSet AFTER_PORT = ByteSet.of("/?#,;\0");
  private static final ByteSet PARAMETER_START = ByteSet.of("?&;");
  private static final ByteSet AFTER_COLON = ByteSet.WHITESPACE.with(QUOTES);
  private static final ByteSet AFTER_QUOTE = ByteSet.WHITESPACE.with(",;:=)]}>/.&");
  private static final int MIN_WRAPPED_LINE = 16;

  private Syntax() {}

  /** The index after the operator that follows a name at {@code index}; -1 if there is none. */
  static int afterOperator(Slice text, int index, boolean isNameQuoted) {
    int at = text.skip(ByteSet.BLANKS, index);
    if (text.hasAt(at, "=> ") || text.hasAt(at, ":= ")) {
      return at + 2;
    }
    boolean isAssignment = text.at(at) == '='
        // Otherwise it is the padding of base64.
        ? text.at(at + 1) != '='
        : text.at(at) == ':' && (isNameQuoted || AFTER_COLON.has(text.at(at + 1)));
    return isAssignment ? at + 1 : -1;
  }

  /** The index of the quote that closes the one at {@code open} or, without one, of the end of the line. */
  static int closingQuote(Slice text, int open) {
    int at = open + 1;
    while (!LINE_END.has(text.at(at))
        && !(text.at(at) == text.at(open) && AFTER_QUOTE.has(text.at(at + 1)))) {
      at += text.at(at) == '\\' && !LINE_END.has(text.at(at + 1)) ? 2 : 1;
    }
    return Math.min(at, text.to);
  }

  /** An unquoted value ends with its line, or before a comment, a closing tag or the next field. */
  static int valueEnd(Slice text, int start) {
    int at = start;
    while (!LINE_END.has(text.at(at)) && !text.hasAt(at, "</")) {
      if (FIELD_SEPARATORS.has(text.at(at))) {
        int next = text.skip(FIELD_SEPARATORS, at);
        if (LINE_END.has(text.at(next)) || (text.at(next) == '#' && text.at(next - 1) == ' ') || isField(text, next)) {
          break;
        }
        at = next;
      } else {
        at += text.at(at) == '\\' && !LINE_END.has(text.at(at + 1)) ? 2 : 1;
      }
    }
    return Math.min(at, text.to);
  }

  private static boolean isField(Slice text, int start) {
    boolean isQuoted = QUOTES.has(text.at(start));
    int nameStart = isQuoted ? start + 1 : start;
    int end = text.skip(NAME, nameStart);
    // As in "User ID=".
    if (text.at(start - 1) == ';' && text.at(end) == ' ') {
      end = text.skip(NAME, end + 1);
    }
    int after = end - nameStart < 2 ? -1 : afterOperator(text, isQuoted ? end + 1 : end, isQuoted);
    return after >= 0 && (isQuoted || !ByteSet.WHITESPACE.has(text.at(after)) || text.at(after - 1) == ':');
  }

  static int wordEnd(Slice text, int start) {
    int at = start;
    while (at < text.to && !DELIMITERS.has(text.at(at))) {
      at += text.at(at) == '\\' && !LINE_END.has(text.at(at + 1)) ? 2 : 1;
    }
    return Math.min(at, text.to);
  }

  /** Of a URL or address that continues at {@code start}. It ends before the scheme of the next one. */
  static int addressEnd(Slice text, int start) {
    int at = start;
    while (!URL_END.has(text.at(at))) {
      if (text.hasAt(at, "://")) {
        while (at > start && NAME.has(text.at(at - 1))) {
          at--;
        }
        break;
      }
      at++;
    }
    return at;
  }

  /**
   * The {@code @} that ends the password after the colon in {@code user:password@host}; -1 if there is none. People leave
   * punctuation in a password unencoded, so it is the last one before the parameters.
   */
  static int passwordEnd(Slice address, int colon) {
    int digits = address.skip(ByteSet.DIGITS, colon + 1);
    if (digits > colon + 1 && digits - colon <= 6 && AFTER_PORT.has(address.at(digits))) {
      return -1;
    }
    int found = -1;
    for (int at = colon + 1; at < address.to; at++) {
      if (address.at(at) == '@') {
        found = at;
      } else if (found >= 0 && PARAMETER_START.has(address.at(at)) && isField(address, at + 1)
          && address.range(found, Math.min(at, found + MAX_NAME)).contains("/")) {
        break;
      }
    }
    return found;
  }

  /** The end of base64 that starts here and is wrapped over several lines of one length; -1 if there is none. */
  static int wrappedEnd(Slice text, int start) {
    int end = text.skip(Encodings.BASE64, start);
    int width = end - start;
    int found = -1;
    for (int length = width; width >= MIN_WRAPPED_LINE && length == width && end < text.to
        && LINE_END.has(text.at(end));) {
      int line = text.skip(ByteSet.BLANKS, end + (text.hasAt(end, "\r\n") ? 2 : 1));
      end = text.skip(Encodings.BASE64, line);
      length = end - line;
      while (text.at(end) == '=') {
        end++;
      }
      if (end == line || length > width || !(LINE_END.has(text.at(end)) || QUOTES.has(text.at(end))
          || text.hasAt(end, "</"))) {
        break;
      }
      found = end;
    }
    return found;
  }
}
