package io.spike.nexus.inspect.value;

import io.spike.store.crypto.Crypto;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Undoes common encodings of text. Each method returns a buffer for the caller to wipe, or null if it does not apply. */
final class Encodings {

  static final ByteSet BASE64 = ByteSet.ALPHANUMERIC.with("+/-_");
  private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  private static final ByteSet PADDING = ByteSet.WHITESPACE.with("=");
  private static final ByteSet LINE_BREAK = ByteSet.WHITESPACE.with("\\");
  private static final int MIN_BASE64 = 6;
  private static final int[] DIGIT_VALUES = new int[128];

  static {
    for (int c = 0; c < DIGIT_VALUES.length; c++) {
      DIGIT_VALUES[c] = c == '-' ? 62 : c == '_' ? 63 : ALPHABET.indexOf(c);
    }
  }

  private Encodings() {}

  /** The backslash escapes of JSON, shells and properties files. */
  static byte @Nullable [] unescape(Slice text) {
    if (!text.contains("\\")) {
      return null;
    }
    byte[] out = new byte[text.length()];
    int size = 0;
    for (int i = text.from; i < text.to; i++) {
      int c = text.at(i);
      if (c != '\\' || i + 1 == text.to) {
        out[size++] = (byte) c;
      } else if (utf16Unit(text, i) >= 0) {
        int point = utf16Unit(text, i);
        int low = utf16Unit(text, i + 6);
        if (low >= 0 && Character.isSurrogatePair((char) point, (char) low)) {
          point = Character.toCodePoint((char) point, (char) low);
          i += 6;
        }
        size = putUtf8(out, size, point);
        i += 5;
      } else if (text.at(i + 1) == 'x' && hex(text, i + 2, 2) >= 0) {
        out[size++] = (byte) hex(text, i + 2, 2);
        i += 3;
      } else {
        c = text.at(++i);
        out[size++] = (byte) (c == 'n' ? '\n' : c == 'r' ? '\r' : c == 't' ? '\t' : c);
      }
    }
    // A backslash at the end escapes nothing, and unchanged text would be decoded again until the depth limit.
    return truncateIf(size < text.length(), out, size);
  }

  /** YAML and SQL write a single quote twice. */
  static byte[] undoubleQuotes(Slice text) {
    byte[] out = new byte[text.length()];
    int size = 0;
    for (int i = text.from; i < text.to; i += text.hasAt(i, "''") ? 2 : 1) {
      out[size++] = text.bytes[i];
    }
    return truncate(out, size);
  }

  private static int utf16Unit(Slice text, int index) {
    return text.at(index) == '\\' && text.at(index + 1) == 'u' ? hex(text, index + 2, 4) : -1;
  }

  private static int putUtf8(byte[] out, int start, int point) {
    int following = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    int size = start;
    out[size++] = (byte) (following == 0 ? point : (0xff80 >> following) | (point >> (6 * following)));
    for (int i = following - 1; i >= 0; i--) {
      out[size++] = (byte) (0x80 | ((point >> (6 * i)) & 0x3f));
    }
    return size;
  }

  /** @param isForm whether a plus sign stands for a space; then it applies only to text that has one */
  static byte @Nullable [] percentDecode(Slice text, boolean isForm) {
    if (!text.contains(isForm ? "+" : "%")) {
      return null;
    }
    byte[] out = new byte[text.length()];
    int size = 0;
    for (int i = text.from; i < text.to; i++) {
      int decoded = text.at(i) == '%' ? hex(text, i + 1, 2) : -1;
      out[size++] = (byte) (decoded >= 0 ? decoded : isForm && text.at(i) == '+' ? ' ' : text.at(i));
      i += decoded >= 0 ? 2 : 0;
    }
    return truncateIf(isForm || size < text.length(), out, size);
  }

  /** Standard or URL-safe, with or without padding and line breaks. Applies only if the result is text. */
  static byte @Nullable [] decodeBase64(Slice encoded) {
    Slice digits = encoded.strip(PADDING);
    // Ordinary words have no capital after their first letter, and some would decode by chance.
    if (digits.length() < MIN_BASE64 || digits.find(ByteSet.UPPER, digits.from + 1) == digits.to) {
      return null;
    }
    byte[] out = new byte[digits.length()];
    int size = 0;
    int buffer = 0;
    int bits = 0;
    for (int i = digits.from; i < digits.to; i++) {
      int c = digits.at(i);
      if (BASE64.has(c)) {
        buffer = (buffer << 6) | DIGIT_VALUES[c];
        bits += 6;
        if (bits >= 8) {
          bits -= 8;
          out[size++] = (byte) (buffer >> bits);
          // Keys and other binary data show within a few bytes.
          if (isUnusualControl(out[size - 1] & 0xff)) {
            return truncateIf(false, out, 0);
          }
        }
      } else if (!ByteSet.WHITESPACE.has(c)) {
        return truncateIf(false, out, 0);
      }
    }
    return truncateIf(bits < 6 && (buffer & ((1 << bits) - 1)) == 0 && isText(new Slice(out, 0, size)), out, size);
  }

  /** Without the line breaks, indentation and escaped line breaks of a wrapped block. */
  static byte[] joinLines(Slice block) {
    byte[] out = new byte[block.length()];
    int size = 0;
    for (int i = block.from; i < block.to; i++) {
      int end = block.find(LINE_BREAK, i);
      System.arraycopy(block.bytes, i, out, size, end - i);
      size += end - i;
      i = block.at(end) == '\\' && ByteSet.LETTERS.has(block.at(end + 1)) ? end + 1 : end;
    }
    return truncate(out, size);
  }

  /** Whether it is UTF-8 without unusual control characters. */
  private static boolean isText(Slice text) {
    for (int i = text.from; i < text.to; i++) {
      int c = text.at(i);
      if (isUnusualControl(c) || (c >= 0x7f && (c < 0xc2 || c > 0xf4))) {
        return false;
      }
      for (int following = c < 0x80 ? 0 : c < 0xe0 ? 1 : c < 0xf0 ? 2 : 3; following > 0; following--) {
        if ((text.at(++i) & 0xc0) != 0x80) {
          return false;
        }
      }
    }
    return text.hasAny(ByteSet.ALPHANUMERIC);
  }

  private static boolean isUnusualControl(int c) {
    return c < ' ' && !ByteSet.WHITESPACE.has(c);
  }

  /** -1 if these are not hexadecimal digits. */
  private static int hex(Slice text, int start, int digits) {
    int value = 0;
    for (int i = start; i < start + digits; i++) {
      if (!HexFormat.isHexDigit(text.at(i))) {
        return -1;
      }
      value = (value << 4) | HexFormat.fromHexDigit(text.at(i));
    }
    return value;
  }

  private static byte @Nullable [] truncateIf(boolean applies, byte[] buffer, int size) {
    if (applies) {
      return truncate(buffer, size);
    }
    Crypto.wipe(buffer);
    return null;
  }

  private static byte[] truncate(byte[] buffer, int size) {
    byte[] exact = Arrays.copyOf(buffer, size);
    Crypto.wipe(buffer);
    return exact;
  }
}
