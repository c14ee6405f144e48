package io.spike.store.issuer;

import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * An issuer's definition, stored as a change of the previous one. As-of reports need every definition, and a full copy
 * for each changed role would grow with the square of their number.
 *
 * @param cost the bytes of all differences since the last full definition, as {@link #encodeSmallest} counts them
 * @param prefix how many bytes it shares with the start of the previous definition
 * @param suffix the same for the end
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record IssuerDifference(int cost, int prefix, int suffix, byte[] middle) {

  /** No JSON text begins with it. */
  private static final byte MARKER = 1;
  private static final int HEADER_BYTES = 1 + 3 * Integer.BYTES;
  /** About the most differences that a reader applies. */
  private static final int MAX_CHAIN = 256;

  /**
   * The value to store for {@code next}: a difference, or {@code next} itself once the differences outweigh it.
   *
   * @param previousCost that of the previous entry; 0 if it has a full definition
   */
  public static byte[] encodeSmallest(byte[] previous, int previousCost, byte[] next) {
    int mismatch = Arrays.mismatch(previous, next);
    int prefix = mismatch < 0 ? next.length : mismatch;
    int suffix = 0;
    while (prefix + suffix < Math.min(previous.length, next.length)
        && previous[previous.length - 1 - suffix] == next[next.length - 1 - suffix]) {
      suffix++;
    }
    int middle = next.length - prefix - suffix;
    int cost = previousCost + HEADER_BYTES + middle + next.length / MAX_CHAIN;
    return cost >= next.length
        ? next
        : ByteBuffer.allocate(HEADER_BYTES + middle).put(MARKER).putInt(cost).putInt(prefix).putInt(suffix)
            .put(next, prefix, middle).array();
  }

  /** Empty for a full definition. */
  public static Optional<IssuerDifference> decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    return in.hasRemaining() && in.get() == MARKER
        ? Optional.of(new IssuerDifference(in.getInt(), in.getInt(), in.getInt(), Fields.readBytes(in, in.remaining())))
        : Optional.empty();
  }

  public byte[] applyTo(byte[] previous) {
    return ByteBuffer.allocate(prefix + middle.length + suffix).put(previous, 0, prefix).put(middle)
        .put(previous, previous.length - suffix, suffix).array();
  }
}
