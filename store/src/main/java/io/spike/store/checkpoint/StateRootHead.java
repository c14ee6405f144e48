package io.spike.store.checkpoint;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.ScrubRange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Tracks replica comparisons: when the state root (a hash of the state) was last recorded, and how far the scrub, a
 * byte-by-byte comparison of all rows, has progressed. Immutable.
 *
 * @param lastSequence sequence of the newest entry that recorded a state root, 0 for none
 * @param time its log time, nanoseconds since 1970-01-01T00:00:00Z, 0 for none
 * @param scrubStartTime log time at which the newest pass of the scrub began, 0 for none
 * @param scrubRange the newest range of that pass
 */
public record StateRootHead(long lastSequence, long time, long scrubStartTime, Optional<ScrubRange> scrubRange) {

  private static final int FORMAT = 1;

  public static final StateRootHead EMPTY = new StateRootHead(0, 0, 0, Optional.empty());
  /** The stream's name: SHA-256 of a label, cut to 16 bytes, so that a sealed node can name it too. */
  public static final BlindedName STREAM = BlindedName.of(
      Arrays.copyOf(Crypto.sha256("spike/v1/state-roots".getBytes(StandardCharsets.US_ASCII)), BlindedName.BYTES));

  public StateRootHead evolve(Header header, LogEvent.StateRootRecorded event) {
    boolean startsScrub = event.scrub().filter(ScrubRange::isFirst).isPresent();
    return new StateRootHead(header.sequence(), header.logTime(), startsScrub ? header.logTime() : scrubStartTime,
        event.scrub().or(() -> scrubRange));
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    byte[] range = ScrubRangeCodec.encode(scrubRange);
    return ByteBuffer.allocate(2 + 8 * 3 + range.length).putShort((short) FORMAT).putLong(lastSequence)
        .putLong(time).putLong(scrubStartTime).put(range).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static StateRootHead decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "state root head");
    return new StateRootHead(in.getLong(), in.getLong(), in.getLong(), ScrubRangeCodec.decode(in));
  }
}
