package io.spike.store.entry;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes the binary fields that events and stored state have in common. Readers throw
 * {@link IllegalArgumentException} for malformed input.
 */
public final class Fields {

  private Fields() {}

  /** Reads the format number that every stored state begins with; throws for any but {@code expectedFormat}. */
  public static void requireFormat(ByteBuffer in, int expectedFormat, String description) {
    int format = in.getShort();
    if (format != expectedFormat) {
      throw new IllegalArgumentException(description + " format " + format + " is unknown to this version");
    }
  }

  /** The bytes that {@link #putNumbers} writes. */
  public static int size(List<Long> numbers) {
    return 4 + 8 * numbers.size();
  }

  /** Writes the count, then each number. */
  public static ByteBuffer putNumbers(ByteBuffer out, List<Long> numbers) {
    out.putInt(numbers.size());
    numbers.forEach(out::putLong);
    return out;
  }

  public static List<Long> readNumbers(ByteBuffer in) {
    int n = in.getInt();
    if (n < 0 || n > in.remaining() / 8) {
      throw new IllegalArgumentException("event data is truncated: expected " + n + " versions or entries");
    }
    List<Long> numbers = new ArrayList<>(n);
    for (int i = 0; i < n; i++) {
      numbers.add(in.getLong());
    }
    return List.copyOf(numbers);
  }

  /** Reads UTF-8 text with a four-byte length prefix. */
  public static String readText(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new IllegalArgumentException("event data is truncated: expected " + length + " bytes of text");
    }
    return new String(readBytes(in, length), UTF_8);
  }

  /** Writes a node's name with a two-byte length prefix. */
  public static ByteBuffer putNodeName(ByteBuffer out, byte[] name) {
    return out.putShort((short) name.length).put(name);
  }

  /** Reads a node's name, never empty. */
  public static String readNodeName(ByteBuffer in) {
    int length = Short.toUnsignedInt(in.getShort());
    if (length == 0 || length > in.remaining()) {
      throw new IllegalArgumentException(
          "event data declares a node ID of " + length + " bytes but has " + in.remaining());
    }
    return new String(readBytes(in, length), US_ASCII);
  }

  public static byte[] readBytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  /** Reads {@code n} hashes of 32 bytes. */
  public static List<byte[]> readHashes(ByteBuffer in, int n) {
    List<byte[]> hashes = new ArrayList<>(n);
    for (int i = 0; i < n; i++) {
      hashes.add(readBytes(in, 32));
    }
    return List.copyOf(hashes);
  }
}
