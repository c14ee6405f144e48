package io.spike.api.wire;

import io.spike.api.RestoreRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Go SPIKE's text format for a recovery shard, an operator's Shamir share of the root key: {@code spike:<index>:<64 hex
 * digits>} in ASCII. A holder's shard continues with a colon and a public label.
 * Uses only byte arrays, because a {@code String} cannot be wiped. Stateless.
 */
public final class RecoveryText {

  private static final byte[] PREFIX = "spike:".getBytes(StandardCharsets.US_ASCII);
  private static final int SHARD_BYTES = 32;
  private static final int MAX_DIGITS = 4;

  private RecoveryText() {}

  /**
   * Formats a shard in lower-case hex without a newline; the caller must wipe the result. Throws {@link
   * IllegalArgumentException} unless the shard has 32 bytes.
   */
  public static byte[] print(int index, byte[] shard) {
    if (shard.length != SHARD_BYTES)
      throw new IllegalArgumentException(
          "shard " + index + " has " + shard.length + " bytes instead of " + SHARD_BYTES);
    byte[] number = Integer.toString(index).getBytes(StandardCharsets.US_ASCII);
    byte[] text = Arrays.copyOf(PREFIX, PREFIX.length + number.length + 1 + 2 * SHARD_BYTES);
    System.arraycopy(number, 0, text, PREFIX.length, number.length);
    int colon = PREFIX.length + number.length;
    text[colon] = ':';
    HexBytes.write(shard, text, colon + 1);
    return text;
  }

  /** Formats a holder's shard as one line; the caller must wipe the result. */
  public static byte[] printLine(int index, byte[] shard, String label) {
    byte[] start = print(index, shard);
    byte[] end = (":" + label + "\n").getBytes(StandardCharsets.US_ASCII);
    byte[] text = ByteBuffer.allocate(start.length + end.length).put(start).put(end).array();
    Arrays.fill(start, (byte) 0);
    return text;
  }

  /**
   * Reads {@link #print}'s form, digits in either case, white space around it ignored; {@code text} is left for the caller to
   * wipe, and the result to close. Throws {@link IllegalArgumentException} with one sentence that never quotes the text.
   */
  public static RestoreRequest parse(byte[] text) {
    int from = 0;
    int to = text.length;
    while (from < to && text[from] <= ' ') {
      from++;
    }
    while (to > from && text[to - 1] <= ' ') {
      to--;
    }
    int end = to;
    to = endOfValue(text, from, end);
    int colon = to - 2 * SHARD_BYTES - 1;
    int number = from + PREFIX.length;
    if (colon <= number || colon > number + MAX_DIGITS || text[colon] != ':'
        || !Arrays.equals(PREFIX, Arrays.copyOfRange(text, from, number)))
      throw new IllegalArgumentException("a shard must have the form spike:<index>:<64 hex digits>");
    int index = 0;
    for (int i = number; i < colon; i++) {
      if (text[i] < '0' || text[i] > '9')
        throw new IllegalArgumentException("a shard's index must be a number of 1 or greater");
      index = index * 10 + text[i] - '0';
    }
    byte[] value = new byte[SHARD_BYTES];
    if (!HexBytes.read(text, colon + 1, value))
      throw new IllegalArgumentException("a shard's value must be 64 hex digits");
    return new RestoreRequest(index, value,
        to == end ? "" : new String(text, to + 1, end - to - 1, StandardCharsets.US_ASCII));
  }

  /** The colon before a label, or {@code to}. A label has dots, and no colon, so it never includes a second shard. */
  private static int endOfValue(byte[] text, int from, int to) {
    boolean hasDot = false;
    for (int i = to - 1; i >= from && text[i] > ' '; i--) {
      if (text[i] == ':')
        return hasDot ? i : to;
      hasDot |= text[i] == '.';
    }
    return to;
  }
}
