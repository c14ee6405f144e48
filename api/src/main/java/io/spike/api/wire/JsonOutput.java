package io.spike.api.wire;

import io.spike.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON byte for byte like Go's encoder, which Jackson's generator cannot be configured to do (escapes of U+2028,
 * short forms, lone surrogates), and wipes the buffers that it discards. Used for one message, by one thread.
 */
public final class JsonOutput {

  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private byte[] buffer = new byte[256];
  private int size;
  private boolean needsComma;

  /** Begins an object; names and values then alternate. */
  public JsonOutput beginObject() {
    return open('{');
  }

  /** Ends the current object or array. */
  public JsonOutput endObject() {
    return close('}');
  }

  public JsonOutput beginArray() {
    return open('[');
  }

  /** Ends the current object or array. */
  public JsonOutput endArray() {
    return close(']');
  }

  /** A field name; the value must follow. */
  public JsonOutput name(String name) {
    string(name);
    put(':');
    needsComma = false;
    return this;
  }

  public JsonOutput string(String value) {
    writeCommaIfNeeded();
    writeQuoted(value);
    return this;
  }

  /** A string given as valid UTF-8. */
  public JsonOutput utf8(byte[] value) {
    writeCommaIfNeeded();
    writeQuoted(value);
    return this;
  }

  public JsonOutput number(long value) {
    return raw(Long.toString(value).getBytes(StandardCharsets.US_ASCII));
  }

  public JsonOutput bool(boolean value) {
    return raw((value ? "true" : "false").getBytes(StandardCharsets.US_ASCII));
  }

  public JsonOutput nullValue() {
    return raw("null".getBytes(StandardCharsets.US_ASCII));
  }

  /** Go's {@code []byte}: base64 with padding, or null. */
  JsonOutput base64(byte @Nullable [] value) {
    if (value == null)
      return nullValue();
    byte[] digits = Base64.getEncoder().encode(value);
    utf8(digits);
    Arrays.fill(digits, (byte) 0);
    return this;
  }

  /** Go's {@code *[n]byte}: an array of numbers, or null. */
  JsonOutput byteArray(byte @Nullable [] value) {
    if (value == null)
      return nullValue();
    beginArray();
    for (byte b : value) {
      number(b & 0xff);
    }
    return endArray();
  }

  /** RFC 3339 in UTC, up to nanoseconds, trailing zeros trimmed; or null. */
  JsonOutput time(@Nullable Instant value) {
    return value == null ? nullValue() : string(GoTime.format(value));
  }

  /** Writes bytes that are already JSON. */
  public JsonOutput raw(byte[] json) {
    writeCommaIfNeeded();
    append(json, 0, json.length);
    return this;
  }

  /** A value as it is. */
  public JsonOutput raw(RawJson value) {
    value.write(this);
    return this;
  }

  JsonOutput raw(byte[] json, int from, int to) {
    writeCommaIfNeeded();
    append(json, from, to);
    return this;
  }

  /** Returns the message and wipes this object, which cannot be reused. */
  public byte[] finish() {
    byte[] result = Arrays.copyOf(buffer, size);
    Arrays.fill(buffer, 0, size, (byte) 0);
    size = 0;
    return result;
  }

  /** As {@link #finish}, with a line end. */
  byte[] finishLine() {
    put('\n');
    return finish();
  }

  private JsonOutput open(char bracket) {
    writeCommaIfNeeded();
    put(bracket);
    needsComma = false;
    return this;
  }

  private JsonOutput close(char bracket) {
    put(bracket);
    needsComma = true;
    return this;
  }

  private void writeCommaIfNeeded() {
    if (needsComma)
      put(',');
    needsComma = true;
  }

  /** Most text needs no escaping, so it is written without encoding and copying it first. */
  private void writeQuoted(String text) {
    int start = size;
    reserve(text.length() + 2);
    buffer[size++] = '"';
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x80 || !isPlain((byte) c)) {
        size = start;
        writeQuoted(Utf8.encode(text));
        return;
      }
      buffer[size++] = (byte) c;
    }
    buffer[size++] = '"';
  }

  private static boolean isPlain(byte b) {
    return (b >= 0x20 || b < 0) && b != '"' && b != '\\' && b != '<' && b != '>' && b != '&';
  }

  private void writeQuoted(byte[] text) {
    put('"');
    int start = 0;
    for (int i = 0; i < text.length; i++) {
      byte b = text[i];
      boolean lineSeparator = b == (byte) 0xe2 && i + 2 < text.length && text[i + 1] == (byte) 0x80
          && (text[i + 2] & 0xfe) == 0xa8;
      if (isPlain(b) && !lineSeparator)
        continue;
      append(text, start, i);
      if (lineSeparator) {
        escapeUnicode(0x2000 | (text[i + 2] & 0x3f));
        i += 2;
      } else {
        escape(b);
      }
      start = i + 1;
    }
    append(text, start, text.length);
    put('"');
  }

  private void escape(byte b) {
    char shortForm = switch (b) {
      case '"', '\\' -> (char) b;
      case '\b' -> 'b';
      case '\f' -> 'f';
      case '\n' -> 'n';
      case '\r' -> 'r';
      case '\t' -> 't';
      default -> 0;
    };
    if (shortForm == 0) {
      escapeUnicode(b);
    } else {
      put('\\');
      put(shortForm);
    }
  }

  private void escapeUnicode(int unit) {
    put('\\');
    put('u');
    for (int shift = 12; shift >= 0; shift -= 4) {
      put((char) HEX[unit >> shift & 0xf]);
    }
  }

  private void put(char ascii) {
    reserve(1);
    buffer[size++] = (byte) ascii;
  }

  private void append(byte[] bytes, int from, int to) {
    reserve(to - from);
    System.arraycopy(bytes, from, buffer, size, to - from);
    size += to - from;
  }

  private void reserve(int more) {
    if (buffer.length - size >= more)
      return;
    byte[] old = buffer;
    buffer = Arrays.copyOf(old, Math.max(old.length * 2, size + more));
    Arrays.fill(old, (byte) 0);
  }
}
